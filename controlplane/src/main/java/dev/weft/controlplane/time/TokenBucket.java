package dev.weft.controlplane.time;

/** A rate limiter that allows a fixed rate per second, and a burst after an idle period. */
public final class TokenBucket {
    private final int perSecond;
    private final int burst;
    /** In thousandths, so that a millisecond's share is a whole number. */
    private long thousandths;

    private long filledAt = Long.MIN_VALUE / 2;

    /** Creates a full bucket. */
    public TokenBucket(int perSecond, int burst) {
        this.perSecond = perSecond;
        this.burst = burst;
        this.thousandths = 1_000L * burst;
    }

    /** The number of tokens available now. */
    public int available(long now) {
        if (now > filledAt) {
            long rested = Math.min(now - filledAt, 1_000L * burst / perSecond + 1);
            thousandths = Math.min(1_000L * burst, thousandths + rested * perSecond);
            filledAt = now;
        }
        return (int) (thousandths / 1_000);
    }

    /** Takes one token if one is available. */
    public boolean take(long now) {
        return take(1, now);
    }

    /** Takes {@code count} tokens if that many are available. */
    public boolean take(int count, long now) {
        if (available(now) < count) {
            return false;
        }
        thousandths -= 1_000L * count;
        return true;
    }

    /**
     * Takes {@code count} tokens unless the bucket is empty, going into debt if necessary. Later calls fail until the
     * debt is repaid.
     */
    public boolean overdraw(int count, long now) {
        available(now);
        if (thousandths <= 0) {
            return false;
        }
        thousandths -= 1_000L * count;
        return true;
    }
}
