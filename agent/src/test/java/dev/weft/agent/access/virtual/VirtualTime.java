package dev.weft.agent.access.virtual;

import java.time.Instant;
import java.util.SplittableRandom;
import java.util.function.LongConsumer;

/** What the product's clocks and pauses call in place of the JDK's methods of the same names. */
public final class VirtualTime {
    static final long START_MILLIS = Instant.parse("2026-01-02T03:00:00Z").toEpochMilli();

    /** A command that waits for confirmations asks less often, which only saves work. */
    private static final long MIN_PAUSE_MILLIS = 2_500;

    static volatile long millis;
    static volatile LongConsumer passing = pauseMillis -> {};

    private VirtualTime() {}

    /** Sets the clock and the entropy back, and names what lets time pass while a command pauses. */
    public static void begin(long seed, LongConsumer pause) {
        SeededEntropy.source = new SplittableRandom(seed);
        millis = 0;
        passing = pause;
    }

    public static void advanceTo(long sinceStartMillis) {
        millis = sinceStartMillis;
    }

    public static long currentTimeMillis() {
        return START_MILLIS + millis;
    }

    public static long nanoTime() {
        return millis * 1_000_000;
    }

    public static void parkNanos(long nanos) {
        passing.accept(Math.max(MIN_PAUSE_MILLIS, nanos / 1_000_000));
    }
}
