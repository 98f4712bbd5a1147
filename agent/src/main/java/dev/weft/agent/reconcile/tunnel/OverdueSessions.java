package dev.weft.agent.reconcile.tunnel;

import dev.weft.agent.os.SteadyTime;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * Finds active sessions that their initiator has not renewed in time. WireGuard renews with the first packet after 120
 * s, and every tunnel to a live member carries a packet at least every 50 s. If renewal fails although packets get
 * through, the initiator's clock was set back: the responder treats its initiations as replays, and the session would
 * expire after 180 s. Shortly before that, the responder recreates the peer, which discards the later timestamp and
 * starts a session by the responder's clock.
 */
public final class OverdueSessions {
    /** Both ends notice; the one with the lower key acts first, so that their handshakes do not cross. */
    static final long LOWER_SECONDS = 172;

    static final long HIGHER_SECONDS = 175;

    /** Longer than the interval between probes inside the tunnel. */
    static final long IN_USE_MILLIS = 60_000;

    /** A session that was last used before its renewal was due simply lapses. */
    static final long IN_USE_ON_DEMAND_MILLIS = 30_000;

    private OverdueSessions() {}

    /**
     * Returns the peers with an overdue session.
     *
     * @param time the local clock; until it catches up after being set back, peers ignore this end's handshakes, so the
     *     other end acts
     */
    public static Set<PublicKey32> of(
            View view,
            PublicKey32 ownKey,
            SortedMap<PublicKey32, PeerState> peers,
            QuietWatch quiet,
            IdleTunnels idle,
            SteadyTime time) {
        Set<PublicKey32> overdue = new TreeSet<>();
        if (time.isCatchingUp()) {
            return overdue;
        }
        for (Member member : view.members()) {
            PeerState peer = member.status().isUndoubted() ? peers.get(member.wireguardKey()) : null;
            if (peer != null && peer.hasSession(time.epochSeconds())) {
                long age = time.epochSeconds() - peer.latestHandshakeSeconds();
                long limit = ownKey.compareTo(peer.key()) < 0 ? LOWER_SECONDS : HIGHER_SECONDS;
                long inUse = idle.isOnDemand(peer.key()) ? IN_USE_ON_DEMAND_MILLIS : IN_USE_MILLIS;
                if (age >= limit && quiet.silentMillis(peer.key(), time.monotonicMillis()) < inUse) {
                    overdue.add(peer.key());
                }
            }
        }
        return overdue;
    }
}
