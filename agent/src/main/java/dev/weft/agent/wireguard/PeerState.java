package dev.weft.agent.wireguard;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A peer as reported by WireGuard.
 *
 * @param key its public key
 * @param endpoint where packets to it go
 * @param allowedIps which addresses are behind it
 * @param latestHandshakeSeconds since 1970; 0 if there has been no handshake
 * @param receivedBytes since it was added
 * @param sentBytes since it was added
 * @param keepaliveSeconds 0 when off
 */
public record PeerState(
        PublicKey32 key,
        Optional<Endpoint> endpoint,
        SortedSet<IpPrefix> allowedIps,
        long latestHandshakeSeconds,
        long receivedBytes,
        long sentBytes,
        int keepaliveSeconds) {
    /** WireGuard expires a session after this long without a new handshake (its REJECT_AFTER_TIME). */
    public static final long SESSION_SECONDS = 180;

    public static final long INITIATION_BYTES = 148;

    private static final int MAX_INITIATIONS = 3;

    public PeerState {
        allowedIps = java.util.Collections.unmodifiableSortedSet(new TreeSet<>(allowedIps));
    }

    /** Returns a copy with the given handshake time. */
    public PeerState withLatestHandshake(long seconds) {
        return seconds == latestHandshakeSeconds
                ? this
                : new PeerState(key, endpoint, allowedIps, seconds, receivedBytes, sentBytes, keepaliveSeconds);
    }

    public PeerState withAllowedIps(SortedSet<IpPrefix> prefixes) {
        return new PeerState(
                key, endpoint, prefixes, latestHandshakeSeconds, receivedBytes, sentBytes, keepaliveSeconds);
    }

    /**
     * Whether so many received bytes are nothing but handshake initiations. A peer that sends only those has lost its
     * session with us, so they do not show that the session is alive.
     */
    public static boolean isOnlyInitiations(long bytes) {
        return bytes % INITIATION_BYTES == 0 && bytes <= MAX_INITIATIONS * INITIATION_BYTES;
    }

    /** Whether all that a plan sets is equal. */
    public boolean differsOnlyInTraffic(PeerState other) {
        return key.equals(other.key)
                && allowedIps.equals(other.allowedIps)
                && keepaliveSeconds == other.keepaliveSeconds;
    }

    public boolean hasHandshake() {
        return latestHandshakeSeconds > 0;
    }

    /** Whether the peer has an unexpired session. */
    public boolean hasSession(long nowSeconds) {
        return hasHandshake() && nowSeconds - latestHandshakeSeconds <= SESSION_SECONDS;
    }
}
