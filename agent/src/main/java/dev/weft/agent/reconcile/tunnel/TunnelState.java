package dev.weft.agent.reconcile.tunnel;

import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.PublicKey32;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/**
 * The state of the tunnel to a peer, according to WireGuard.
 *
 * @param status up, down, relayed or unknown
 * @param latestHandshake empty if there has been none since the peer was added
 * @param endpoint where packets to it go
 * @param relay the peer through which its traffic goes
 * @param receivedBytes since the peer was added
 * @param sentBytes since the peer was added
 */
public record TunnelState(
        Status status,
        Optional<Instant> latestHandshake,
        Optional<Endpoint> endpoint,
        Optional<PublicKey32> relay,
        long receivedBytes,
        long sentBytes) {
    /** Whether packets get through. */
    public enum Status {
        /** There is a session. */
        UP,
        /** WireGuard is trying to reach the peer but has no session. */
        DOWN,
        /** There is no direct session, but there is one with the peer's relay. */
        RELAYED,
        /** Nothing was sent for a while, or WireGuard does not answer, so nothing is known. */
        UNKNOWN;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static TunnelState unknown() {
        return new TunnelState(Status.UNKNOWN, Optional.empty(), Optional.empty(), Optional.empty(), 0, 0);
    }

    /** Downgrades up to unknown, since a session alone says little when its member is dead. */
    public TunnelState doubted() {
        return status == Status.UP
                ? new TunnelState(Status.UNKNOWN, latestHandshake, endpoint, relay, receivedBytes, sentBytes)
                : this;
    }

    /**
     * Derives the state from the last handshake: with keepalives, a working session is renewed every two minutes.
     *
     * @param relay the peer that carries its traffic
     * @param nowSeconds by the steady clock, as the handshakes are
     * @param aheadSeconds how far the system clock, which users see, is ahead of the steady clock
     */
    public static TunnelState of(PeerState peer, Optional<PeerState> relay, long nowSeconds, long aheadSeconds) {
        boolean fresh = peer.hasSession(nowSeconds);
        boolean relayed = relay.filter(by -> by.hasSession(nowSeconds)).isPresent();
        boolean tried = peer.sentBytes() > 0 && (peer.keepaliveSeconds() > 0 || !peer.hasHandshake());
        return new TunnelState(
                fresh ? Status.UP : relayed ? Status.RELAYED : tried ? Status.DOWN : Status.UNKNOWN,
                peer.hasHandshake()
                        ? Optional.of(Instant.ofEpochSecond(peer.latestHandshakeSeconds() + aheadSeconds))
                        : Optional.empty(),
                peer.endpoint(),
                relay.map(PeerState::key).filter(key -> relayed && !fresh),
                peer.receivedBytes(),
                peer.sentBytes());
    }
}
