package dev.weft.agent.reconcile.tunnel;

import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Metered;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The standing tunnels of a metered member are probed too rarely for that to renew their sessions. Instead, each gets
 * one probe when its session is old enough to be renewed by it.
 */
final class MeteredSessions {
    /** WireGuard renews from 120 s on, and a calm agent must look once more before {@link OverdueSessions} acts. */
    private static final long RENEW_SECONDS = 135;

    private MeteredSessions() {}

    /** Returns the peers whose tunnel needs that probe now. */
    static Set<PublicKey32> due(
            View view, PublicKey32 ownKey, Map<PublicKey32, PeerState> peers, IdleTunnels idle, long nowSeconds) {
        Set<PublicKey32> metered = view.members().stream()
                .filter(member -> Metered.isAnnounced(member.services()))
                .map(Member::wireguardKey)
                .collect(Collectors.toSet());
        return peers.values().stream()
                .filter(peer -> metered.contains(ownKey) || metered.contains(peer.key()))
                .filter(peer -> peer.hasSession(nowSeconds) && !idle.isOnDemand(peer.key()))
                .filter(peer -> nowSeconds - peer.latestHandshakeSeconds() >= RENEW_SECONDS)
                .map(PeerState::key)
                .collect(Collectors.toSet());
    }
}
