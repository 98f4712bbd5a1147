package dev.weft.controlplane.time;

/** Exponential backoff: the delay before a retry doubles each time, up to a limit. */
public final class Backoff {
    private final long firstMillis;
    private final long longestMillis;
    private long nextMillis;

    public Backoff(long firstMillis, long longestMillis) {
        this.firstMillis = firstMillis;
        this.longestMillis = longestMillis;
        this.nextMillis = firstMillis;
    }

    /** The delay after so many doublings, for a caller that counts its attempts anyway. */
    public static long delayMillis(long firstMillis, long longestMillis, int doublings) {
        boolean overflows = doublings >= Long.numberOfLeadingZeros(firstMillis);
        return overflows ? longestMillis : Math.min(longestMillis, firstMillis << doublings);
    }

    /** The delay that {@link #next} will return. */
    public long peek() {
        return nextMillis;
    }

    /** Returns the delay, and doubles it for the next call. */
    public long next() {
        long millis = nextMillis;
        nextMillis = Math.min(longestMillis, 2 * millis);
        return millis;
    }

    /** Resets the delay after a successful attempt. */
    public void reset() {
        nextMillis = firstMillis;
    }
}
