package dev.weft.controlplane.ledger;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.ledger.Accusations.Charge;
import dev.weft.controlplane.ledger.event.Event.AboutSelf;
import dev.weft.controlplane.ledger.event.Event.Accusation;
import dev.weft.controlplane.ledger.event.Event.Dead;
import dev.weft.controlplane.ledger.event.Event.Incarnation;
import java.util.List;
import java.util.stream.Stream;

/** A past or current incarnation of a node: the node's own entry that began it, and all accusations against it. */
public record IncarnationRecord(Entry beginning, AboutSelf event, Accusations suspicions, Accusations verdicts) {
    /** Maximum accusations of each kind reported per incarnation; in a large mesh there is one per node. */
    static final int MAX_REPORTED = 20;

    /** Ignores self-accusations, as {@link NodeRecord} does. */
    void accuse(Entry entry, Accusation accusation) {
        if (!entry.author().equals(beginning.author())) {
            Accusations accusations = accusation instanceof Dead ? verdicts : suspicions;
            accusations.add(new Charge(entry, accusation), beginning.sequence());
        }
    }

    public Incarnation incarnation() {
        return Incarnation.of(beginning);
    }

    boolean isAccused() {
        return !suspicions.isEmpty() || !verdicts.isEmpty();
    }

    /** See {@link Accusations#support}. */
    public boolean counts(Charge verdict) {
        return suspicions.support(verdict);
    }

    /** The accusations to report, earliest first. */
    public List<Charge> reported() {
        return Stream.concat(earliest(suspicions), earliest(verdicts))
                .sorted(Accusations.EARLIEST)
                .toList();
    }

    public int unreported() {
        return (int) Stream.of(suspicions, verdicts)
                .flatMap(some -> some.against(incarnation()).skip(MAX_REPORTED))
                .count();
    }

    /** Takes each accuser's first accusation. */
    private Stream<Charge> earliest(Accusations accusations) {
        return accusations.against(incarnation()).sorted(Accusations.EARLIEST).limit(MAX_REPORTED);
    }
}
