package dev.weft.agent.reconcile.tunnel;

import dev.weft.agent.kernel.DesiredPeer;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the peers that have no session and are not expected to have one: those whose tunnel is on demand and unused,
 * and newcomers, which have no interface yet and begin the handshake when they do. WireGuard tries a handshake as soon
 * as it has a packet for a peer, so its counter shows the demand.
 */
public final class IdleTunnels {
    /** Longer than two of WireGuard's attempts, which are 5 s apart. */
    static final long WANTED_MILLIS = 12_000;

    private static final long NEVER = Long.MIN_VALUE / 2;

    private record Sent(long bytes, long movedMillis) {}

    private final Map<PublicKey32, Sent> sent = new HashMap<>();
    private Set<PublicKey32> onDemand = Set.of();
    private Set<PublicKey32> joining = Set.of();
    private Set<PublicKey32> idle = Set.of();
    private final Set<PublicKey32> woken = new TreeSet<>();

    /** Returns whether a tunnel has become standing, or a standing one's member has finished joining. */
    public boolean follow(View view, Set<NodeId> membersOnDemand) {
        Set<PublicKey32> nowOnDemand = new HashSet<>();
        Set<PublicKey32> nowJoining = new HashSet<>();
        for (Member member : view.members()) {
            if (membersOnDemand.contains(member.id())) {
                nowOnDemand.add(member.wireguardKey());
            } else if (member.status().isPresent() && isJoining(member)) {
                nowJoining.add(member.wireguardKey());
            }
        }
        boolean wakes = Stream.concat(onDemand.stream(), joining.stream())
                .anyMatch(key -> !nowOnDemand.contains(key) && !nowJoining.contains(key));
        onDemand = nowOnDemand;
        joining = nowJoining;
        return wakes;
    }

    static boolean isJoining(Member member) {
        return Service.meshAttribute(member.services(), Service.MESH_APPLIED)
                .filter(applied -> applied.startsWith(Service.APPLIED_JOINING))
                .isPresent();
    }

    /** Records the peers' counters. */
    public void observe(SortedMap<PublicKey32, PeerState> peers, long nowSeconds, long nowMillis) {
        sent.keySet().retainAll(onDemand);
        Set<PublicKey32> now = new HashSet<>();
        for (PeerState peer : peers.values()) {
            PublicKey32 key = peer.key();
            boolean isUnwanted =
                    onDemand.contains(key) ? !isWanted(peer, nowSeconds, nowMillis) : joining.contains(key);
            if (peer.hasSession(nowSeconds)) {
                continue;
            }
            if (isUnwanted) {
                now.add(key);
            } else if (idle.contains(key)) {
                woken.add(key);
            }
        }
        idle = now;
    }

    private boolean isWanted(PeerState peer, long nowSeconds, long nowMillis) {
        Sent before = sent.get(peer.key());
        // What a session has carried says nothing about the time after it.
        if (before == null || peer.hasSession(nowSeconds)) {
            sent.put(peer.key(), new Sent(peer.sentBytes(), NEVER));
            return false;
        }
        if (peer.sentBytes() != before.bytes) {
            sent.put(peer.key(), new Sent(peer.sentBytes(), nowMillis));
            return true;
        }
        return nowMillis - before.movedMillis < WANTED_MILLIS;
    }

    public Set<PublicKey32> idle() {
        return idle;
    }

    public boolean isOnDemand(PublicKey32 key) {
        return onDemand.contains(key);
    }

    /** The peers without a session that have stopped being idle since the last call. */
    public Set<PublicKey32> takeWoken() {
        Set<PublicKey32> taken = new TreeSet<>(woken);
        woken.clear();
        return taken;
    }

    /** An idle peer keeps an endpoint that has worked, and otherwise waits at its best one. */
    public static Optional<Endpoint> endpoint(DesiredPeer wanted, PeerState present) {
        boolean hasWorked = present.hasHandshake()
                && present.endpoint().filter(wanted.endpoints()::contains).isPresent();
        return hasWorked || present.endpoint().equals(wanted.endpoint()) ? Optional.empty() : wanted.endpoint();
    }
}
