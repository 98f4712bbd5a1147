package dev.weft.agent.reconcile;

import dev.weft.agent.kernel.Applier;
import dev.weft.agent.kernel.DesiredInterface;
import dev.weft.agent.kernel.DesiredPeer;
import dev.weft.agent.kernel.InterfaceReader;
import dev.weft.agent.kernel.Plan;
import dev.weft.agent.kernel.Step;
import dev.weft.agent.os.Clock;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.tcp.TcpEndpoints;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.agent.wireguard.RelayPorts;
import dev.weft.agent.wireguard.WireGuardState;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * Looks for a direct path to peers whose tunnel is nested, or runs over TCP. A peer has only one endpoint, so it is
 * pointed at each of its own for as long as it takes to send one packet, and then back at the relay. That packet opens
 * this machine's NAT. If it arrives, the other WireGuard follows it as it follows a roaming peer, and its answer moves
 * this one too.
 */
final class DirectTries {
    static final long FIRST_EVERY_MILLIS = 5_000;
    static final int FIRST_ROUNDS = 12;

    /** Shorter than the 30 s for which NATs keep an unanswered mapping, so the two ends need not try together. */
    static final long EVERY_MILLIS = 20_000;

    /** The longest wait for WireGuard to send the packet. What else it sends meanwhile may be lost. */
    private static final long MAX_SEND_MILLIS = 20;

    private static final int MAX_READS = 50;
    private static final int MAX_PEERS_AT_ONCE = 8;

    private record Rounds(int count, long nextMillis) {}

    private final Machine machine;
    private final InterfaceReader reader;
    private final String interfaceName;
    private final Applier applier;
    private final Clock clock;
    private final Map<PublicKey32, Rounds> rounds = new HashMap<>();

    DirectTries(Machine machine, String interfaceName, InterfaceReader reader, Applier applier, Clock clock) {
        this.machine = machine;
        this.interfaceName = interfaceName;
        this.reader = reader;
        this.applier = applier;
        this.clock = clock;
    }

    /** Makes the tries that are due. */
    void run(View view, DesiredInterface desired, SortedMap<PublicKey32, PeerState> peers) {
        long now = clock.monotonicMillis();
        // A lost packet would make the tunnel to a dead member look silent.
        List<PublicKey32> nested = view.members().stream()
                .filter(member -> member.status().isPresent())
                .map(member -> peers.get(member.wireguardKey()))
                .filter(peer -> peer != null && peer.hasSession(clock.epochSeconds()) && isIndirect(peer, view))
                .map(PeerState::key)
                .filter(key -> desired.peers().containsKey(key))
                .toList();
        rounds.keySet().retainAll(Set.copyOf(nested));
        int tried = 0;
        for (PublicKey32 key : nested) {
            Rounds last = rounds.computeIfAbsent(key, same -> new Rounds(0, now + FIRST_EVERY_MILLIS));
            if (now >= last.nextMillis() && tried++ < MAX_PEERS_AT_ONCE) {
                int count = Math.min(FIRST_ROUNDS, last.count() + 1);
                rounds.put(key, new Rounds(count, now + (count < FIRST_ROUNDS ? FIRST_EVERY_MILLIS : EVERY_MILLIS)));
                tryEach(Objects.requireNonNull(desired.peers().get(key)), view);
            }
        }
    }

    private static boolean isIndirect(PeerState peer, View view) {
        return peer.endpoint().filter(at -> isIndirect(at, view)).isPresent();
    }

    private static boolean isIndirect(Endpoint endpoint, View view) {
        return RelayPorts.isInMesh(endpoint, view) || TcpEndpoints.isOutgoing(endpoint);
    }

    private void tryEach(DesiredPeer peer, View view) {
        for (Endpoint direct : peer.endpoints()) {
            if (!isIndirect(direct, view) && machine.hasRouteTo(direct.address())) {
                read(peer)
                        .filter(present -> isIndirect(present, view))
                        .flatMap(PeerState::endpoint)
                        .ifPresent(relay -> tryOne(peer, direct, relay));
            }
        }
    }

    /** Reads WireGuard's state while no peer is pointed at an endpoint on trial, which would pass for a direct path. */
    synchronized WireGuardState readBetweenTries() {
        return reader.wireguard();
    }

    private synchronized void tryOne(DesiredPeer peer, Endpoint direct, Endpoint relay) {
        boolean hasMoved = false;
        try {
            point(peer, direct);
            Optional<PeerState> before = read(peer);
            machine.nudge(peer.meshAddresses().stream().limit(1).toList());
            Optional<PeerState> after = before.flatMap(state -> awaitSent(peer, state.sentBytes()));
            // Whatever arrived has set the endpoint to the path that it came by.
            hasMoved = !after.map(PeerState::receivedBytes).equals(before.map(PeerState::receivedBytes));
        } finally {
            if (!hasMoved) {
                point(peer, relay);
            }
        }
    }

    private void point(DesiredPeer peer, Endpoint endpoint) {
        applier.apply(Plan.ofPeers(interfaceName, List.of(Step.ChangePeer.pointing(peer.key(), endpoint))));
    }

    private Optional<PeerState> awaitSent(DesiredPeer peer, long sentBytes) {
        long until = clock.monotonicMillis() + MAX_SEND_MILLIS;
        for (int reads = 1; ; reads++) {
            Optional<PeerState> state = read(peer);
            boolean isWaiting = state.isPresent() && state.get().sentBytes() == sentBytes;
            if (!isWaiting || reads == MAX_READS || clock.monotonicMillis() >= until) {
                return state;
            }
        }
    }

    private Optional<PeerState> read(DesiredPeer peer) {
        return Optional.ofNullable(reader.wireguard().peers().get(peer.key()));
    }
}
