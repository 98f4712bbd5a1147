package dev.weft.lab.process;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for a condition until a deadline. This is the lab's only clock. */
public final class Deadline {
    private static final long POLL_NANOS = Duration.ofMillis(10).toNanos();
    private static final long MIN_PAUSE_NANOS = Duration.ofMillis(50).toNanos();
    private static final long MAX_PAUSE_NANOS = Duration.ofMillis(500).toNanos();

    private static final DateTimeFormatter TIME_OF_DAY = DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT);

    private final long startNanos = System.nanoTime();
    private final long limitNanos;

    private Deadline(Duration limit) {
        this.limitNanos = limit.toNanos();
    }

    /** Starts the clock. */
    public static Deadline of(Duration limit) {
        return new Deadline(limit);
    }

    /** A stopwatch with no practical deadline. */
    public static Deadline unlimited() {
        return new Deadline(Duration.ofDays(365));
    }

    /**
     * Polls every few milliseconds until the condition holds or the deadline passes; returns whether it held. This is
     * for waits that are timed, or that must not miss a moment.
     */
    public boolean until(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            if (isOver()) {
                return condition.getAsBoolean();
            }
            rest();
        }
        return true;
    }

    /** Like {@link #until}, but backs off, which leaves the processors to whatever is being waited for. */
    public boolean eventually(BooleanSupplier condition) {
        long firstNanos = System.nanoTime();
        for (long pollNanos = firstNanos; !condition.getAsBoolean(); pollNanos = System.nanoTime()) {
            if (isOver()) {
                return condition.getAsBoolean();
            }
            long nowNanos = System.nanoTime();
            LockSupport.parkNanos(
                    pauseNanos(nowNanos - firstNanos, nowNanos - pollNanos, limitNanos - (nowNanos - startNanos)));
        }
        return true;
    }

    /** A quarter of the wait so far, or as long as the last poll took; it never reaches beyond the deadline. */
    static long pauseNanos(long waitedNanos, long pollNanos, long leftNanos) {
        long wanted = Math.max(MIN_PAUSE_NANOS, Math.max(waitedNanos / 4, pollNanos));
        return Math.min(wanted, Math.min(MAX_PAUSE_NANOS, leftNanos));
    }

    public boolean isOver() {
        return System.nanoTime() - startNanos > limitNanos
                || Thread.currentThread().isInterrupted();
    }

    /** Pauses between two polls. */
    static void rest() {
        LockSupport.parkNanos(POLL_NANOS);
    }

    /** The current time on the clock that all of a lab's logs use. */
    public static Instant now() {
        return Instant.now();
    }

    /** The human-readable time of day, to the millisecond. */
    public static String timeOfDay() {
        return LocalTime.now(ZoneId.systemDefault()).format(TIME_OF_DAY);
    }

    public long elapsedMillis() {
        return (System.nanoTime() - startNanos) / 1_000_000;
    }
}
