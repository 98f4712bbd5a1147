package dev.weft.agent.reconcile.tunnel;

import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Uses WireGuard's counters to find peers that have a session but have not replied to outgoing traffic. That proves
 * nothing by itself, since not every packet needs a reply, but it justifies a probe.
 */
public final class QuietWatch {
    /** A peer that has not replied for this long is probed. */
    static final long QUIET_MILLIS = 3_000;

    /** A tunnel counts as dead only after this much silence; roughly the time its probes take. */
    static final long DEAD_MILLIS = 4_000;

    /**
     * WireGuard answers any data with a keepalive after 10 s, and without one tries handshakes after 15 and 20 s. So a
     * tunnel that has been silent for this long is dead, whatever a firewall does to the probes inside it.
     */
    static final long OVERDUE_MILLIS = 21_000;

    /** The size of a keepalive, which needs no reply. */
    static final long KEEPALIVE_BYTES = 32;

    /** WireGuard sends its own keepalive this long after receiving a packet. */
    private static final long PASSIVE_KEEPALIVE_MILLIS = 10_000;

    /**
     * The last observation of one peer.
     *
     * @param heardMillis when it was last heard from, or when watching began
     * @param askedMillis when the unanswered traffic began; {@link #NEVER} if there is none
     * @param noticedMillis when that traffic was first seen, which is much later if the agent stood still
     */
    private record Seen(long receivedBytes, long sentBytes, long heardMillis, long askedMillis, long noticedMillis) {}

    private static final long NEVER = Long.MAX_VALUE;

    private final Map<PublicKey32, Seen> seen = new HashMap<>();

    private long observedMillis;

    /** Records the peers' current counters. */
    public void observe(SortedMap<PublicKey32, PeerState> peers, long nowMillis) {
        seen.keySet().retainAll(peers.keySet());
        peers.forEach((key, peer) -> seen.merge(
                key,
                new Seen(peer.receivedBytes(), peer.sentBytes(), nowMillis, NEVER, NEVER),
                (before, first) -> next(before, peer, nowMillis)));
        observedMillis = nowMillis;
    }

    /** Records that all counters are as they were. */
    public void unchanged(long nowMillis) {
        observedMillis = nowMillis;
    }

    private Seen next(Seen before, PeerState peer, long nowMillis) {
        long received = peer.receivedBytes() - before.receivedBytes;
        long sent = peer.sentBytes() - before.sentBytes;
        boolean wasAddedAgain = received < 0 || sent < 0;
        if (wasAddedAgain || (received > 0 && !PeerState.isOnlyInitiations(received))) {
            return new Seen(peer.receivedBytes(), peer.sentBytes(), nowMillis, NEVER, NEVER);
        }
        boolean asks = sent > keepaliveBytes(peer, nowMillis - observedMillis);
        long asked = asks ? Math.min(before.askedMillis, observedMillis) : before.askedMillis;
        long noticed = asks ? Math.min(before.noticedMillis, nowMillis) : before.noticedMillis;
        return new Seen(peer.receivedBytes(), peer.sentBytes(), before.heardMillis, asked, noticed);
    }

    /** The most bytes that keepalives can account for, both WireGuard's own and the configured ones. */
    private static long keepaliveBytes(PeerState peer, long millis) {
        long own = 1 + millis / PASSIVE_KEEPALIVE_MILLIS;
        long set = peer.keepaliveSeconds() == 0 ? 0 : 1 + millis / (1_000L * peer.keepaliveSeconds());
        return KEEPALIVE_BYTES * (own + set);
    }

    /** How long traffic to the peer has gone unanswered; 0 if none is outstanding. */
    public long unansweredMillis(PublicKey32 key, long nowMillis) {
        Seen peer = seen.get(key);
        return peer == null || peer.askedMillis == NEVER ? 0 : nowMillis - peer.askedMillis;
    }

    /** Peers that have a session and whose reply is overdue. */
    public SortedSet<PublicKey32> quiet(SortedMap<PublicKey32, PeerState> peers, long nowSeconds, long nowMillis) {
        SortedSet<PublicKey32> quiet = new TreeSet<>();
        seen.forEach((key, peer) -> {
            PeerState present = peers.get(key);
            boolean owes = peer.askedMillis != NEVER && nowMillis - peer.askedMillis >= QUIET_MILLIS;
            if (owes && present != null && present.hasSession(nowSeconds)) {
                quiet.add(key);
            }
        });
        return quiet;
    }

    /**
     * Peers whose session is dead although the member is alive: the member has stopped answering probes inside the
     * tunnel, and WireGuard has received nothing else from it. A tunnel that broke before its first probe was answered
     * is found later, when WireGuard's own reply is overdue.
     */
    public SortedSet<PublicKey32> dead(
            Snapshot snapshot, SortedMap<PublicKey32, PeerState> peers, long nowSeconds, long nowMillis) {
        SortedSet<PublicKey32> dead = new TreeSet<>();
        for (Member member : snapshot.view().members()) {
            PeerState peer = peers.get(member.wireguardKey());
            if (peer == null || !member.status().isUndoubted() || !peer.hasSession(nowSeconds)) {
                continue;
            }
            boolean isSilent = snapshot.reach().silent().contains(member.id()) && isMute(peer.key(), nowMillis);
            if (isSilent || isOverdue(peer.key(), nowMillis)) {
                dead.add(peer.key());
            }
        }
        return dead;
    }

    private boolean isOverdue(PublicKey32 key, long nowMillis) {
        Seen peer = seen.get(key);
        return peer != null && peer.noticedMillis != NEVER && nowMillis - peer.noticedMillis >= OVERDUE_MILLIS;
    }

    private boolean isMute(PublicKey32 key, long nowMillis) {
        return seen.containsKey(key) && silentMillis(key, nowMillis) >= DEAD_MILLIS;
    }

    /** The time since the peer was last heard from. */
    long silentMillis(PublicKey32 key, long nowMillis) {
        Seen peer = seen.get(key);
        return peer == null ? Long.MAX_VALUE : nowMillis - peer.heardMillis;
    }
}
