package dev.weft.controlplane.nodeplane.reach;

import dev.weft.controlplane.DirectSign;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.nodeplane.delivery.Transmitter;
import dev.weft.controlplane.nodeplane.delivery.TunnelPaths;
import dev.weft.controlplane.nodeplane.wire.Message.Ping;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Calls the agents of relayed members at their own endpoints. Routers mostly treat both of a machine's ports alike, and
 * this one can be tried without disturbing the tunnel.
 */
public final class DirectCalls {
    /** Shorter than the 30 s for which NATs keep an unanswered mapping, even if a call is lost. */
    private static final long CALL_MILLIS = 10_000;

    /** A member that gets through is called back, once the last call has had this time for its answer. */
    private static final long CALL_BACK_MILLIS = 3_000;

    private static final long HEARD_MILLIS = 25_000;

    /** Finer steps would make a new snapshot of every measurement. */
    private static final long ROUND_TRIP_STEP_MILLIS = 100;

    private final Ledger ledger;
    private final TunnelPaths tunnels;
    private final TunnelProbes probes;
    private final Transmitter transmitter;
    private final RandomGenerator random;

    /** At most {@link RelayChoice#MAX_UNREACHED}. */
    private final Map<NodeId, Called> called = new TreeMap<>();

    private static final class Called {
        final Map<InetAddress, Long> heardAt = new HashMap<>();
        long relayedMillis;
        long callAt;
        long calledAt;
        long probeId = -1;

        /** Where the last datagram came from, if that is an announced endpoint. */
        @Nullable
        InetAddress source;

        Called(long now) {
            calledAt = now;
            callAt = now + CALL_MILLIS;
        }
    }

    public DirectCalls(
            Ledger ledger, TunnelPaths tunnels, TunnelProbes probes, Transmitter transmitter, RandomGenerator random) {
        this.ledger = ledger;
        this.tunnels = tunnels;
        this.probes = probes;
        this.transmitter = transmitter;
        this.random = random;
    }

    void relayed(Set<NodeId> members, long now) {
        called.keySet().retainAll(members);
        members.forEach(member -> called.putIfAbsent(member, new Called(now)));
    }

    /** Records the source of a member's datagram. A port that is not announced is open for nobody else. */
    void heardFrom(NodeId member, InetSocketAddress from) {
        Called state = called.get(member);
        if (state != null) {
            state.source = endpointsOf(member).contains(Endpoint.of(from)) ? from.getAddress() : null;
            if (state.source != null && state.heardAt.isEmpty()) {
                state.callAt = Math.min(state.callAt, state.calledAt + CALL_BACK_MILLIS);
            }
        }
    }

    /** Takes the ack in that datagram, and returns whether the {@link #signs} have changed. */
    boolean acknowledged(NodeId member, long probeId, long now) {
        Called state = called.get(member);
        InetAddress source = state == null ? null : state.source;
        if (state == null || source == null || probeId != state.probeId) {
            return false;
        }
        long before = state.relayedMillis;
        // A busy tunnel is seldom probed, and a relay has two legs.
        long millis = Math.max(probes.roundTripMillis(member).orElse(0L), 2 * (now - state.calledAt));
        state.relayedMillis = Math.max(before, millis - millis % ROUND_TRIP_STEP_MILLIS);
        return state.heardAt.put(source, now) == null || state.relayedMillis != before;
    }

    private List<Endpoint> endpointsOf(NodeId member) {
        return ledger.record(member)
                .filter(known -> known.status().isPresent())
                .map(NodeRecord::controlEndpoints)
                .orElse(List.of());
    }

    Map<NodeId, DirectSign> signs() {
        Map<NodeId, DirectSign> signs = new TreeMap<>();
        called.forEach(
                (member, state) -> signs.put(member, new DirectSign(state.heardAt.keySet(), state.relayedMillis)));
        signs.values().removeIf(sign -> sign.addresses().isEmpty());
        return signs;
    }

    long nextWakeMillis() {
        return called.values().stream().mapToLong(state -> state.callAt).min().orElse(Long.MAX_VALUE);
    }

    /** Makes the calls that are due, and returns whether the {@link #signs} have changed. */
    boolean wake(long now) {
        boolean changed = false;
        for (Map.Entry<NodeId, Called> each : called.entrySet()) {
            NodeId member = each.getKey();
            Called state = each.getValue();
            if (now >= state.callAt) {
                state.callAt = now + tunnels.periodMillis(member, CALL_MILLIS);
                changed |= state.heardAt.values().removeIf(at -> now - at > HEARD_MILLIS);
                state.calledAt = now;
                state.probeId = random.nextLong() >>> 1;
                Ping call = new Ping(state.probeId, ledger.digest());
                endpointsOf(member).forEach(to -> transmitter.pingAside(member, to.toSocketAddress(), call));
            }
        }
        return changed;
    }
}
