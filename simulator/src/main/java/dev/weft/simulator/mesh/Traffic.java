package dev.weft.simulator.mesh;

import dev.weft.simulator.engine.Schedule;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntPredicate;

/** Tracks each node's outgoing traffic, which must always be bounded, and low when idle. */
final class Traffic {
    /** A node's budget for any one second: this much per node in the mesh, plus {@code MAX_BYTES}. */
    private static final long MAX_BYTES_PER_NODE = 60_000;

    private static final long MAX_BYTES = 500_000;

    private final long allowed;
    private final Schedule schedule;
    private final Map<Integer, Long> inWindow = new HashMap<>();
    private final Map<Integer, Long> inSecond = new HashMap<>();
    private long second;
    private long peak;

    Traffic(Schedule schedule, int nodes) {
        this.allowed = MAX_BYTES + MAX_BYTES_PER_NODE * nodes;
        this.schedule = schedule;
    }

    void sent(SimulatedNode node, int bytes) {
        if (schedule.now() / 1_000 != second) {
            second = schedule.now() / 1_000;
            inSecond.clear();
        }
        inWindow.merge(node.index, (long) bytes, Long::sum);
        long now = inSecond.merge(node.index, (long) bytes, Long::sum);
        peak = Math.max(peak, now);
        if (now > allowed) {
            throw new AssertionError("node" + node.index + " sends more than " + allowed + " bytes in one second");
        }
    }

    void startWindow() {
        inWindow.clear();
    }

    /** The most bytes that any matching node has sent in the current window. */
    long mostInWindow(IntPredicate counts) {
        return inWindow.entrySet().stream()
                .filter(node -> counts.test(node.getKey()))
                .mapToLong(Map.Entry::getValue)
                .max()
                .orElse(0);
    }

    /** The most that one node has sent in one second. */
    long peak() {
        return peak;
    }
}
