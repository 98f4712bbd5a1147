package dev.weft.controlplane.nodeplane.reach;

import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.nodeplane.delivery.Transmitter;
import dev.weft.controlplane.nodeplane.delivery.TunnelPaths;
import dev.weft.controlplane.nodeplane.wire.Message.Ping;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the largest packet that gets through each tunnel, for paths that drop large ones without an ICMP message. A
 * check is one ping of full size. If that stays unanswered, the later rounds add pings of every smaller size.
 *
 * <p>Once the data plane applies a limit, it fragments larger pings, which then prove nothing. So a limit only falls,
 * until the tunnel takes another path.
 */
final class PacketSizes {
    static final long ROUND_MILLIS = 1_000;
    static final int ROUNDS = 5;
    private static final int FULL_SIZE_ROUNDS = 2;

    /** How long the data plane may take to lift a limit. */
    static final long LIFTED_MILLIS = 3_000;

    static final long PERIOD_MILLIS = 120_000;

    /** Much longer than a session lasts, so that the checks alone do not keep it alive. */
    private static final long LAPSING_PERIOD_MILLIS = 900_000;

    /** In a large mesh each tunnel is checked less often, so that an idle node sends one such ping in this time. */
    private static final long SPREAD_MILLIS = 20_000;

    private static final int MAX_AT_ONCE = 8;

    /** Multiples of 16, to which WireGuard pads. */
    private static final List<Integer> SIZES = List.of(
            1_408, 1_392, 1_376, 1_360, 1_344, 1_328, 1_312, 1_296, 1_280, 1_248, 1_216, 1_200, 1_152, 1_024, 768, 576);

    private static final int IPV4_AND_UDP_BYTES = 28;
    private static final int IPV6_AND_UDP_BYTES = 48;

    private final Ledger ledger;
    private final TunnelPaths tunnels;
    private final Transmitter transmitter;
    private final RandomGenerator random;
    private final Map<NodeId, State> states = new TreeMap<>();
    private final SortedMap<NodeId, Integer> limits = new TreeMap<>();
    private long checkAt = Long.MAX_VALUE;

    /** Where a tunnel runs, to an endpoint or through a relay, and the largest packet that is sent that way. */
    private record Path(
            @Nullable Endpoint endpoint, @Nullable NodeId relay, int fullBytes) {}

    private static final class State {
        private final Path path;
        /** The size of each ping of the current check, by its id. */
        private final Map<Long, Integer> sent = new HashMap<>();

        private long nextAt;
        private int round;
        private int largestAnswered;
        private OptionalInt largestDelivered = OptionalInt.empty();

        private State(Path path, long nextAt) {
            this.path = path;
            this.nextAt = nextAt;
        }
    }

    PacketSizes(Ledger ledger, TunnelPaths tunnels, Transmitter transmitter, RandomGenerator random) {
        this.ledger = ledger;
        this.tunnels = tunnels;
        this.transmitter = transmitter;
        this.random = random;
    }

    /** The peers to which packets of full size do not get through, and the size that does. */
    SortedMap<NodeId, Integer> limits() {
        return limits;
    }

    /** The largest packet that got through in the last check that was answered. */
    OptionalInt largestDelivered(NodeId peer) {
        State state = states.get(peer);
        return state == null ? OptionalInt.empty() : state.largestDelivered;
    }

    /** Restarts the measurement of each tunnel whose path has changed. */
    void pathsChanged(Map<NodeId, NodeId> relays, long now) {
        int mtu = tunnels.path().mtu();
        Map<NodeId, Path> paths = new HashMap<>();
        if (mtu > 0) {
            relays.forEach((peer, relay) -> paths.put(peer, new Path(null, relay, Math.min(mtu, DataPath.NESTED_MTU))));
            tunnels.path().sessions().forEach((peer, at) -> paths.put(peer, new Path(at, null, mtu)));
        }
        states.entrySet().removeIf(entry -> !entry.getValue().path.equals(paths.get(entry.getKey())));
        limits.keySet().retainAll(states.keySet());
        paths.forEach((peer, path) -> states.computeIfAbsent(peer, same -> new State(path, now + LIFTED_MILLIS)));
        plan(now);
    }

    /** Handles an ack, which may belong to one of these pings. */
    void answered(NodeId peer, long probeId, long now) {
        State state = states.get(peer);
        Integer bytes = state == null ? null : state.sent.get(probeId);
        if (state != null && bytes != null) {
            state.largestAnswered = Math.max(state.largestAnswered, bytes);
            if (bytes == largest(peer, state)) {
                conclude(peer, state, now);
            }
        }
    }

    long nextWakeMillis() {
        return checkAt;
    }

    void stop() {
        states.clear();
        limits.clear();
        checkAt = Long.MAX_VALUE;
    }

    /** @param answers whether small probes get through to a peer */
    void wake(Predicate<NodeId> answers, long now) {
        if (now < checkAt) {
            return;
        }
        int checked = 0;
        for (Map.Entry<NodeId, State> entry : states.entrySet()) {
            NodeId peer = entry.getKey();
            State state = entry.getValue();
            if (now < state.nextAt) {
                continue;
            }
            if (state.round == ROUNDS) {
                conclude(peer, state, now);
            } else if (!answers.test(peer)) {
                state.nextAt = now + LIFTED_MILLIS;
            } else if (checked++ < MAX_AT_ONCE) {
                tunnels.to(peer).ifPresent(to -> sendRound(peer, state, to));
                state.round++;
                state.nextAt = now + ROUND_MILLIS;
            }
        }
        plan(now);
    }

    private void sendRound(NodeId peer, State state, InetSocketAddress to) {
        int largest = largest(peer, state);
        int headers = to.getAddress() instanceof Inet4Address ? IPV4_AND_UDP_BYTES : IPV6_AND_UDP_BYTES;
        Stream<Integer> smaller = SIZES.stream()
                .filter(bytes -> state.round >= FULL_SIZE_ROUNDS && bytes < largest && bytes > state.largestAnswered);
        Stream.concat(Stream.of(largest), smaller).forEach(bytes -> {
            long probeId = 1 + (random.nextLong() >>> 2);
            state.sent.put(probeId, bytes);
            transmitter.pingPadded(peer, to, new Ping(probeId, ledger.digest()), bytes - headers);
        });
    }

    private void conclude(NodeId peer, State state, long now) {
        if (state.largestAnswered > 0) {
            state.largestDelivered = OptionalInt.of(state.largestAnswered);
            if (state.largestAnswered < state.path.fullBytes()) {
                limits.put(peer, state.largestAnswered);
            }
        }
        boolean isKnown = state.largestDelivered.isPresent();
        long period = tunnels.mayLapse(peer) ? LAPSING_PERIOD_MILLIS : PERIOD_MILLIS;
        state.nextAt = now
                + (isKnown
                        ? tunnels.periodMillis(peer, Math.max(period, states.size() * SPREAD_MILLIS))
                        : SPREAD_MILLIS);
        state.sent.clear();
        state.round = 0;
        state.largestAnswered = 0;
    }

    private int largest(NodeId peer, State state) {
        return limits.getOrDefault(peer, state.path.fullBytes());
    }

    private void plan(long now) {
        long next =
                states.values().stream().mapToLong(state -> state.nextAt).min().orElse(Long.MAX_VALUE);
        checkAt = next == Long.MAX_VALUE ? next : Math.max(next, now + TunnelProbes.CHECK_INTERVAL_MILLIS);
    }
}
