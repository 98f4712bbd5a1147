package dev.weft.controlplane.ledger.trust;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.RulesText;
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
 * Decides which of an author's texts of access rules replace which. A text names those that it replaces, because a
 * higher number does not mean later once a machine has been restored. Any others apply beside it.
 *
 * <p>A text of version 0.8 or earlier also replaces those from before a fork, and the nearest that its hash chain leads
 * back to, unless it says that it stands {@linkplain RulesText#beside beside} them.
 */
final class RulesSuccession {
    /** Only this many of the newest trials count. */
    static final int MAX_TRIALS = 32;

    /** Naming some that are replaced already keeps them so on a member that lacks the text in between. */
    private static final int MAX_NAMED_EARLIER = 4;

    private final long forkedAt;
    private final List<Text> newestFirst;

    /** For each text, those that it replaces directly, other than by their numbers. */
    private final IdentityHashMap<Text, List<Text>> replaces = new IdentityHashMap<>();

    private final List<Text> standing = new ArrayList<>();

    RulesSuccession(List<Text> texts, FeedSet feeds, NodeId author) {
        forkedAt = feeds.forkedAt(author).orElse(Long.MAX_VALUE);
        newestFirst = texts.stream()
                .sorted(Comparator.comparingLong(Text::place)
                        .thenComparingLong(Text::digest)
                        .reversed())
                .toList();
        link(feeds, forkedAt == Long.MAX_VALUE ? Set.of() : new HashSet<>(feeds.counting(author)));
        Set<Text> replaced = replacedBy(
                newestFirst.stream().filter(text -> text.trialMillis() == 0).toList());
        Text byNumber = null;
        int trials = 0;
        for (Text text : newestFirst) {
            boolean isPermanent = text.trialMillis() == 0;
            if (!replaced.contains(text)
                    && (byNumber == null || !replacesByNumber(byNumber, text))
                    && (isPermanent || ++trials <= MAX_TRIALS)) {
                standing.add(text);
            } else {
                text.pack();
            }
            byNumber = byNumber == null && isPermanent && goesByNumber(text) ? text : byNumber;
        }
        Collections.reverse(standing);
    }

    private static boolean goesByNumber(Text text) {
        return !text.replacesOnlyNamed() && !text.isBeside();
    }

    private boolean replacesByNumber(Text text, Text earlier) {
        return goesByNumber(text)
                && earlier.place() < forkedAt
                && !(earlier.replacesOnlyNamed()
                        && earlier.last().time() > text.last().time());
    }

    /** Follows only entries that count, so that the result does not depend on what a node has dropped. */
    private void link(FeedSet feeds, Set<Entry> counting) {
        Map<Entry, Text> byLastEntry = new HashMap<>();
        Map<Long, List<Text>> byDigest = newestFirst.stream().collect(Collectors.groupingBy(Text::digest));
        newestFirst.forEach(text -> byLastEntry.put(text.last(), text));
        for (Text text : newestFirst) {
            List<Text> earlier = new ArrayList<>();
            Entry entry = text.last();
            while (entry != null && entry.sequence() > forkedAt && earlier.isEmpty() && goesByNumber(text)) {
                entry = feeds.before(entry).filter(counting::contains).orElse(null);
                Optional.ofNullable(entry).map(byLastEntry::get).ifPresent(earlier::add);
            }
            text.named().forEach(digest -> earlier.addAll(byDigest.getOrDefault(digest, List.of())));
            // Entries that arrive later must not make two texts replace each other.
            earlier.removeIf(other -> !text.replacesOnlyNamed() && other.place() >= text.place());
            replaces.put(text, earlier);
        }
    }

    /** The texts that these replace, directly or indirectly, other than by their numbers. */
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

    /** The texts that no permanent text replaces, oldest first. */
    List<Text> standing() {
        return standing;
    }

    /** Every version, the newest first. */
    List<Text> all() {
        return newestFirst;
    }

    /** The positions of the earlier standing texts that this one does not replace. */
    Set<Integer> concurrentWith(Text text) {
        Set<Text> replaced = text.trialMillis() == 0 ? Set.of() : replacedBy(List.of(text));
        return IntStream.range(0, standing.indexOf(text))
                .filter(position ->
                        !replaced.contains(standing.get(position)) && !replacesByNumber(text, standing.get(position)))
                .boxed()
                .collect(Collectors.toSet());
    }

    /** The digests that the author's next text names. */
    List<Long> toName() {
        return Stream.concat(
                        standing.reversed().stream().sorted(Comparator.comparing(text -> text.trialMillis() > 0)),
                        newestFirst.stream()
                                .limit(forkedAt == Long.MAX_VALUE ? MAX_NAMED_EARLIER : RulesText.MAX_REPLACED))
                .map(Text::digest)
                .distinct()
                .toList();
    }
}
