package dev.weft.agent.reconcile.tunnel;

import dev.weft.agent.kernel.DesiredPeer;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Tracks the peers that got no direct session in the expected time: {@link #FIRST_MILLIS}, plus {@link #EACH_MILLIS}
 * per endpoint. That is short, because attempts go on while a relay carries the traffic. A peer whose session has
 * proved dead is unreached immediately.
 */
final class PathWatch {
    static final long FIRST_MILLIS = 3_000;
    static final long EACH_MILLIS = 500;
    /** Longer than any limit. */
    private static final long LONG_MILLIS = 600_000;

    /** When each peer was first seen without a session. */
    private final Map<PublicKey32, Long> without = new HashMap<>();

    private SortedSet<PublicKey32> unreached = new TreeSet<>();

    /** Updates the set of unreached peers, to which idle ones never belong. */
    void observe(
            SortedMap<PublicKey32, DesiredPeer> wanted,
            SortedMap<PublicKey32, PeerState> peers,
            Set<PublicKey32> idle,
            long nowSeconds,
            long nowMillis) {
        without.keySet().retainAll(wanted.keySet());
        SortedSet<PublicKey32> now = new TreeSet<>();
        for (DesiredPeer peer : wanted.values()) {
            PeerState present = peers.get(peer.key());
            if (idle.contains(peer.key()) || (present != null && present.hasSession(nowSeconds))) {
                without.remove(peer.key());
                continue;
            }
            long since = without.computeIfAbsent(peer.key(), key -> nowMillis);
            // A relay's port is one more endpoint, which must not extend the time that has run out.
            if (nowMillis - since >= limitMillis(peer) || unreached.contains(peer.key())) {
                now.add(peer.key());
            }
        }
        unreached = now;
    }

    /** Marks a peer with a dead tunnel as unreached, with no grace period, until it has a session again. */
    void isDead(PublicKey32 key, long nowMillis) {
        without.put(key, nowMillis - LONG_MILLIS);
    }

    static long limitMillis(DesiredPeer peer) {
        return FIRST_MILLIS + EACH_MILLIS * peer.endpoints().size();
    }

    SortedSet<PublicKey32> unreached() {
        return unreached;
    }
}
