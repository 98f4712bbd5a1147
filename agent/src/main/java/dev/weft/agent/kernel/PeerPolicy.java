package dev.weft.agent.kernel;

import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * What only the history of the tunnels can say about the members' peers.
 *
 * @param names finds the display name of an unwanted peer; may return an empty string
 * @param endpoints chooses the endpoint to write for an existing peer; empty to leave it unchanged
 * @param toRenew peers that must be recreated, so that they begin a new session
 */
public record PeerPolicy(
        Function<PublicKey32, String> names,
        BiFunction<DesiredPeer, PeerState, Optional<Endpoint>> endpoints,
        Set<PublicKey32> toRenew) {
    public static final PeerPolicy NONE = new PeerPolicy(key -> "", (wanted, present) -> Optional.empty(), Set.of());
}
