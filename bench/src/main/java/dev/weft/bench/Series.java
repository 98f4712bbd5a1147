package dev.weft.bench;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;

/**
 * One figure, measured several times. A run in which the awaited event never happened counts as a miss instead of being
 * dropped.
 */
public final class Series {
    private final List<Double> values = new ArrayList<>();
    private int missed;

    public void add(OptionalDouble value) {
        if (value.isPresent()) {
            values.add(value.getAsDouble());
        } else {
            missed++;
        }
    }

    public void add(double value) {
        values.add(value);
    }

    public int missed() {
        return missed;
    }

    public List<Double> values() {
        return Collections.unmodifiableList(values);
    }

    public boolean isEmpty() {
        return values.isEmpty() && missed == 0;
    }

    /** Returns the median, counting a miss as longer than any value. Empty if the median is a miss. */
    public OptionalDouble median() {
        List<Double> sorted = new ArrayList<>(values);
        sorted.addAll(Collections.nCopies(missed, Double.POSITIVE_INFINITY));
        if (sorted.isEmpty()) {
            return OptionalDouble.empty();
        }
        Collections.sort(sorted);
        int middle = sorted.size() / 2;
        double median = sorted.size() % 2 == 1 ? sorted.get(middle) : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
        return Double.isInfinite(median) ? OptionalDouble.empty() : OptionalDouble.of(median);
    }

    /** The largest value; empty when a run missed. */
    public OptionalDouble worst() {
        return missed > 0
                ? OptionalDouble.empty()
                : values.stream().mapToDouble(Double::doubleValue).max();
    }

    /** {@code 0.41 (worst 0.93)}. */
    public String text(int decimals) {
        if (isEmpty()) {
            return "-";
        }
        return values.size() + missed == 1
                ? number(median(), decimals)
                : number(median(), decimals) + " (worst " + number(worst(), decimals) + ")";
    }

    /** {@code 0.41 (0.38 to 0.93)}. */
    public String textWithRange(int decimals) {
        OptionalDouble least = values.stream().mapToDouble(Double::doubleValue).min();
        return "%s (%s to %s)"
                .formatted(number(median(), decimals), number(least, decimals), number(worst(), decimals));
    }

    private static String number(OptionalDouble value, int decimals) {
        return value.isPresent() ? String.format(Locale.ROOT, "%." + decimals + "f", value.getAsDouble()) : "never";
    }
}
