package dev.weft.controlplane.nodeplane.admission;

import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.plan.Plan;
import dev.weft.controlplane.ledger.plan.Upkeep;
import dev.weft.controlplane.nodeplane.replication.EntryIntake;
import dev.weft.controlplane.nodeplane.step.CoreClock;
import java.util.List;

/** Signs what {@link Upkeep} finds due, whenever the ledger has changed in a way that can matter. */
public final class Caretaker {
    /** Each round settles one kind of duty, or one promise. The next change of the ledger brings further rounds. */
    static final int MAX_ROUNDS = 16;

    private final CoreClock clock;
    private final Ledger ledger;
    private final EntryIntake intake;
    private final Upkeep upkeep;
    private long seenDecisions = -1;

    /** Every entry that is published leads back to {@link #ledgerChanged}. */
    private boolean isSigning;

    public Caretaker(CoreClock clock, Ledger ledger, EntryIntake intake) {
        this.clock = clock;
        this.ledger = ledger;
        this.intake = intake;
        this.upkeep = new Upkeep(ledger);
    }

    /** Notes that this node holds all that another does, and returns whether {@link #ledgerChanged} is due. */
    public boolean caughtUp() {
        boolean hasWaited = upkeep.caughtUp();
        if (hasWaited) {
            seenDecisions = -1;
        }
        return hasWaited;
    }

    /** Call this only once the node holds all that the members hold. */
    public void ledgerChanged() {
        if (isSigning) {
            return;
        }
        isSigning = true;
        try {
            for (int round = 0; round < MAX_ROUNDS && seenDecisions != ledger.decisions(); round++) {
                seenDecisions = ledger.decisions();
                List<Event> due = upkeep.due(clock.wallMillis());
                if (due.isEmpty()) {
                    return;
                } else if (!intake.hasRoom()
                        || ledger.feeds().heldCount(ledger.self()) + due.size()
                                >= ledger.limits().entriesPerAuthor()) {
                    seenDecisions = -1;
                    return;
                }
                intake.commit(Plan.of(due));
            }
        } finally {
            isSigning = false;
        }
    }
}
