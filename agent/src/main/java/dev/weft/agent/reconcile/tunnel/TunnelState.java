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
 * @param status whether packets get through
 * @param latestHandshake empty if there has been none since the peer was added
 * @param endpoint where packets to it go
 * @param relay the peer through which its traffic goes
 * @param isNested whether it runs inside the tunnel to the relay, which therefore cannot read it
 * @param receivedBytes since the peer was added
 * @param sentBytes since the peer was added
 */
public record TunnelState(
        Status status,
        Optional<Instant> latestHandshake,
        Optional<Endpoint> endpoint,
        Optional<PublicKey32> relay,
        boolean isNested,
        long receivedBytes,
        long sentBytes) {
    /** Whether packets get through. */
    public enum Status {
        /** There is a session. */
        UP,
        /** WireGuard is trying to reach the peer but has no session. */
        DOWN,
        /** There is no direct session, and a relay carries the traffic. */
        RELAYED,
        /** There is no session, and none is needed until the first packet. */
        IDLE,
        /** Nothing was sent for a while, or WireGuard does not answer, so nothing is known. */
        UNKNOWN;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static TunnelState unknown() {
        return new TunnelState(Status.UNKNOWN, Optional.empty(), Optional.empty(), Optional.empty(), false, 0, 0);
    }

    /** Downgrades up to unknown, since a session alone says little when its member is dead. */
    public TunnelState doubted() {
        return status == Status.UP || (isNested && status == Status.RELAYED)
                ? new TunnelState(
                        Status.UNKNOWN, latestHandshake, endpoint, Optional.empty(), isNested, receivedBytes, sentBytes)
                : this;
    }

    /** The state of this tunnel if it is on demand and unused. */
    public TunnelState idle() {
        return status == Status.UP || status == Status.RELAYED
                ? this
                : new TunnelState(
                        Status.IDLE, latestHandshake, endpoint, Optional.empty(), false, receivedBytes, sentBytes);
    }

    /** The state of this tunnel if it runs inside the one to {@code carrier}. */
    public TunnelState inside(Optional<PeerState> carrier, long nowSeconds) {
        Optional<PublicKey32> by =
                carrier.filter(peer -> peer.hasSession(nowSeconds)).map(PeerState::key);
        Status nested = status != Status.UP ? status : by.isPresent() ? Status.RELAYED : Status.DOWN;
        return new TunnelState(nested, latestHandshake, endpoint, by, true, receivedBytes, sentBytes);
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
                false,
                peer.receivedBytes(),
                peer.sentBytes());
    }
}
