package dev.weft.controlplane.nodeplane.reach;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.TunnelProbe;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.ledger.event.Event.Announced;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.controlplane.nodeplane.delivery.ActiveRole;
import dev.weft.controlplane.nodeplane.delivery.Transmitter;
import dev.weft.controlplane.nodeplane.delivery.TunnelPaths;
import dev.weft.controlplane.nodeplane.wire.Message.Ping;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongToIntFunction;
import java.util.random.RandomGenerator;

/**
 * Probes each tunnel periodically, for its round-trip time and to see whether it works at all. This also renews the
 * tunnel's session, so an idle tunnel needs no keepalive for that. A tunnel whose session may lapse is probed only when
 * it comes up and when traffic goes unanswered.
 */
public final class TunnelProbes {
    /** Less than the two minutes after which WireGuard renews a session that is in use. */
    public static final long PERIOD_MILLIS = 50_000;

    /** The period for a tunnel that is silent, has answered late, or leads to a dead member. */
    private static final long DOUBT_MILLIS = PERIOD_MILLIS / 5;

    /** The wait before an unanswered probe is retried; a fast tunnel waits a few round trips, which is less. */
    static final long TIMEOUT_MILLIS = 1_500;

    public static final long SHORTEST_TIMEOUT_MILLIS = 750;
    private static final int TIMEOUT_ROUND_TRIPS = 4;

    /** A slow tunnel waits one and a half round trips, up to this. */
    private static final long LONGEST_TIMEOUT_MILLIS = 4_000;

    /** The answer to any of this many latest probes counts, so that a slow tunnel does not pass for a dead one. */
    private static final int MAX_AWAITED = TunnelProbe.SILENT_PROBES + 1;

    /** Minimum time between a probe and an unscheduled one to the same peer. */
    public static final long MIN_GAP_MILLIS = 3_000;

    /** A tunnel that has just come up is probed within this time. */
    static final long FIRST_MILLIS = 500;

    /** Avoids probing all tunnels at once after a start. */
    static final int MAX_AT_ONCE = 16;

    /** How often to check for probes that are due. */
    public static final long CHECK_INTERVAL_MILLIS = 250;

    private static final int MAX_COUNTED = 1_000;
    private static final long NEVER = Long.MAX_VALUE;

    private final Ledger ledger;
    private final TunnelPaths tunnels;
    private final ActiveRole activeRole;
    private final Transmitter transmitter;
    private final LongToIntFunction patience;
    private final RandomGenerator random;
    private final Map<NodeId, State> states = new HashMap<>();
    private final SortedSet<NodeId> silent = new TreeSet<>();
    private final PacketSizes sizes;
    private long checkAt = Long.MAX_VALUE;

    private record Sent(long probeId, long at) {}

    /** The probe state of one tunnel. */
    private static final class State {
        private long nextAt;
        private long sentAt;
        /** The probes since the last answer, the oldest first. */
        private final Deque<Sent> awaited = new ArrayDeque<>(MAX_AWAITED);

        private OptionalLong roundTripMillis = OptionalLong.empty();
        private int unanswered;
        /** Whether there was an answer since {@link #isSinceDeath} changed. */
        private boolean hasAnswered;

        private boolean isMetered;
        /** See {@link TunnelProbe#isSinceDeath}. */
        private boolean isSinceDeath;

        private List<Endpoint> announced = List.of();
    }

    /**
     * @param patience the factor by which the failure detector's timeouts have grown at a time. The peer's agent
     *     answers these probes, so one that is too busy must not pass for a dead tunnel before it would be suspected.
     */
    public TunnelProbes(
            Ledger ledger,
            TunnelPaths tunnels,
            ActiveRole activeRole,
            Transmitter transmitter,
            LongToIntFunction patience,
            RandomGenerator random) {
        this.ledger = ledger;
        this.tunnels = tunnels;
        this.activeRole = activeRole;
        this.transmitter = transmitter;
        this.patience = patience;
        this.random = random;
        this.sizes = new PacketSizes(ledger, tunnels, transmitter, random);
    }

    /** The probes for the size of packets, which run beside these. */
    PacketSizes sizes() {
        return sizes;
    }

    /** The probe results by peer. */
    Map<NodeId, TunnelProbe> results() {
        Map<NodeId, TunnelProbe> results = new TreeMap<>();
        states.forEach((peer, state) -> results.put(
                peer,
                new TunnelProbe(
                        state.isSinceDeath && !state.hasAnswered ? OptionalLong.empty() : state.roundTripMillis,
                        state.unanswered,
                        sizes.largestDelivered(peer),
                        state.isSinceDeath)));
        return results;
    }

