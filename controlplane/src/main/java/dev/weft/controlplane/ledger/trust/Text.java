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
import org.jspecify.annotations.Nullable;

/** A complete text of rules. A ledger has every version, so only those that are asked for stay unpacked. */
final class Text {
    private final List<Entry> parts;
    private final Entry last;
    private final long place;
    private final long digest;
    private final long trialMillis;
    private final Optional<RulesText.Edition> edition;
    private final List<Long> named;
    private final boolean replacesOnlyNamed;
    private final boolean isBeside;
    private volatile @Nullable String text;

    private Text(List<Entry> parts, AccessRules first, String text) {
        this.parts = parts;
        this.last = Collections.max(parts, Comparator.comparingLong(Entry::sequence));
        this.place = parts.stream().mapToLong(Entry::sequence).min().orElseThrow();
        this.digest = first.digest();
        this.trialMillis = first.trialMillis();
        this.edition = RulesText.edition(text);
        this.named = RulesText.replaced(text);
        this.replacesOnlyNamed = RulesText.replacesOnlyNamed(text);
        this.isBeside = RulesText.isBeside(text);
    }

    /** Empty if the parts do not add up. */
    static Optional<Text> of(List<Entry> parts) {
        return unpack(parts).map(text -> new Text(parts, (AccessRules) EventCodec.decode(parts.getFirst()), text));
    }

    private static Optional<String> unpack(List<Entry> parts) {
        return RulesText.join(parts.stream()
                .map(entry -> (AccessRules) EventCodec.decode(entry))
                .toList());
    }

    String text() {
        String known = text;
        if (known == null) {
            known = unpack(parts).orElseThrow();
            text = known;
        }
        return known;
    }

    /** Frees the memory of a text that is no longer in force. */
    void pack() {
        text = null;
    }

    SignedRules signed(NodeId author, EntryTimes times, Set<Integer> concurrent) {
        return new SignedRules(author, last.ref(), times.at(last), trialMillis, text(), concurrent);
    }

    List<Entry> parts() {
        return parts;
    }

    Entry last() {
        return last;
    }

    /** The number of its first entry. */
    long place() {
        return place;
    }

    long digest() {
        return digest;
    }

    long trialMillis() {
        return trialMillis;
    }

    Optional<RulesText.Edition> edition() {
        return edition;
    }

    /** See {@link RulesText#replaced}. */
    List<Long> named() {
        return named;
    }

    boolean replacesOnlyNamed() {
        return replacesOnlyNamed;
    }

    boolean isBeside() {
        return isBeside;
    }
}
