package dev.weft.controlplane.nodeplane.reach;

import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.controlplane.nodeplane.delivery.TunnelPaths;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Finds members that respond, but not on a particular path that should also be open, which indicates a firewall. A
 * member that has been silent on that path for a while is sent introductions over it. Unlike pings, these do not change
 * the address that the peer uses for this node, and any response shows that the path is open.
 */
public final class BlockedPaths {
    private static final int MAX_AT_ONCE = 16;
    private static final long CHECK_INTERVAL_MILLIS = 1_000;

    /** In a large mesh each member is checked less often, so that an idle node sends few introductions. */
    private static final long SPREAD_MILLIS = 1_000;

    private final TunnelPaths tunnels;
    private final Pace pace;
    private final Predicate<NodeId> isExpected;
    private final Consumer<NodeId> ask;
    private final Map<NodeId, State> states = new HashMap<>();
    private long checkAt = Long.MAX_VALUE;

    /**
     * How often a path is checked.
     *
     * @param periodMillis interval between introductions to a member that does not respond
     * @param settledMillis minimum pause after a datagram arrives on the path
     * @param minUnanswered how many unanswered introductions rule out random loss
     * @param closedMillis interval between introductions on a path known to be blocked
     */
    public record Pace(long periodMillis, long settledMillis, int minUnanswered, long closedMillis) {
        /** A blocked path is detected within this time. */
        public long noticedMillis() {
            return (minUnanswered + 2) * periodMillis;
        }
    }

    /** The state of one member with a direct tunnel. */
    private static final class State {
        private long nextAt;
        private int asked;
        private long askedByAt = Long.MIN_VALUE / 2;
        /** How many introductions it has sent in a row. */
        private int askedBy;
    }

    /**
     * Watches one path to each member.
     *
     * @param isExpected whether a member would respond now if the path were open
     * @param ask sends an introduction over the path
     */
    BlockedPaths(TunnelPaths tunnels, Pace pace, Predicate<NodeId> isExpected, Consumer<NodeId> ask) {
        this.tunnels = tunnels;
        this.pace = pace;
        this.isExpected = isExpected;
        this.ask = ask;
    }

    /** The members that do not respond on this path. */
    SortedSet<NodeId> closed() {
        SortedSet<NodeId> closed = new TreeSet<>();
        states.forEach((peer, state) -> {
            if (state.asked > pace.minUnanswered) {
                closed.add(peer);
            }
        });
        return closed;
    }

    /** Called when the set of tunnels may have changed. */
    void tunnelsChanged(long now) {
        for (NodeId peer : tunnels.path().sessions().keySet()) {
            if (states.size() < LedgerLimits.MAX_MEMBERS && !states.containsKey(peer)) {
                State state = new State();
                state.nextAt = now + pace.periodMillis;
                states.put(peer, state);
            }
        }
        states.keySet().retainAll(tunnels.path().sessions().keySet());
        plan(now);
    }

    /** A datagram from the member arrived on this path: a response, or another that shows the path is open. */
    void heard(NodeId peer, long now) {
        State state = states.get(peer);
        if (state != null) {
            state.asked = 0;
            state.nextAt = now + tunnels.periodMillis(peer, pace.settledMillis) + states.size() * SPREAD_MILLIS;
        }
    }

    /**
     * The member is checking this path itself. For a while a firewall lets packets to it through as responses, so a
     * check now would prove nothing; this node takes its turn later. Repeated checks mean that the member gets no
     * responses.
     */
    void askedBy(NodeId peer, long now) {
        State state = states.get(peer);
        if (state != null) {
            state.askedBy = now - state.askedByAt < 2 * pace.periodMillis ? state.askedBy + 1 : 1;
            state.askedByAt = now;
            if (state.askedBy > pace.minUnanswered) {
                state.asked = pace.minUnanswered + 1;
            }
            state.nextAt = Math.max(state.nextAt, now + tunnels.periodMillis(peer, pace.settledMillis) / 4 * 3);
        }
    }

    void stop() {
        states.clear();
        checkAt = Long.MAX_VALUE;
    }

    long nextWakeMillis() {
        return checkAt;
    }

    void wake(long now) {
        if (now < checkAt) {
            return;
        }
        int sent = 0;
        for (Map.Entry<NodeId, State> entry : states.entrySet()) {
            State state = entry.getValue();
            if (now >= state.nextAt && sent < MAX_AT_ONCE) {
                boolean isAsked = isExpected.test(entry.getKey());
                state.asked = isAsked ? Math.min(state.asked, pace.minUnanswered) + 1 : 0;
                state.nextAt = now
                        + (state.asked > pace.minUnanswered
                                ? tunnels.periodMillis(entry.getKey(), pace.closedMillis)
                                : pace.periodMillis);
                if (isAsked) {
                    sent++;
                    ask.accept(entry.getKey());
                }
            }
        }
        plan(now);
    }

    private void plan(long now) {
        long next =
                states.values().stream().mapToLong(state -> state.nextAt).min().orElse(Long.MAX_VALUE);
        checkAt = next == Long.MAX_VALUE ? next : Math.max(next, now + CHECK_INTERVAL_MILLIS);
    }
}