    /** The peers that used to respond but have stopped, which rules out a firewall that was there from the start. */
    SortedSet<NodeId> silent() {
        return silent;
    }

    /** Whether the last probe was answered, or there was none yet. */
    boolean isAnswered(NodeId peer) {
        State state = states.get(peer);
        return state != null && state.unanswered == 0;
    }

    /** The number of probes in a row that got no answer, unless a missing agent may explain that. */
    int unanswered(NodeId peer) {
        State state = states.get(peer);
        return state == null || state.isSinceDeath ? 0 : state.unanswered;
    }

    OptionalLong roundTripMillis(NodeId peer) {
        State state = states.get(peer);
        return state == null ? OptionalLong.empty() : state.roundTripMillis;
    }

    /** The tunnel takes another path, about which the unanswered probes say nothing. */
    void restart(NodeId peer, long now) {
        State state = states.get(peer);
        if (state != null) {
            begin(peer, state, now);
            plan(now);
        }
    }

    private void begin(NodeId peer, State state, long now) {
        state.awaited.clear();
        state.unanswered = 0;
        state.nextAt = now + CHECK_INTERVAL_MILLIS;
        silent.remove(peer);
    }

    /** Starts probing the tunnels to these peers, and forgets peers that no longer have a tunnel. */
    void tunnels(Iterable<NodeId> peers, long now) {
        for (NodeId peer : peers) {
            if (states.size() < LedgerLimits.MAX_MEMBERS && !states.containsKey(peer)) {
                State state = new State();
                state.nextAt = now + random.nextLong(FIRST_MILLIS);
                state.announced = announced(peer);
                states.put(peer, state);
            }
        }
        states.keySet().removeIf(peer -> !tunnels.hasTunnel(peer));
        states.forEach((peer, state) -> {
            if (state.isSinceDeath != (tunnels.path().dead().contains(peer) && isAlive(peer))) {
                state.isSinceDeath = !state.isSinceDeath;
                state.hasAnswered = false;
                begin(peer, state, now);
            } else if (state.nextAt == NEVER && !tunnels.mayLapse(peer)) {
                state.nextAt = now;
            }
        });
        silent.retainAll(states.keySet());
        plan(now);
    }

    /** Probes a doubtful tunnel now, unless it was just probed. */
    void soon(NodeId peer, long now) {
        State state = states.get(peer);
        if (state != null && now - state.sentAt >= MIN_GAP_MILLIS) {
            atOnce(peer, now);
        }
    }

    /** Probes a tunnel about which the last answer says nothing, as on a new path, unless an answer is awaited. */
    void atOnce(NodeId peer, long now) {
        State state = states.get(peer);
        if (state != null && state.awaited.isEmpty()) {
            state.nextAt = Math.min(state.nextAt, now);
            checkAt = Math.min(checkAt, now);
        }
    }

    /** A dead member's WireGuard answers again. Its agent must not be blamed for the probes that the line has lost. */
    void answersAgain(NodeId peer, long now) {
        State state = states.get(peer);
        if (state != null && state.isSinceDeath) {
            state.nextAt = Math.min(state.nextAt, now);
            plan(now);
        }
    }

    /** Probes peers that announce new endpoints, since their tunnel may still point to the old one. */
    void ledgerChanged(long now) {
        states.forEach((peer, state) -> {
            List<Endpoint> announced = announced(peer);
            if (state.isMetered && !tunnels.isMetered(peer)) {
                // From now on, only these probes renew the session.
                state.isMetered = false;
                atOnce(peer, now);
            }
            if (!announced.equals(state.announced)) {
                state.announced = announced;
                soon(peer, now);
            }
        });
    }

    private boolean isAlive(NodeId peer) {
        return status(peer).filter(MemberStatus.ALIVE::equals).isPresent();
    }

    private boolean isDead(NodeId peer) {
        return status(peer).filter(MemberStatus.DEAD::equals).isPresent();
    }

    private Optional<MemberStatus> status(NodeId peer) {
        return ledger.record(peer).map(NodeRecord::status);
    }

    private List<Endpoint> announced(NodeId peer) {
        return ledger.record(peer)
                .flatMap(NodeRecord::announced)
                .map(Announced::endpoints)
                .orElse(List.of());
    }

