package dev.weft.agent.path;

import dev.weft.agent.kernel.DesiredInterface;
import dev.weft.agent.routing.Topology;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.agent.wireguard.RelayPorts;
import dev.weft.agent.wireguard.WireGuardState;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.Optional;

/**
 * All that the {@link PathCore} knows of the world at one moment.
 *
 * @param snapshot with the {@link Hints} added
 * @param wanted the peers that the interface should have, each with its endpoints; none while the machine is joining
 * @param wireguard as it was just read
 * @param seconds by the steady clock, as the handshakes' times are
 * @param systemSeconds the time of day, which is all that two machines share while they cannot talk
 * @param isClockBehind whether the clock was set back, so that peers ignore this machine's handshakes as replays
 */
public record Situation(
        Snapshot snapshot,
        Topology topology,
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
