package dev.weft.controlplane.nodeplane;

import dev.weft.controlplane.Snapshot.Standing;

/**
 * Spaces out the snapshots. Each costs every listener work for every member, so changes that come close together must
 * share one. The first few, such as a suspicion and its verdict, go out at once.
 */
final class PublishPace {
    static final int AT_ONCE = 3;
    static final long MILLIS_PER_MEMBER = 20;
    static final long MAX_GAP_MILLIS = 2_000;

    /**
     * Nothing acts on a newcomer's view, so it is rebuilt only now and then, and never while entries are being pulled.
     */
    static final long JOINING_GAP_MILLIS = 1_000;

    /** With more dead members than this, a further death waits like any change. */
    static final int MAX_URGENT_DEATHS = 20;

    /** When all earlier snapshots are paid for. */
    private long paidAt = Long.MIN_VALUE / 2;

    private long gapMillis;

    private long publishedAt;

    /** @param now when the first snapshot, that of the stored ledger, was made */
    PublishPace(long now) {
        publishedAt = now;
    }

    /** The earliest time for the next snapshot. */
    long nextMillis(Standing standing) {
        long next = paidAt - (AT_ONCE - 1) * gapMillis;
        return standing == Standing.JOINING ? Math.max(next, publishedAt + JOINING_GAP_MILLIS) : next;
    }

    /** Whether a change in the number of dead members is published at once. */
    static boolean isUrgent(long deadBefore, long dead) {
        return dead > deadBefore && dead <= MAX_URGENT_DEATHS;
    }

    void published(int members, long now) {
        publishedAt = now;
        gapMillis = Math.min(MAX_GAP_MILLIS, members * MILLIS_PER_MEMBER);
        // A command's snapshot does not wait, and must not make the others wait longer than one gap.
        paidAt = Math.min(Math.max(paidAt, now) + gapMillis, now + AT_ONCE * gapMillis);
    }
}