    /** Handles an ack, which may belong to one of these probes. */
    void answered(NodeId peer, long probeId, long now) {
        sizes.answered(peer, probeId, now);
        State state = states.get(peer);
        if (state != null) {
            state.awaited.stream()
                    .filter(sent -> sent.probeId() == probeId)
                    // An agent that stood still answers all at once, and the oldest answers are no measure of the
                    // tunnel.
                    .filter(sent -> sent.at() == state.sentAt || now - sent.at() <= LONGEST_TIMEOUT_MILLIS)
                    .findFirst()
                    .ifPresent(sent -> measured(peer, state, Math.max(1, now - sent.at()), now));
        }
    }

    private void measured(NodeId peer, State state, long roundTripMillis, long now) {
        boolean isLate = roundTripMillis > timeoutMillis(state);
        state.awaited.clear();
        state.unanswered = 0;
        state.hasAnswered = true;
        state.isMetered = tunnels.isMetered(peer);
        state.roundTripMillis = OptionalLong.of(roundTripMillis);
        if (isLate || state.isSinceDeath) {
            // A late answer may have waited for a handshake or a stalled agent, and nobody else watches a dead member's
            // agent.
            state.nextAt = now + tunnels.periodMillis(peer, DOUBT_MILLIS);
        } else {
            state.nextAt = tunnels.mayLapse(peer)
                    ? NEVER
                    : now + tunnels.periodMillis(peer, PERIOD_MILLIS - random.nextLong(PERIOD_MILLIS / 5));
        }
        silent.remove(peer);
    }

    long nextWakeMillis() {
        return Math.min(checkAt, sizes.nextWakeMillis());
    }

    void stop() {
        sizes.stop();
        states.clear();
        silent.clear();
        checkAt = Long.MAX_VALUE;
    }

    void wake(long now) {
        sizes.wake(
                peer -> isAlive(peer)
                        && isAnswered(peer)
                        && roundTripMillis(peer).isPresent(),
                now);
        if (now < checkAt) {
            return;
        }
        int sent = 0;
        for (Map.Entry<NodeId, State> entry : states.entrySet()) {
            if (now >= entry.getValue().nextAt && sent < MAX_AT_ONCE) {
                sent++;
                probe(entry.getKey(), entry.getValue(), now);
            }
        }
        plan(now);
    }

    private void probe(NodeId peer, State state, long now) {
        // A passive node checks no accusation, and need not show it. Its probes must then speak for themselves.
        boolean isAway =
                !isAlive(peer) && (activeRole.isTaken() || tunnels.path().dead().contains(peer));
        if (isAway) {
            // A stalled or absent agent responds to no one, which says nothing about its tunnel.
            state.unanswered = 0;
            silent.remove(peer);
        } else if (!state.awaited.isEmpty()) {
            state.unanswered = Math.min(MAX_COUNTED, state.unanswered + 1);
        }
        // A few quick retries distinguish a lost datagram from a dead tunnel; after that, slow down.
        boolean soon = state.unanswered < TunnelProbe.BLOCKED_PROBES;
        if (state.unanswered >= TunnelProbe.SILENT_PROBES && !state.isSinceDeath && state.roundTripMillis.isPresent()) {
            silent.add(peer);
        }
        state.nextAt = now + (soon && !(isAway && isDead(peer)) ? waitMillis(state, now) : DOUBT_MILLIS);
        Optional<InetSocketAddress> to = tunnels.to(peer);
        if (to.isPresent()) {
            state.sentAt = now;
            long probeId = 1 + (random.nextLong() >>> 2);
            if (state.awaited.size() == MAX_AWAITED) {
                state.awaited.removeFirst();
            }
            state.awaited.add(new Sent(probeId, now));
            transmitter.reply(peer, to.get(), new Ping(probeId, ledger.digest()));
        }
    }

    /** Load lengthens the measured round trip too, and must not count twice. */
    private long waitMillis(State state, long now) {
        long timeout = timeoutMillis(state);
        return Math.max(timeout, Math.min(TIMEOUT_MILLIS, timeout) * patience.applyAsInt(now));
    }

    private static long timeoutMillis(State state) {
        if (state.roundTripMillis.isEmpty()) {
            return TIMEOUT_MILLIS;
        }
        long roundTrip = state.roundTripMillis.getAsLong();
        long wanted = Math.max(Math.min(TIMEOUT_MILLIS, TIMEOUT_ROUND_TRIPS * roundTrip), roundTrip * 3 / 2);
        return Math.max(SHORTEST_TIMEOUT_MILLIS, Math.min(LONGEST_TIMEOUT_MILLIS, wanted));
    }

    private void plan(long now) {
        long next =
                states.values().stream().mapToLong(state -> state.nextAt).min().orElse(Long.MAX_VALUE);
        checkAt = next == Long.MAX_VALUE ? next : Math.max(next, now + CHECK_INTERVAL_MILLIS);
    }
}
