package dev.weft.controlplane.rules;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A set of ports from 1 to 65535, for both TCP and UDP.
 *
 * @param ranges ascending; neither overlapping nor adjacent
 */
public record PortSet(List<Range> ranges) {
    public static final int MAX_PORT = 65_535;
    public static final PortSet NONE = new PortSet(List.of());
    public static final PortSet ALL = of(1, MAX_PORT);

    /** An inclusive range of ports. */
    public record Range(int first, int last) {
        @Override
        public String toString() {
            return first == last ? Integer.toString(first) : first + "-" + last;
        }
    }

    public PortSet {
        ranges = List.copyOf(ranges);
    }

    public static PortSet of(int first, int last) {
        if (first < 1 || last > MAX_PORT || first > last) {
            throw new IllegalArgumentException("ports from " + first + " to " + last);
        }
        return new PortSet(List.of(new Range(first, last)));
    }

    public boolean isEmpty() {
        return ranges.isEmpty();
    }

    public boolean isAll() {
        return equals(ALL);
    }

    public boolean contains(int port) {
        return ranges.stream().anyMatch(range -> range.first() <= port && port <= range.last());
    }

    public PortSet union(PortSet other) {
        return union(List.of(this, other));
    }

    /** The union of all the sets. */
    static PortSet union(Collection<PortSet> sets) {
        List<Range> all = new ArrayList<>();
        sets.forEach(set -> all.addAll(set.ranges));
        all.sort(Comparator.comparingInt(Range::first));
        List<Range> merged = new ArrayList<>();
        for (Range range : all) {
            Range last = merged.isEmpty() ? null : merged.get(merged.size() - 1);
            if (last != null && range.first() <= last.last() + 1) {
                merged.set(merged.size() - 1, new Range(last.first(), Math.max(last.last(), range.last())));
            } else {
                merged.add(range);
            }
        }
        return new PortSet(merged);
    }

    public PortSet intersect(PortSet other) {
        return isAll()
                ? other
                : other.isAll() ? this : others().union(other.others()).others();
    }

    public PortSet minus(PortSet other) {
        return other.isEmpty() ? this : intersect(other.others());
    }

    private PortSet others() {
        List<Range> gaps = new ArrayList<>();
        int next = 1;
        for (Range range : ranges) {
            if (range.first() > next) {
                gaps.add(new Range(next, range.first() - 1));
            }
            next = range.last() + 1;
        }
        if (next <= MAX_PORT) {
            gaps.add(new Range(next, MAX_PORT));
        }
        return new PortSet(gaps);
    }

    /** As written in a rule: {@code 22,8000-8100}. */
    @Override
    public String toString() {
        return ranges.stream().map(Range::toString).collect(Collectors.joining(","));
    }
}
