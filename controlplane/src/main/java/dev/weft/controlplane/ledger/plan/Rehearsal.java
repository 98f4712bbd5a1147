package dev.weft.controlplane.ledger.plan;

import dev.weft.controlplane.Governance;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.ledger.Ledger;
import java.util.List;
import java.util.function.Supplier;

/**
 * A ledger at one moment, on which changes are planned and tried. It shares nothing with the node, so that the replays
 * that this takes can run on another thread.
 */
public final class Rehearsal {
    private final Supplier<Draft> drafts;
    private final Crypto crypto;
    private final long wallMillis;

    public Rehearsal(Ledger ledger, Crypto crypto, long wallMillis) {
        Supplier<Ledger> twins = ledger.twins();
        this.drafts = () -> new Draft(twins, wallMillis);
        this.crypto = crypto;
        this.wallMillis = wallMillis;
    }

    public Planner planner() {
        return new Planner(drafts.get().ledger(), crypto, wallMillis);
    }

    /** See {@link Governance#preview}. */
    public Governance.Preview of(List<TrustChange> changes) {
        Draft draft = drafts.get();
        LedgerCopy before = draft.ledger().copy();
        Planner planner = new Planner(draft.ledger(), crypto, wallMillis);
        changes.forEach(change -> draft.apply(planner.plan(change)));
        return new Governance.Preview(before, draft.ledger().copy());
    }
}
