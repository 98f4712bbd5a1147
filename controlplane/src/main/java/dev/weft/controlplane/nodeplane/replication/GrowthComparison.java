package dev.weft.controlplane.nodeplane.replication;

/**
 * Schedules digest comparisons, in addition to those in pings, just after the membership has grown. When many nodes
 * join at once, this finds missed entries without waiting for a probe.
 */
final class GrowthComparison {
    static final long PERIOD_MILLIS = 200;
    static final long LASTS_MILLIS = 1_000;

    private int members;
    private long endsAt = Long.MIN_VALUE;
    private long nextAt = Long.MAX_VALUE;

    /** Records how many members are present. */
    void members(int now, long millis) {
        if (now > members) {
            endsAt = millis + LASTS_MILLIS;
            nextAt = Math.min(nextAt, millis + PERIOD_MILLIS);
        }
        members = now;
    }

    void stop() {
        nextAt = Long.MAX_VALUE;
    }

    long nextWakeMillis() {
        return nextAt;
    }

    /** Whether to compare now. */
    boolean isDue(long now) {
        if (now < nextAt) {
            return false;
        }
        nextAt = now + PERIOD_MILLIS <= endsAt ? now + PERIOD_MILLIS : Long.MAX_VALUE;
        return true;
    }
}
