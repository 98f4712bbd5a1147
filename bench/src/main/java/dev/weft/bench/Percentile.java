package dev.weft.bench;

import java.util.List;

/** Computes percentiles. */
public final class Percentile {
    private Percentile() {}

    /** Returns the smallest value that is greater than or equal to at least {@code percent} percent of the values. */
    public static long of(List<Long> values, int percent) {
        if (values.isEmpty() || percent < 1 || percent > 100) {
            throw new IllegalArgumentException(percent + " % of " + values.size() + " values");
        }
        long rank = ((long) percent * values.size() + 99) / 100;
        return values.stream().sorted().skip(rank - 1).findFirst().orElseThrow();
    }
}
