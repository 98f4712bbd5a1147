package dev.weft.bench;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;

/** One figure, measured several times. A run in which the awaited event never happened counts as infinity. */
public final class Series {
    private final List<Double> values = new ArrayList<>();

    public void add(double value) {
        values.add(value);
    }

    public List<Double> values() {
        return Collections.unmodifiableList(values);
    }

    public boolean isEmpty() {
        return values.isEmpty();
    }

    /** Empty if the median is a miss. */
    public OptionalDouble median() {
        List<Double> sorted = new ArrayList<>(values);

        if (sorted.isEmpty()) {
            return OptionalDouble.empty();
        }
        Collections.sort(sorted);
        int middle = sorted.size() / 2;
        double median = sorted.size() % 2 == 1 ? sorted.get(middle) : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
        return Double.isInfinite(median) ? OptionalDouble.empty() : OptionalDouble.of(median);
    }

    public OptionalDouble worst() {
        return values.stream().mapToDouble(Double::doubleValue).max();
    }

    /** {@code 0.41 (worst 0.93)}. */
    public String text(int decimals) {
        if (isEmpty()) {
            return "-";
        }
        return values.size() == 1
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
        return value.isPresent() && Double.isFinite(value.getAsDouble())
                ? String.format(Locale.ROOT, "%." + decimals + "f", value.getAsDouble())
                : "never";
    }
}
