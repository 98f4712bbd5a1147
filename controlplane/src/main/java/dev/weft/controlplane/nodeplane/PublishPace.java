package dev.weft.controlplane.nodeplane;

import dev.weft.controlplane.MeshSize;

/**
 * Spaces out the snapshots of a large mesh. Each costs every listener work for every member, so changes that come close
 * together must share one. The first few, such as a suspicion and its verdict, go out at once.
 */
final class PublishPace {
    static final int AT_ONCE = 3;
    static final long MILLIS_PER_MEMBER = 20;
    static final long MAX_GAP_MILLIS = 2_000;

    /** When all earlier snapshots are paid for. */
    private long paidAt = Long.MIN_VALUE / 2;

    private long gapMillis;

    /** The earliest time for the next snapshot. */
    long nextMillis() {
        return paidAt - (AT_ONCE - 1) * gapMillis;
    }

    void published(int members, long now) {
        gapMillis = members <= MeshSize.SMALL ? 0 : Math.min(MAX_GAP_MILLIS, members * MILLIS_PER_MEMBER);
        // A command's snapshot does not wait, and must not make the others wait longer than one gap.
        paidAt = Math.min(Math.max(paidAt, now) + gapMillis, now + AT_ONCE * gapMillis);
    }
}
