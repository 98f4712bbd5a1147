package dev.weft.controlplane.nodeplane.wire;

/**
 * Tracks the counters seen in one session: the highest, and a window of 1,024 up to it (RFC 6479). Counters below the
 * first one seen count as seen, because this node may have restarted since, and a replay would give it a peer's old
 * address.
 */
public final class ReplayWindow {
    public static final int SIZE = 1_024;

    private final long[] bits = new long[SIZE / Long.SIZE];
    private long first;
    private long highest = -1;

    /** Whether the counter is new; it is marked as seen. */
    boolean accept(long counter) {
        if (counter < first || counter <= highest - SIZE) {
            return false;
        }
        if (highest < 0) {
            first = counter;
        }
        if (counter > highest) {
            long steps = Math.min(counter - highest, SIZE);
            for (long step = 1; step <= steps; step++) {
                clear(highest + step);
            }
            highest = counter;
        } else if (isSet(counter)) {
            return false;
        }
        set(counter);
        return true;
    }

    /** The counter with these low bits that is closest to the highest one. */
    long nearest(int lastBits) {
        return highest + (lastBits - (int) highest);
    }

    private void set(long counter) {
        bits[word(counter)] |= 1L << (counter & 63);
    }

    private void clear(long counter) {
        bits[word(counter)] &= ~(1L << (counter & 63));
    }

    private boolean isSet(long counter) {
        return (bits[word(counter)] & 1L << (counter & 63)) != 0;
    }

    private static int word(long counter) {
        return (int) ((counter % SIZE) >>> 6);
    }
}
