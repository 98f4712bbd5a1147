package dev.weft.controlplane.rules;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A set of TCP and UDP ports from 1 to 65535. The ranges of a protocol are ascending, and neither overlapping nor
 * adjacent.
 *
 * @param ping whether it names ping, which also passes wherever any port is open
 */
public record PortSet(List<Range> tcp, List<Range> udp, boolean ping) {
    public static final int MAX_PORT = 65_535;
    public static final PortSet NONE = new PortSet(List.of(), List.of());
    public static final PortSet ALL = of(1, MAX_PORT);

    private static final PortSet PING = new PortSet(List.of(), List.of(), true);
    private static final String PING_WORD = "ping";
    private static final Pattern TEXT = Pattern.compile("(?:(tcp|udp)/)?([0-9]{1,5})(?:-([0-9]{1,5}))?(?:/(tcp|udp))?");

    /** An inclusive range of ports. */
    public record Range(int first, int last) {
        @Override
        public String toString() {
            return first == last ? Integer.toString(first) : first + "-" + last;
        }
    }

    public PortSet {
        tcp = List.copyOf(tcp);
        udp = List.copyOf(udp);
    }

    public PortSet(List<Range> tcp, List<Range> udp) {
        this(tcp, udp, false);
    }

    /** A range of ports of both protocols. */
    public static PortSet of(int first, int last) {
        if (first < 1 || last > MAX_PORT || first > last) {
            throw new IllegalArgumentException("ports from " + first + " to " + last);
        }
        List<Range> range = List.of(new Range(first, last));
        return new PortSet(range, range);
    }

    /**
     * Parses a port or a range, such as {@code 22}, {@code 8000-8100}, {@code 22/tcp} or {@code tcp/22}, or the word
     * {@code ping}.
     *
     * @throws IllegalArgumentException with a message that shows the valid forms
     */
    public static PortSet parse(String text) {
        if (text.equalsIgnoreCase(PING_WORD)) {
            return PING;
        }
        Matcher matcher = TEXT.matcher(text.toLowerCase(Locale.ROOT));
        if (matcher.matches() && (matcher.group(1) == null || matcher.group(4) == null)) {
            int first = Integer.parseInt(matcher.group(2));
            int last = matcher.group(3) == null ? first : Integer.parseInt(matcher.group(3));
            String protocol = matcher.group(1) == null ? matcher.group(4) : matcher.group(1);
            if (first >= 1 && first <= last && last <= MAX_PORT) {
                PortSet both = of(first, last);
                return protocol == null ? both : both.only(Protocol.valueOf(protocol.toUpperCase(Locale.ROOT)));
            }
        }
        throw new IllegalArgumentException("'" + text + "' is not a port: use numbers from 1 to " + MAX_PORT
                + ", a range such as 8000-8100, 22/tcp for one protocol, or ping");
    }

    public List<Range> ranges(Protocol protocol) {
        return protocol == Protocol.TCP ? tcp : udp;
    }

    /** The part of this set that belongs to one protocol. */
    public PortSet only(Protocol protocol) {
        return protocol == Protocol.TCP ? new PortSet(tcp, List.of()) : new PortSet(List.of(), udp);
    }

    public boolean isEmpty() {
        return !hasPorts() && !ping;
    }

    public boolean hasPorts() {
        return !tcp.isEmpty() || !udp.isEmpty();
    }

    public boolean isAll() {
        return equals(ALL);
    }

    public boolean contains(Protocol protocol, int port) {
        return ranges(protocol).stream().anyMatch(range -> range.first() <= port && port <= range.last());
    }

    /** The ports that this set holds for both protocols. */
    PortSet narrowedToBothProtocols() {
        return tcp.equals(udp) ? swapped() : intersect(swapped());
    }

    /** Both protocols of each port that this set holds for either. */
    PortSet widenedToBothProtocols() {
        return union(swapped());
    }

    private PortSet swapped() {
        return new PortSet(/* tcp= */ udp, /* udp= */ tcp);
    }

    public PortSet union(PortSet other) {
        return union(List.of(this, other));
    }

    /** The union of all the sets. */
    static PortSet union(Collection<PortSet> sets) {
        return new PortSet(merged(sets, Protocol.TCP), merged(sets, Protocol.UDP))
                .withPing(sets.stream().anyMatch(PortSet::ping));
    }

    /** There is only one form of all ports. */
    PortSet withPing(boolean wanted) {
        return wanted == ping || isAll() ? this : new PortSet(tcp, udp, wanted);
    }

    private static List<Range> merged(Collection<PortSet> sets, Protocol protocol) {
        List<Range> all = new ArrayList<>();
        sets.forEach(set -> all.addAll(set.ranges(protocol)));
        all.sort(Comparator.comparingInt(Range::first));
        List<Range> merged = new ArrayList<>();
        for (Range range : all) {
            Range last = merged.isEmpty() ? null : merged.getLast();
            if (last != null && range.first() <= last.last() + 1) {
                merged.set(merged.size() - 1, new Range(last.first(), Math.max(last.last(), range.last())));
            } else {
                merged.add(range);
            }
        }
        return merged;
    }

    public PortSet intersect(PortSet other) {
        return isAll()
                ? other
                : other.isAll()
                        ? this
                        : complement().union(other.complement()).complement().withPing(ping && other.ping);
    }

    /** What passes two filters in a row. */
    PortSet and(PortSet other) {
        return intersect(other).withPing((ping || other.ping) && !isEmpty() && !other.isEmpty());
    }

    /** What deny lines leave. Ping ends only with all ports. */
    PortSet denying(PortSet denied) {
        return minus(denied).withPing(ping && !denied.isAll());
    }

    public PortSet minus(PortSet other) {
        return other.isEmpty() ? this : intersect(other.complement()).withPing(false);
    }

    private PortSet complement() {
        return new PortSet(gaps(tcp), gaps(udp));
    }

    private static List<Range> gaps(List<Range> ranges) {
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
        return gaps;
    }

    /** As written in a rule: {@code 8000-8100,22/tcp}. */
    @Override
    public String toString() {
        PortSet both = narrowedToBothProtocols();
        List<String> parts = new ArrayList<>();
        both.tcp.forEach(range -> parts.add(range.toString()));
        PortSet rest = tcp.equals(udp) ? NONE : minus(both);
        for (Protocol protocol : Protocol.values()) {
            rest.ranges(protocol).forEach(range -> parts.add(range + "/" + protocol.keyword()));
        }
        if (ping) {
            parts.add(PING_WORD);
        }
        return String.join(",", parts);
    }
}
