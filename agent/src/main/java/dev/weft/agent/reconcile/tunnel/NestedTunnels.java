package dev.weft.agent.reconcile.tunnel;

import dev.weft.agent.kernel.DesiredInterface;
import dev.weft.agent.kernel.DesiredPeer;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.agent.wireguard.RelayPorts;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Decides on the endpoints of peers whose tunnel runs, or should run, inside the tunnel to a relay. */
public final class NestedTunnels {
    private NestedTunnels() {}

    /**
     * The endpoint to write now; empty to leave the peer to {@link EndpointTries}. A session that works is moved only
     * when this end has chosen another relay. Otherwise WireGuard follows the other end, so both need not agree.
     *
     * @param before the desired state that was last reached
     */
    public static Optional<Endpoint> next(
            DesiredPeer wanted, PeerState present, View view, @Nullable DesiredInterface before, long nowSeconds) {
        if (!RelayPorts.isNested(present, view)) {
            return Optional.empty();
        }
        Optional<Endpoint> relay = relayOf(wanted, view);
        boolean isNewRelay = relay.isPresent()
                && !relay.equals(Optional.ofNullable(before)
                        .map(desired -> desired.peers().get(wanted.key()))
                        .flatMap(peer -> relayOf(peer, view)));
        return isNewRelay || !present.hasSession(nowSeconds)
                ? wanted.endpoint().filter(first -> !present.endpoint().equals(Optional.of(first)))
                : Optional.empty();
    }

    /** The relay's port for a peer whose tunnel should be nested. */
    public static Optional<Endpoint> relayOf(DesiredPeer wanted, View view) {
        return wanted.endpoint().filter(first -> RelayPorts.isInMesh(first, view));
    }

    /** The peer inside whose tunnel this one's runs; empty if it is not nested, or no peer has that address. */
    public static Optional<PeerState> carrier(PeerState peer, Map<PublicKey32, PeerState> peers, View view) {
        return peer.endpoint()
                .filter(at -> RelayPorts.isInMesh(at, view))
                .map(at -> IpPrefix.host(at.address()))
                .flatMap(address -> peers.values().stream()
                        .filter(other -> other.allowedIps().contains(address))
                        .findFirst());
    }

    /**
     * The peers whose session must end because their relay is not reached directly. Two tunnels that ran inside each
     * other would pass a packet round for ever.
     */
    public static Set<PublicKey32> stranded(Map<PublicKey32, PeerState> peers, View view) {
        return peers.values().stream()
                .filter(peer -> peer.hasHandshake() && RelayPorts.isNested(peer, view))
                .filter(peer -> carrier(peer, peers, view)
                        .filter(relay -> !RelayPorts.isNested(relay, view))
                        .isEmpty())
                .map(PeerState::key)
                .collect(Collectors.toSet());
    }
}
