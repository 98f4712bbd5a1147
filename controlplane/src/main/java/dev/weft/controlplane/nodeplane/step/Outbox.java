package dev.weft.controlplane.nodeplane.step;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.Pruning;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.TokenBucket;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Collects the effects of a step, and keeps the counters. */
public final class Outbox {
    /** Rate and burst limits for warnings, so that peers cannot fill the disk. Suppressed warnings are counted. */
    static final int WARNINGS_PER_SECOND = 10;

    public static final int WARNINGS_AT_ONCE = 200;

    private final CoreClock clock;
    private final TokenBucket warnings = new TokenBucket(WARNINGS_PER_SECOND, WARNINGS_AT_ONCE);
    private List<Entry> store = new ArrayList<>();
    private Map<NodeId, Pruning> prunings = new LinkedHashMap<>();
    private final Map<NodeId, Supplier<Pruning>> toWorkOut = new LinkedHashMap<>();
    private List<Step.Send> sends = new ArrayList<>();
    private List<Step.LogEvent> logs = new ArrayList<>();
    private boolean sync;
    private boolean isSigned;
    private boolean viewChanged;
    private final SortedMap<String, Long> counters = new TreeMap<>();

    public Outbox(CoreClock clock) {
        this.clock = clock;
    }

    /** Records what remains of an author's feed; the last call in a step wins. */
    public void prune(Pruning pruning) {
        toWorkOut.remove(pruning.author());
        store.removeAll(pruning.dropped());
        prunings.merge(pruning.author(), pruning, (earlier, later) -> later.dropping(earlier.dropped()));
    }

    /** The same, but worked out once at the end of the step, since that reads the whole feed. */
    public void prune(NodeId author, Supplier<Pruning> pruning) {
        toWorkOut.put(author, pruning);
    }

    /** Whether this step prunes the author's feed. */
    public boolean prunes(NodeId author) {
        return prunings.containsKey(author);
    }

    /** Stores an entry; a durable one is on the disk before the step goes on. */
    public void store(Entry entry, boolean durable) {
        store.add(entry);
        sync |= durable;
    }

    /** Makes all that was stored so far durable before the step goes on. */
    public void flush() {
        sync = true;
    }

    /** Notes that an entry of this step was signed here. */
    public void signed() {
        isSigned = true;
    }

    /**
     * Queues a datagram.
     *
     * @param kind the counter to increment besides the total
     * @param probe set if this node needs to know when the host refuses
     */
    public void send(String kind, InetSocketAddress address, byte[] datagram, Step.@Nullable Probe probe) {
        sends.add(new Step.Send(address, datagram, probe));
        count("sent." + kind);
        count("sent." + kind + ".bytes", datagram.length);
        count("datagrams.sent");
        count("bytes.sent", datagram.length);
    }

    /** Logs a line: the event's name, then alternating keys and values. */
    public void log(String name, Object... keysAndValues) {
        logs.add(new Step.LogEvent(false, name, fields(keysAndValues)));
    }

    /** Like {@link #log}, for events that need the user's attention. */
    public void warn(String name, Object... keysAndValues) {
        if (warnings.take(clock.millis())) {
            logs.add(new Step.LogEvent(true, name, fields(keysAndValues)));
        } else {
            count("warnings.suppressed");
        }
    }

    private static Map<String, Object> fields(Object... keysAndValues) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (int i = 0; i + 1 < keysAndValues.length; i += 2) {
            fields.put(keysAndValues[i].toString(), keysAndValues[i + 1]);
        }
        return fields;
    }

    public void viewChanged() {
        viewChanged = true;
    }

    public void count(String counter) {
        count(counter, 1);
    }

    public void count(String counter, long amount) {
        counters.merge(counter, amount, Long::sum);
    }

    public SortedMap<String, Long> counters() {
        return counters;
    }

    public Step take() {
        List.copyOf(toWorkOut.values()).forEach(pruning -> prune(pruning.get()));
        Step step = new Step(store, List.copyOf(prunings.values()), sync, isSigned, sends, logs, viewChanged);
        store = new ArrayList<>();
        prunings = new LinkedHashMap<>();
        sends = new ArrayList<>();
        logs = new ArrayList<>();
        sync = false;
        isSigned = false;
        viewChanged = false;
        return step;
    }
}
