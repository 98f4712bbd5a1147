package dev.weft.agent.endpoint;

import dev.weft.agent.path.Candidates;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.surroundings.Surroundings;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Holds each member's latest candidates for a while. Any thread may use it. */
final class ExpiringCandidates {
    private final Map<NodeId, Held> held = new ConcurrentHashMap<>();
    private final AtomicLong puts = new AtomicLong();
    private volatile Runnable changed = () -> {};

    /** @param number keeps an earlier timer from removing the same candidates */
    private record Held(long number, Candidates candidates) {}

    void onChange(Runnable listener) {
        changed = listener;
    }

    void put(NodeId member, Candidates candidates, long millis) {
        Held latest = new Held(puts.incrementAndGet(), candidates);
        held.put(member, latest);
        changed.run();
        // The timer may outlast a restart, and must not keep the former daemon in memory through the listener.
        WeakReference<ExpiringCandidates> weakly = new WeakReference<>(this);
        Surroundings.current().after(millis, () -> {
            ExpiringCandidates owner = weakly.get();
            if (owner != null && owner.held.remove(member, latest)) {
                owner.changed.run();
            }
        });
    }

    Map<NodeId, Candidates> all() {
        Map<NodeId, Candidates> all = new HashMap<>();
        held.forEach((member, latest) -> all.put(member, latest.candidates()));
        return all;
    }
}
