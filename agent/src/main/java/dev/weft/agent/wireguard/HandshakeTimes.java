package dev.weft.agent.wireguard;

import dev.weft.controlplane.identity.PublicKey32;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Converts handshake times to a steady clock. WireGuard records them by the system clock, so shifting that by an hour
 * makes every session look an hour old, or an hour in the future. A handshake's age is therefore computed once, when it
 * is first seen, and then grows only with elapsed time.
 */
public final class HandshakeTimes {
    /** A handshake time as reported by WireGuard and on the steady clock, with the bytes received so far. */
    private record Seen(long reportedSeconds, long steadySeconds, long receivedBytes) {}

    private final Map<PublicKey32, Seen> seen = new HashMap<>();
    private long observedSeconds = Long.MIN_VALUE / 2;

    /**
     * Returns the peers with their handshake times on the steady clock.
     *
     * @param peers as reported by WireGuard
     * @param steadySeconds now, by the steady clock
     * @param aheadSeconds how far the system clock has been set ahead of the steady clock
     */
    public synchronized SortedMap<PublicKey32, PeerState> steady(
            SortedMap<PublicKey32, PeerState> peers, long steadySeconds, long aheadSeconds) {
        seen.keySet().removeIf(key -> {
            PeerState peer = peers.get(key);
            return peer == null || !peer.hasHandshake();
        });
        SortedMap<PublicKey32, PeerState> steady = new TreeMap<>(peers);
        for (PeerState peer : peers.values()) {
            if (peer.hasHandshake()) {
                Seen now = observe(seen.get(peer.key()), peer, steadySeconds, aheadSeconds);
                seen.put(peer.key(), now);
                if (now.steadySeconds != peer.latestHandshakeSeconds()) {
                    steady.put(peer.key(), peer.withLatestHandshake(now.steadySeconds));
                }
            }
        }
        observedSeconds = steadySeconds;
        return steady;
    }

    private Seen observe(@Nullable Seen before, PeerState peer, long now, long aheadSeconds) {
        long reported = peer.latestHandshakeSeconds();
        long handshake;
        if (before != null && before.reportedSeconds == reported) {
            long received = peer.receivedBytes() - before.receivedBytes;
            // Incoming data proves that the session is still valid, whatever the timestamps say.
            boolean isInUse = received > 0 && !PeerState.isOnlyInitiations(received);
            boolean isOver = now - before.steadySeconds > PeerState.SESSION_SECONDS;
            handshake = isInUse && isOver ? now - PeerState.SESSION_SECONDS / 2 : before.steadySeconds;
        } else {
            long earliest = before == null ? Long.MIN_VALUE : observedSeconds;
            handshake = Math.max(1, Math.min(now, Math.max(earliest, reported - aheadSeconds)));
        }
        return new Seen(reported, handshake, peer.receivedBytes());
    }
}
