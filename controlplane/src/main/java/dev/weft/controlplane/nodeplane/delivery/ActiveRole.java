package dev.weft.controlplane.nodeplane.delivery;

import dev.weft.controlplane.nodeplane.step.CoreClock;

/**
 * Decides whether this node initiates requests. A passive node does not: another control plane tells it who the members
 * are and which are alive. It still responds to requests, sends its own entries and refutes accusations.
 */
public final class ActiveRole {
    /**
     * How often a passive node syncs with a member whose digest it happens to see, for example in a tunnel probe. This
     * reveals entries that a service withholds or a file does not have yet.
     */
    static final long COMPARE_MILLIS = 60_000;

    private final CoreClock clock;
    private final LedgerMembership members;
    private boolean passive;
    private long compareAt;

    public ActiveRole(CoreClock clock, LedgerMembership members) {
        this.clock = clock;
        this.members = members;
    }

    public void setPassive(boolean now) {
        passive = now;
        compareAt = clock.millis() + COMPARE_MILLIS;
    }

    public boolean isPassive() {
        return passive;
    }

    /** A node that has not joined is always active, since it would not learn about the network otherwise. */
    public boolean isTaken() {
        return !passive || !members.isSynced();
    }

    /** Whether a sync may begin now; if so, it counts as begun. */
    public boolean beginsSync() {
        if (isTaken()) {
            return true;
        }
        if (clock.millis() < compareAt) {
            return false;
        }
        compareAt = clock.millis() + COMPARE_MILLIS;
        return true;
    }
}
