package dev.weft.controlplane.ledger.trust;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.RulesText;
import dev.weft.controlplane.ledger.trust.PublishedRules.Text;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides which of an author's texts of access rules replace which. In an unforked feed each replaces all before it,
 * unless it says that it stands {@linkplain RulesText#beside beside} them.
 *
 * <p>After a fork, a higher number no longer means later. A text then replaces those from before the fork, those that
 * its hash chain leads back to, and those that it names. Any others are concurrent with it, and apply as well.
 */
final class RulesSuccession {
    /** Of a forked feed, only this many of the newest trials count. */
    static final int MAX_TRIALS_AFTER_FORK = 32;

    private final long forkedAt;
    private final List<Text> newestFirst;
    /** For each text since the fork, the texts that it replaces directly. */
    private final IdentityHashMap<Text, List<Text>> replaces = new IdentityHashMap<>();

    private final List<Text> standing = new ArrayList<>();

    RulesSuccession(List<Text> texts, FeedSet feeds, NodeId author) {
        forkedAt = feeds.forkedAt(author).orElse(Long.MAX_VALUE);
        newestFirst = texts.stream()
                .sorted(Comparator.comparingLong(Text::place)
                        .thenComparingLong(Text::digest)
                        .reversed())
                .toList();
        if (forkedAt != Long.MAX_VALUE) {
            link(feeds, new HashSet<>(feeds.counting(author)));
        }
        Set<Text> replaced = replacedBy(
                newestFirst.stream().filter(text -> text.trialMillis() == 0).toList());
        boolean hasPermanent = false;
        int trials = 0;
        for (Text text : newestFirst) {
            boolean isPermanent = text.trialMillis() == 0;
            if (isSinceFork(text)
                    ? !replaced.contains(text) && (isPermanent || ++trials <= MAX_TRIALS_AFTER_FORK)
                    : !hasPermanent) {
                standing.add(text);
                hasPermanent |= isPermanent && !RulesText.isBeside(text.text());
            }
        }
        Collections.reverse(standing);
    }

    private boolean isSinceFork(Text text) {
        return text.place() >= forkedAt;
    }

    /** Follows only entries that count, so that the result does not depend on what a node has dropped. */
    private void link(FeedSet feeds, Set<Entry> counting) {
        Map<Entry, Text> byLastEntry = new HashMap<>();
        Map<Long, List<Text>> byDigest = newestFirst.stream().collect(Collectors.groupingBy(Text::digest));
        newestFirst.forEach(text -> byLastEntry.put(text.last(), text));
        for (Text text : newestFirst.stream().filter(this::isSinceFork).toList()) {
            List<Text> earlier = new ArrayList<>();
            Entry entry = text.last();
            while (entry != null
                    && entry.sequence() > forkedAt
                    && earlier.isEmpty()
                    && !RulesText.isBeside(text.text())) {
                entry = feeds.before(entry).filter(counting::contains).orElse(null);
                Optional.ofNullable(entry).map(byLastEntry::get).ifPresent(earlier::add);
            }
            RulesText.replaced(text.text()).forEach(digest -> earlier.addAll(byDigest.getOrDefault(digest, List.of())));
            // Entries that arrive later must not make two texts replace each other.
            earlier.removeIf(other -> other.place() >= text.place());
            replaces.put(text, earlier);
        }
    }

    /** The texts that these replace, directly or indirectly, apart from those before the fork. */
    private Set<Text> replacedBy(List<Text> texts) {
        Set<Text> replaced = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Text> next = new ArrayDeque<>(texts);
        while (!next.isEmpty()) {
            replaces.getOrDefault(next.pop(), List.of()).stream()
                    .filter(replaced::add)
                    .forEach(next::push);
        }
        return replaced;
    }

    /** Rule 15. The texts that no permanent text replaces, oldest first. */
    List<Text> standing() {
        return standing;
    }

    /** The positions of the earlier standing texts that this one does not replace. */
    Set<Integer> concurrentWith(Text text) {
        if (RulesText.isBeside(text.text())) {
            return IntStream.range(0, standing.indexOf(text)).boxed().collect(Collectors.toSet());
        } else if (!isSinceFork(text)) {
            return Set.of();
        }
        Set<Text> replaced = replacedBy(List.of(text));
        return IntStream.range(0, standing.indexOf(text))
                .filter(position -> isSinceFork(standing.get(position)) && !replaced.contains(standing.get(position)))
                .boxed()
                .collect(Collectors.toSet());
    }

    /** The digests of the texts since the fork, the standing ones first. */
    List<Long> sinceFork() {
        return Stream.concat(standing.stream(), newestFirst.stream())
                .filter(this::isSinceFork)
                .map(Text::digest)
                .distinct()
                .toList();
    }
}
