package dev.weft.simulator.scenario;

import dev.weft.controlplane.nodeplane.step.Step;
import dev.weft.simulator.mesh.SimulatedNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;

/**
 * Gives work a cost, and lets all nodes share a few processors, as in a lab or on an overloaded hypervisor. The costs
 * are those of agents that Java has not compiled yet, rounded from a profile of the lab.
 */
final class SharedProcessors {
    private static final double SLICE_MILLIS = 1;
    private static final double TURN_MILLIS = 0.3;

    /** Whole numbers: the order of this map differs between JVMs, and a sum of fractions would differ with it. */
    private static final Map<String, Long> MICROS_BY_COUNTER = Map.of(
            "datagrams.received", 300L,
            "datagrams.sent", 200L,
            "entries.accepted", 2_000L,
            "entries.duplicate", 200L,
            "received.introduction", 2_000L,
            "sent.introduction", 2_000L);

    /** What a changed view costs for each member. */
    private static final double VIEW_MILLIS = 0.1;

    /** The runtime publishes a large view no more often. */
    private static final double VIEW_PERIOD_MILLIS = 2_000;

    private final Map<Integer, Double> nextViewAt = new HashMap<>();
    private final Map<Integer, Double> charged = new HashMap<>();

    /** When each turn that is under way ends. */
    private final PriorityQueue<Double> ends = new PriorityQueue<>();

    private double processors;

    SharedProcessors(double processors) {
        this.processors = processors;
    }

    /** Sets how many processors other programs leave. */
    void leave(double now) {
        processors = now;
    }

    /** Charges nothing for what a running node has done so far. */
    void admit(SimulatedNode node) {
        charged.put(node.index, total(node));
    }

    private static double total(SimulatedNode node) {
        Map<String, Long> counters = node.core().counters();
        long micros = MICROS_BY_COUNTER.entrySet().stream()
                .mapToLong(cost -> cost.getValue() * counters.getOrDefault(cost.getKey(), 0L))
                .sum();
        return micros / 1_000.0;
    }

    /** Returns when a turn that began now is over. */
    double charge(SimulatedNode node, Step step, double now) {
        double total = total(node);
        double millis =
                TURN_MILLIS + Math.max(0, total - Objects.requireNonNullElse(charged.put(node.index, total), 0.0));
        if (step.viewChanged() && now >= nextViewAt.getOrDefault(node.index, 0.0)) {
            nextViewAt.put(node.index, now + VIEW_PERIOD_MILLIS);
            millis += VIEW_MILLIS * node.core().ledger().records().size();
        }
        double end = now + millis * slowdown(now);
        ends.add(end);
        return end;
    }

    /** How long a node that has something to do waits for a processor. */
    double waitMillis(double now) {
        return SLICE_MILLIS * (slowdown(now) - 1);
    }

    private double slowdown(double now) {
        while (!ends.isEmpty() && ends.element() <= now) {
            ends.remove();
        }
        return Math.max(1, (ends.size() + 1) / processors);
    }
}
