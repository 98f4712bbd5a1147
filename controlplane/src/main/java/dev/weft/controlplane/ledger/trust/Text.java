package dev.weft.controlplane.ledger.trust;

import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.EntryTimes;
import dev.weft.controlplane.ledger.event.Event.AccessRules;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.RulesText;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A complete text of rules. A ledger has every version, so only those that are asked for stay unpacked.
 *
 * @param place the number of its first entry
 * @param named see {@link RulesText#replaced}
 */
record Text(
        List<Entry> parts,
        Entry last,
        long place,
        long digest,
        long trialMillis,
        Optional<RulesText.Edition> edition,
        List<Long> named,
        boolean replacesOnlyNamed,
        boolean isBeside,
        AtomicReference<@Nullable String> unpacked) {

    /** Empty if the parts do not add up. */
    static Optional<Text> of(List<Entry> parts) {
        AccessRules first = (AccessRules) EventCodec.decode(parts.getFirst());
        return unpack(parts)
                .map(text -> new Text(
                        parts,
                        Collections.max(parts, Comparator.comparingLong(Entry::sequence)),
                        parts.stream().mapToLong(Entry::sequence).min().orElseThrow(),
                        first.digest(),
                        first.trialMillis(),
                        RulesText.edition(text),
                        RulesText.replaced(text),
                        RulesText.replacesOnlyNamed(text),
                        RulesText.isBeside(text),
                        new AtomicReference<>()));
    }

    private static Optional<String> unpack(List<Entry> parts) {
        return RulesText.join(EventCodec.all(parts, AccessRules.class).toList());
    }

    String text() {
        String known = unpacked.get();
        if (known == null) {
            known = unpack(parts).orElseThrow();
            unpacked.set(known);
        }
        return known;
    }

    /** Frees the memory of a text that is no longer in force. */
    void pack() {
        unpacked.set(null);
    }

    SignedRules signed(NodeId author, EntryTimes times, Set<Integer> concurrent) {
        return new SignedRules(author, last.ref(), times.at(last), trialMillis, text(), concurrent);
    }
}
