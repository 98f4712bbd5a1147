package dev.weft.agent.routing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** Tells from the counters on both sides of the other packet filters which flows those drop. */
public final class DropWatch {
    /** A single packet may just have been between the two counters. */
    static final int MIN_DROPPED_PACKETS = 2;

    /** A firewall that lets some of a flow pass drops the rest on purpose. */
    static final long RECENT_PASS_MILLIS = 300_000;

    private final Map<Flow.Counted, Long> droppedSincePassing = new HashMap<>();
    private final Map<Flow.Counted, Long> passedAtMillis = new HashMap<>();
    private Map<String, Long> counters = Map.of();
    private OptionalInt generation = OptionalInt.empty();

    /**
     * The flows of which packets were dropped, and none has passed lately.
     *
     * @param now the packets that each counter has seen
     * @param rules changes with the machine's nftables; what happened under other rules says nothing about these
     */
    public List<Flow.Counted> update(Map<String, Long> now, OptionalInt rules, long millis) {
        if (!rules.equals(generation) || !now.keySet().equals(counters.keySet())) {
            generation = rules;
            counters = now;
            droppedSincePassing.clear();
            passedAtMillis.clear();
        }
        List<Flow.Counted> blocked = new ArrayList<>();
        for (Flow flow : Flow.values()) {
            for (Flow.Counted counted : List.of(new Flow.Counted(flow, true), new Flow.Counted(flow, false))) {
                if (isBlocked(counted, growth(now, counted.before()), growth(now, counted.after()), millis)) {
                    blocked.add(counted);
                }
            }
        }
        counters = now;
        return List.copyOf(blocked);
    }

    private long growth(Map<String, Long> now, String counter) {
        return Math.max(0, now.getOrDefault(counter, 0L) - counters.getOrDefault(counter, 0L));
    }

    private boolean isBlocked(Flow.Counted flow, long arrived, long passed, long millis) {
        if (passed > 0) {
            passedAtMillis.put(flow, millis);
        }
        Long lastPassed = passedAtMillis.get(flow);
        if (lastPassed != null && millis - lastPassed < RECENT_PASS_MILLIS) {
            droppedSincePassing.remove(flow);
            return false;
        }
        return droppedSincePassing.merge(flow, arrived, Long::sum) >= MIN_DROPPED_PACKETS;
    }
}
