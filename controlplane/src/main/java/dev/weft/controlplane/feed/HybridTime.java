package dev.weft.controlplane.feed;

import java.time.Instant;

/**
 * Hybrid logical time (Kulkarni et al., "Logical Physical Clocks", 2014, section 3): 48 bits of wall-clock milliseconds
 * followed by a 16-bit counter. It tracks the wall clock, but a write always gets a later time than anything read
 * before it.
 */
public final class HybridTime {
    /**
     * Times further ahead of the local clock than this are ignored, so that another node's wrong clock does not spread.
     */
    public static final long MAX_AHEAD_MILLIS = 10 * 60 * 1000L;

    private static final int COUNTER_BITS = 16;

    private HybridTime() {}

    public static long of(long wallMillis) {
        return wallMillis << COUNTER_BITS;
    }

    /** The next time after {@code last}, not before the wall clock. */
    public static long next(long last, long wallMillis) {
        return Math.max(last + 1, of(wallMillis));
    }

    /** Returns the new value of {@code last} after observing {@code seen}; times too far ahead are ignored. */
    public static long witness(long last, long seen, long wallMillis) {
        return seen > of(wallMillis + MAX_AHEAD_MILLIS) ? last : Math.max(last, seen);
    }

    public static long wallMillis(long time) {
        return time >>> COUNTER_BITS;
    }

    public static Instant toInstant(long time) {
        return Instant.ofEpochMilli(wallMillis(time));
    }
}
