package dev.weft.controlplane.detector;

import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event.Incarnation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tracks which verdicts this node has verified itself. When a partition heals, the other side's verdicts arrive before
 * their refutations, and they must not make a member that was reachable throughout appear dead. This node therefore
 * verifies other members' verdicts with its own probes, and shows each as a suspicion until a probe fails or the member
 * refutes it. A probe that failed while the member was only suspected counts, unless the member has been heard from
 * since. Silence proves nothing until a refutation has had time to reach this node: the member may be stalled briefly,
 * or its refutation may be in transit.
 */
final class DeathChecks {
    private final Map<NodeId, Incarnation> confirmed = new TreeMap<>();
    private final Map<NodeId, Long> open = new TreeMap<>();
    private final Map<NodeId, Doubt> doubts = new TreeMap<>();
    private final Map<NodeId, Incarnation> missed = new TreeMap<>();

    /**
     * When this node first learned that the incarnation is in doubt.
     *
     * @param isAfresh whether the time has been set anew, because a split began to heal
     */
    private record Doubt(Incarnation life, long since, boolean isAfresh) {}

    /** Records that the node is suspected or declared dead. */
    void doubt(NodeId node, Incarnation life, long now) {
        Doubt known = doubts.get(node);
        if (known == null || !known.life.equals(life)) {
            doubts.put(node, new Doubt(life, now, false));
        }
    }

    /**
     * Confirms the death without waiting, because the node's host refused a probe or the node was dead before this one
     * started.
     */
    void settle(NodeId node, Incarnation life) {
        doubts.put(node, new Doubt(life, Long.MIN_VALUE / 2, false));
        confirm(node, life);
    }

    /** A silence counts from the member's last datagram at the earliest. */
    void heardFrom(NodeId node, long now) {
        doubts.computeIfPresent(
                node, (same, doubt) -> new Doubt(doubt.life, Math.max(doubt.since, now), doubt.isAfresh));
    }

    /** Whether this node has known of the doubt for at least {@code millis}. */
    boolean isDoubtedFor(NodeId node, long millis, long now) {
        Doubt known = doubts.get(node);
        return known != null && now - known.since >= millis;
    }

    /** Records that a probe of this run has failed. */
    void miss(NodeId node, Incarnation life) {
        missed.put(node, life);
    }

    boolean hasMissed(NodeId node, Incarnation life) {
        return life.equals(missed.get(node));
    }

    /** Forgets a node that is no longer a member. */
    void leave(NodeId node) {
        missed.remove(node);
    }

    void confirm(NodeId node, Incarnation life) {
        confirmed.put(node, life);
        open.remove(node);
    }

    boolean isConfirmed(NodeId node, Incarnation life) {
        return life.equals(confirmed.get(node));
    }

    /** Schedules a probe of the node for the given time. */
    void check(NodeId node, long at) {
        open.put(node, at);
    }

    /** Schedules a probe, and counts the node's silence only from then on. */
    void checkAfresh(NodeId node, long at) {
        doubts.computeIfPresent(node, (same, doubt) -> new Doubt(doubt.life, at, true));
        check(node, at);
    }

    /** Whether the node's silence is counted from a time that {@link #checkAfresh} has set. */
    boolean isAfresh(NodeId node) {
        Doubt known = doubts.get(node);
        return known != null && known.isAfresh;
    }

    boolean isOpen(NodeId node) {
        return open.containsKey(node);
    }

    /** Cancels any pending check of a verdict, but remembers if the node was unreachable. */
    void close(NodeId node) {
        open.remove(node);
    }

    /** Forgets a node that is no longer dead or suspected, or that was heard from after all. */
    void forget(NodeId node) {
        confirmed.remove(node);
        open.remove(node);
        doubts.remove(node);
    }

    void clear() {
        confirmed.clear();
        open.clear();
        doubts.clear();
        missed.clear();
    }

    List<NodeId> due(long now) {
        List<NodeId> due = new ArrayList<>();
        open.forEach((node, at) -> {
            if (now >= at) {
                due.add(node);
            }
        });
        return due;
    }

    long nextMillis() {
        return open.values().stream().mapToLong(Long::longValue).min().orElse(Long.MAX_VALUE);
    }
}
