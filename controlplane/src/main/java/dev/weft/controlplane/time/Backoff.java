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
