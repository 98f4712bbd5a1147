package dev.weft.simulator.scale;

import java.util.Arrays;
import java.util.Locale;

/** A distribution of durations in milliseconds. Events that never happened count as longer than any duration. */
public final class Distribution {
    public static final double MEDIAN = 0.5;
    public static final double NINETY_NINE = 0.99;

    private long[] values = new long[64];
    private int count;
    private long never;
    private boolean sorted;

    void add(long millis) {
        if (count == values.length) {
            values = Arrays.copyOf(values, 2 * count);
        }
        values[count++] = millis;
        sorted = false;
    }

    void addNever() {
        never++;
    }

    public long count() {
        return count + never;
    }

    public long never() {
        return never;
    }

    /** Returns the nearest-rank quantile, or {@link Long#MAX_VALUE} if it falls on an event that never happened. */
    public long quantileMillis(double share) {
        if (!sorted) {
            Arrays.sort(values, 0, count);
            sorted = true;
        }
        long rank = Math.max(1, (long) Math.ceil(share * count()));
        return rank > count ? Long.MAX_VALUE : values[(int) rank - 1];
    }

    /** {@code 3.31 / 4.02}: median and 99th percentile, in seconds. */
    public String text() {
        return text(NINETY_NINE);
    }

    /** Formats the median and the given quantile, in seconds. */
    public String text(double share) {
        return count() == 0 ? "-" : seconds(MEDIAN) + " / " + seconds(share);
    }

    private String seconds(double share) {
        long millis = quantileMillis(share);
        return millis == Long.MAX_VALUE ? "never" : String.format(Locale.ROOT, "%.2f", millis / 1_000.0);
    }
}
