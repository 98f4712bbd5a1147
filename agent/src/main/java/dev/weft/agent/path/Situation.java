package dev.weft.agent.path;

import dev.weft.agent.kernel.DesiredInterface;
import dev.weft.agent.routing.Topology;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.agent.wireguard.RelayPorts;
import dev.weft.agent.wireguard.WireGuardState;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All that the {@link PathCore} knows of the world at one moment.
 *
 * @param snapshot with the {@link Hints} added
 * @param exits those that this machine has chosen, the preferred one first
 * @param wanted the peers that the interface should have, each with its endpoints; none while the machine is joining
 * @param wireguard as it was just read
 * @param seconds by the steady clock, as the handshakes' times are
 * @param systemSeconds the time of day, which is all that two machines share while they cannot talk
 * @param isClockBehind whether the clock was set back, so that peers ignore this machine's handshakes as replays
 */
public record Situation(
        Snapshot snapshot,
        Topology topology,
        List<NodeId> exits,
        DesiredInterface wanted,
        WireGuardState wireguard,
        Uplinks uplinks,
        long millis,
        long seconds,
        long systemSeconds,
        boolean isClockBehind) {
    View view() {
        return snapshot.view();
    }

    /** Whether it is a relay's port, which leads through another tunnel. */
    boolean isNested(Endpoint endpoint) {
        return RelayPorts.isInMesh(endpoint, view());
    }

    /** Whether it is a relay's port, or this machine's connection over TCP. */
    boolean isDetour(Endpoint endpoint) {
        return isNested(endpoint) || TcpEndpoints.isOutgoing(endpoint);
    }

    boolean isInSideVpn(Endpoint endpoint) {
        return !isDetour(endpoint) && uplinks.entersSideVpn(endpoint.address());
    }

    /** Whether a live relay that could not read the traffic with that member is reached outside of all tunnels. */
    boolean hasRelayFor(NodeId member) {
        return view().members().stream()
                .filter(relay -> !relay.id().equals(member)
                        && relay.status().isPresent()
                        && StandingTunnels.offers(relay, Service.RELAY)
                        && RelayPorts.canNest(view(), snapshot.self(), member, relay.id()))
                .flatMap(relay -> Stream.ofNullable(wireguard.peers().get(relay.wireguardKey())))
                .filter(relay -> relay.hasSession(seconds))
                .flatMap(relay -> relay.endpoint().stream())
                .anyMatch(at -> !isNested(at) && !isInSideVpn(at));
    }

    /** The peer inside whose tunnel a relay's port is. */
    Optional<PeerState> relayAt(Endpoint port) {
        IpPrefix address = IpPrefix.host(port.address());
        return wireguard.peers().values().stream()
                .filter(peer -> peer.allowedIps().contains(address))
                .findFirst();
    }

    /**
     * Where both ends of a tunnel notice the same, the one with the lower key acts first, or their handshakes would
     * cross.
     */
    boolean goesBefore(PublicKey32 peer) {
        return wanted.config().ownKey().compareTo(peer) < 0;
    }
}
