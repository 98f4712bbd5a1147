package dev.weft.agent.path;

import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.identity.PublicKey32;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The state of the tunnel to a peer, according to WireGuard.
 *
 * @param status whether packets get through
 * @param latestHandshake empty if there has been none since the peer was added
 * @param endpoint where packets to it go
 * @param relay the peer through which its traffic goes
 * @param isNested whether it runs inside the tunnel to the relay, which therefore cannot read it
 * @param isNewSearch whether it has lacked a session for so short a time that lost handshakes explain it
 * @param receivedBytes since the peer was added
 * @param sentBytes since the peer was added
 * @param account see {@link PathAccount}
 */
public record TunnelState(
        Status status,
        Optional<Instant> latestHandshake,
        Optional<Endpoint> endpoint,
        Optional<PublicKey32> relay,
        boolean isNested,
        boolean isNewSearch,
        long receivedBytes,
        long sentBytes,
        List<String> account) {
    /** Whether packets get through. */
    public enum Status {
        /** There is a session. */
        UP,
        /** A dead member's WireGuard answers, but no packet comes out of the tunnel. */
        UNCONFIRMED,
        /** WireGuard is trying to reach the peer but has no session. */
        DOWN,
        /** There is no direct session, and a relay carries the traffic. */
        RELAYED,
        /** There is no session, and none is needed until the first packet. */
        IDLE,
        /** Nothing was sent for a while, or WireGuard does not answer, so nothing is known. */
        UNKNOWN
    }

    public static TunnelState unknown() {
        return new TunnelState(
                Status.UNKNOWN, Optional.empty(), Optional.empty(), Optional.empty(), false, false, 0, 0, List.of());
    }

    /** @param path empty for a peer that the core has not seen yet */
    static TunnelState of(
            PeerState peer, Optional<PeerPath> path, Punching punching, Situation now, long aheadSeconds) {
        boolean isTried = peer.sentBytes() > 0 && (peer.keepaliveSeconds() > 0 || !peer.hasHandshake());
        Status bySession = peer.hasSession(now.seconds()) ? Status.UP : isTried ? Status.DOWN : Status.UNKNOWN;
        boolean isDead = path.flatMap(
                        known -> now.view().member(known.peer().member().id()))
                .filter(member -> member.status() == MemberStatus.DEAD)
                .isPresent();
        Status status = path.map(known -> known.shown(bySession, isDead)).orElse(bySession);
        Optional<Endpoint> endpoint = path.map(known -> known.endpoint(peer)).orElse(peer.endpoint());
        Optional<Endpoint> port = endpoint.filter(now::isNested);
        Optional<PublicKey32> relay = port.flatMap(now::relayAt)
                .filter(by -> by.hasSession(now.seconds()))
                .map(PeerState::key);
        if (port.isPresent() && status == Status.UP) {
            status = relay.isPresent() ? Status.RELAYED : Status.DOWN;
        }
        return new TunnelState(
                status,
                peer.hasHandshake()
                        ? Optional.of(Instant.ofEpochSecond(peer.latestHandshakeSeconds() + aheadSeconds))
                        : Optional.empty(),
                endpoint,
                status == Status.UNKNOWN || status == Status.IDLE ? Optional.empty() : relay,
                port.isPresent(),
                path.filter(PeerPath::isNewSearch).isPresent(),
                peer.receivedBytes(),
                peer.sentBytes(),
                status == Status.UP && endpoint.filter(now::isDetour).isEmpty()
                        ? List.of()
                        : path.map(known -> PathAccount.of(known, punching)).orElse(List.of()));
    }
}
