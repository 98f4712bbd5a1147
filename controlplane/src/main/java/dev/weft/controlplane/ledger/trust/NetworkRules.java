package dev.weft.controlplane.ledger.trust;

import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.EntryTimes;
import dev.weft.controlplane.ledger.event.RulesText.Edition;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Decides which owners' texts make up the network's rules. A text replaces its signer's earlier ones, and those of
 * other owners that it names. Texts that were signed without knowledge of each other all apply.
 */
final class NetworkRules {
    private final Map<NodeId, RulesSuccession> byOwner;

    /** Every owner's standing texts, oldest first. */
    private final List<Text> texts;

    /** @param byOwner in the order of ids */
    NetworkRules(Map<NodeId, RulesSuccession> byOwner) {
        this.byOwner = byOwner;
        this.texts = byOwner.values().stream()
                .flatMap(succession -> succession.standing().stream())
                .sorted(Comparator.comparingInt(text -> edition(text).version()))
                .toList();
    }

    private static Edition edition(Text text) {
        return text.edition().orElse(Edition.FIRST);
    }

    /** The texts that no permanent one replaces, oldest first, in the name of the founder, who is above everybody. */
    List<SignedRules> inForce(NodeId founder, EntryTimes times) {
        List<Text> standing = texts.stream()
                .filter(text -> texts.stream().noneMatch(later -> later.trialMillis() == 0 && names(later, text)))
                .toList();
        return IntStream.range(0, standing.size())
                .mapToObj(position -> standing.get(position)
                        .signed(
                                founder,
                                times,
                                IntStream.range(0, position)
                                        .filter(earlier -> !replaces(standing.get(position), standing.get(earlier)))
                                        .boxed()
                                        .collect(Collectors.toSet())))
                .toList();
    }

    private boolean names(Text later, Text earlier) {
        return edition(later).replaces().contains(earlier.last().shortHash());
    }

    private boolean replaces(Text text, Text earlier) {
        NodeId signer = text.last().author();
        if (!signer.equals(earlier.last().author())) {
            return names(text, earlier);
        }
        RulesSuccession own = Objects.requireNonNull(byOwner.get(signer));
        // On two branches of a fork, the text with the lower version can have the higher number.
        int position = own.standing().indexOf(earlier);
        return position < own.standing().indexOf(text)
                && !own.concurrentWith(text).contains(position);
    }

    /** The edition of a text that this owner signs now. */
    Edition next(NodeId owner) {
        return new Edition(
                texts.isEmpty() ? 1 : edition(texts.getLast()).version() + 1,
                texts.stream()
                        .map(Text::last)
                        .filter(last -> !last.author().equals(owner))
                        .map(Entry::shortHash)
                        .collect(Collectors.toSet()));
    }
}
