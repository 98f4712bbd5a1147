package dev.weft.controlplane.coordinator.service.core;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.Pruning;
import dev.weft.controlplane.identity.NodeId;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Collects the actions that the core requests, and keeps its counters. */
public final class Effects {
    private List<Entry> entries = new ArrayList<>();
    private Map<NodeId, Pruning> prunings = new LinkedHashMap<>();
    private Map<NodeId, Saved> registrations = new LinkedHashMap<>();
    private List<Send> sends = new ArrayList<>();
    private List<Line> lines = new ArrayList<>();
    private final TreeMap<String, Long> counters = new TreeMap<>();

    /** A datagram to be sent. */
    public record Send(InetSocketAddress to, byte[] datagram) {}

    /** A log line; the fields alternate between keys and values. */
    public record Line(boolean isWarning, String event, List<Object> fields) {}

    /**
     * The stored part of a registration.
     *
     * @param session the session's number; 0 deletes the machine's record
     * @param registration the number that the machine supplied
     */
    public record Saved(long session, long registration) {
        public static final Saved NOTHING = new Saved(0, 0);
    }

    /** The actions of one step, in execution order. */
    public record Step(
            List<Entry> entries,
            List<Pruning> prunings,
            Map<NodeId, Saved> registrations,
            List<Send> sends,
            List<Line> lines) {
        public boolean isToBeStored() {
            return !entries.isEmpty() || !prunings.isEmpty() || !registrations.isEmpty();
        }
    }

    void store(Entry entry) {
        entries.add(entry);
    }

    /** The latest pruning for an author wins. */
    void prune(Pruning pruning) {
        prunings.put(pruning.author(), pruning);
    }

    boolean prunes(NodeId author) {
        return prunings.containsKey(author);
    }

    void register(NodeId node, Saved saved) {
        registrations.put(node, saved);
    }

    void send(InetSocketAddress to, byte[] datagram) {
        sends.add(new Send(to, datagram));
        count("datagrams.sent", 1);
        count("bytes.sent", datagram.length);
    }

    void log(String event, Object... fields) {
        lines.add(new Line(false, event, List.of(fields)));
    }

    void warn(String event, Object... fields) {
        lines.add(new Line(true, event, List.of(fields)));
    }

    public void count(String counter) {
        count(counter, 1);
    }

    void count(String counter, long amount) {
        counters.merge(counter, amount, Long::sum);
    }

    public Map<String, Long> counters() {
        return new TreeMap<>(counters);
    }

    public Step take() {
        Step step = new Step(entries, List.copyOf(prunings.values()), registrations, sends, lines);
        entries = new ArrayList<>();
        prunings = new LinkedHashMap<>();
        registrations = new LinkedHashMap<>();
        sends = new ArrayList<>();
        lines = new ArrayList<>();
        return step;
    }
}
