package dev.weft.controlplane.nodeplane.admission;

import dev.weft.controlplane.time.Backoff;

/**
 * Limits how often a node announces new endpoints. The first change is announced immediately. A machine with flapping
 * addresses waits longer each time, so that it does not fill every ledger; meanwhile peers learn its address from its
 * packets.
 */
public final class EndpointChangeBackoff {
    static final long FIRST_GAP_MILLIS = 1_000;
    public static final long MAX_GAP_MILLIS = 60_000;

    /** The delay resets after this long without a change. */
    public static final long CALM_MILLIS = 180_000;

    private final Backoff gaps = new Backoff(FIRST_GAP_MILLIS, MAX_GAP_MILLIS);
    private long changedAt = Long.MIN_VALUE / 2;
    private long gapMillis;

    /**
     * A machine that has moved learns its outer address a moment later, and peers behind a NAT cannot reach it before
     * they know that. So each change may be followed by one of the first endpoint, which neither waits nor counts.
     */
    private boolean allowsFollowUp;

    /** When the next change may be announced. */
    long nextAt(boolean changesFirst) {
        return changesFirst && allowsFollowUp ? changedAt : changedAt + gapMillis;
    }

    /** A change was announced. */
    void announced(boolean changesFirst, long now) {
        if (changesFirst && allowsFollowUp && now < changedAt + gapMillis) {
            allowsFollowUp = false;
            return;
        }
        allowsFollowUp = true;
        if (now - changedAt >= CALM_MILLIS) {
            gaps.reset();
        }
        gapMillis = gaps.next();
        changedAt = now;
    }
}
