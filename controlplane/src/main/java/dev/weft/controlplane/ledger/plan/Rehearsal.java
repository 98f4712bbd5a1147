package dev.weft.controlplane.ledger.plan;

import dev.weft.controlplane.Governance;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.event.Event;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A ledger at one moment, on which changes are planned and tried. It shares nothing with the node, so that the replays
 * that this takes can run on another thread.
 */
public final class Rehearsal {
    private final Supplier<Ledger> twins;
    private final Crypto crypto;
    private final long wallMillis;

    public Rehearsal(Ledger ledger, Crypto crypto, long wallMillis) {
        this.twins = ledger.twins();
        this.crypto = crypto;
        this.wallMillis = wallMillis;
    }

    public Planner planner() {
        return new Planner(twins.get(), crypto, wallMillis);
    }

    /**
     * @param rest the changes from the first that states a fact for the second time. It names the earlier entry by its
     *     hash, so it is planned again once that is really signed
     */
    public record Outcome(Governance.Preview preview, Plan plan, List<TrustChange> rest) {}

    /** See {@link Governance#preview}. */
    public Governance.Preview of(List<TrustChange> changes) {
        return play(changes).preview();
    }

    public Outcome play(List<TrustChange> changes) {
        Draft draft = new Draft(twins, wallMillis);
        LedgerCopy before = enforced(draft.ledger());
        Planner planner = new Planner(draft.ledger(), crypto, wallMillis);
        List<Event> events = new ArrayList<>();
        List<Entry> signed = new ArrayList<>();
        List<TrustChange> rest = new ArrayList<>();
        Set<List<String>> stated = new HashSet<>();
        for (TrustChange change : changes) {
            Plan plan = planner.plan(change);
            draft.apply(plan);
            if (!rest.isEmpty()
                    || (change instanceof TrustChange.State<?> fact
                            && !stated.add(List.of(fact.topic().name(), fact.key())))) {
                rest.add(change);
            } else {
                events.addAll(plan.events());
                signed.addAll(plan.signed());
                // A cut states facts too.
                plan.events().stream()
                        .filter(Event.Stated.class::isInstance)
                        .map(Event.Stated.class::cast)
                        .forEach(fact -> stated.add(List.of(fact.topic(), fact.key())));
            }
        }
        return new Outcome(new Governance.Preview(before, enforced(draft.ledger())), new Plan(events, signed), rest);
    }

    /** A closing that is kept until it is signed again does not open in between. */
    private static LedgerCopy enforced(Ledger ledger) {
        return ledger.copy(ledger.reviews().applyTo(ledger.view()));
    }
}
