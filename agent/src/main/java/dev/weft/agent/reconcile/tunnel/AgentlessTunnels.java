package dev.weft.agent.reconcile.tunnel;

import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Tracks which tunnels to dead members still respond. {@code dead} describes a member's agent, and WireGuard runs
 * without one. A tunnel is therefore silent only if sent traffic got no reply and a new handshake failed too:
 *
 * <pre>
 * state      | until                                              | then
 * answering  | something sent has had no answer for 3 s           | renewing: its peer is recreated with its addresses
 * renewing   | a handshake, or anything else that comes           | answering, with a longer timeout
 * renewing   | 3 s without one                                    | silent: its peer has no addresses, so programs fail at once
 * silent     | a handshake, or anything else that comes           | answering
 * </pre>
 *
 * <p>The probe is a datagram to a closed port. The machine refuses it by ICMP; if a firewall drops both, its WireGuard
 * sends a keepalive within 10 s. Recreating a peer loses no traffic: packets wait for the new session.
 */
public final class AgentlessTunnels {
    public static final long ANSWER_MILLIS = 3_000;
    public static final long HANDSHAKE_MILLIS = 3_000;

    /** The timeout for peers that send only keepalives: longer than two of WireGuard's own keepalive intervals. */
    static final long LONG_ANSWER_MILLIS = 25_000;

    /** Shorter than the time after which WireGuard drops an unused session. */
    static final long IDLE_PROBE_INTERVAL_MILLIS = 40_000;

    /** The most probes per pass; the rest wait for later passes. */
    static final int MAX_PROBES = 64;

    private static final long NEVER = Long.MAX_VALUE;

    private enum State {
        ANSWERING,
        RENEWING,
        SILENT
    }

    private static final class Tunnel {
        private final PublicKey32 key;
        private State state = State.ANSWERING;
        private long receivedBytes;
        private long handshakeSeconds;
        private long answerMillis = ANSWER_MILLIS;
        /** The time of the first unanswered probe; {@link #NEVER} if none is outstanding. */
        private long askedMillis = NEVER;
        /** The time of the last probe. */
        private long questionMillis = Long.MIN_VALUE / 2;
        /** When the handshake attempt began. */
        private long renewingMillis;
        /** Whether anything has been received since the member was declared dead. */
        private boolean wasHeard;

        private Tunnel(PublicKey32 key, PeerState peer) {
            this.key = key;
            receivedBytes = peer.receivedBytes();
            handshakeSeconds = peer.latestHandshakeSeconds();
        }
    }

    private final Map<NodeId, Tunnel> tunnels = new HashMap<>();

    /** Members whose agent and tunnel are both down. */
    public SortedSet<NodeId> silent() {
        SortedSet<NodeId> silent = new TreeSet<>();
        tunnels.forEach((member, tunnel) -> {
            if (tunnel.state == State.SILENT) {
                silent.add(member);
            }
        });
        return silent;
    }

    /**
     * Peers of dead members whose tunnel state is currently unknown. This includes members that died since the last
     * poll, because a session alone proves nothing.
     */
    public Set<PublicKey32> doubted(View view) {
        return view.members().stream()
                .filter(member -> member.status() == MemberStatus.DEAD)
                .filter(member -> {
                    Tunnel tunnel = tunnels.get(member.id());
                    return tunnel == null
                            || tunnel.state == State.RENEWING
                            || (tunnel.state == State.ANSWERING && !tunnel.wasHeard);
                })
                .map(Member::wireguardKey)
                .collect(Collectors.toSet());
    }

    /**
     * Updates the tunnel states from the current peers.
     *
     * @param quiet tracks unanswered traffic of any kind, based on the byte counters
     * @return the peers that were silent and are responding again
     */
    public List<PublicKey32> observe(
            View view, SortedMap<PublicKey32, PeerState> peers, QuietWatch quiet, long nowMillis) {
        Set<NodeId> dead = new HashSet<>();
        List<PublicKey32> heardAgain = new ArrayList<>();
        for (Member member : view.members()) {
            if (member.status() != MemberStatus.DEAD) {
                continue;
            }
            dead.add(member.id());
            PeerState peer = peers.get(member.wireguardKey());
            if (peer != null) {
                Tunnel tunnel = tunnels.compute(
                        member.id(),
                        (id, known) ->
                                known == null || !known.key.equals(peer.key()) ? new Tunnel(peer.key(), peer) : known);
                if (observe(tunnel, peer, quiet.unansweredMillis(peer.key(), nowMillis), nowMillis)) {
                    heardAgain.add(peer.key());
                }
            }
        }
        tunnels.keySet().retainAll(dead);
        return heardAgain;
    }

    /** Returns whether the tunnel was silent and is responding again. */
    private static boolean observe(Tunnel tunnel, PeerState peer, long unansweredMillis, long nowMillis) {
        boolean wasSilent = tunnel.state == State.SILENT;
        if (isHeard(tunnel, peer)) {
            // If it is alive but did not answer, a firewall drops the probes and only its keepalives arrive.
            tunnel.answerMillis = tunnel.state == State.RENEWING ? LONG_ANSWER_MILLIS : tunnel.answerMillis;
            tunnel.state = State.ANSWERING;
            tunnel.askedMillis = NEVER;
            tunnel.wasHeard = true;
        } else if (tunnel.state == State.ANSWERING) {
            long asked = Math.min(tunnel.askedMillis, nowMillis - unansweredMillis);
            if (nowMillis - asked >= tunnel.answerMillis) {
                tunnel.state = State.RENEWING;
                tunnel.renewingMillis = nowMillis;
            }
        } else if (tunnel.state == State.RENEWING) {
            if (peer.hasHandshake()) {
                // The peer has not been recreated yet.
                tunnel.renewingMillis = nowMillis;
            } else if (nowMillis - tunnel.renewingMillis >= HANDSHAKE_MILLIS) {
                tunnel.state = State.SILENT;
            }
        }
        tunnel.receivedBytes = peer.receivedBytes();
        tunnel.handshakeSeconds = peer.latestHandshakeSeconds();
        return wasSilent && tunnel.state != State.SILENT;
    }

    private static boolean isHeard(Tunnel tunnel, PeerState peer) {
        boolean wasMadeAnew = peer.receivedBytes() < tunnel.receivedBytes;
        long received = peer.receivedBytes() - (wasMadeAnew ? 0 : tunnel.receivedBytes);
        return (received > 0 && !PeerState.isOnlyInitiations(received))
                || (peer.hasHandshake() && peer.latestHandshakeSeconds() != tunnel.handshakeSeconds);
    }

    /** Peers to recreate now, so that they start a handshake. */
    public Set<PublicKey32> toRenew(SortedMap<PublicKey32, PeerState> peers) {
        Set<PublicKey32> keys = new TreeSet<>();
        for (Tunnel tunnel : tunnels.values()) {
            PeerState peer = peers.get(tunnel.key);
            if (tunnel.state == State.RENEWING && peer != null && peer.hasHandshake()) {
                keys.add(tunnel.key);
            }
        }
        return keys;
    }

    /**
     * The addresses to probe now: peers with an unanswered probe, and occasionally the others. The least recently
     * probed come first.
     *
     * @param idle peers that nobody needs, and which a probe would only wake
     */
    public List<InetAddress> questions(
            View view, Function<Member, InetAddress> addressOf, Set<PublicKey32> idle, long nowMillis) {
        List<InetAddress> addresses = new ArrayList<>();
        tunnels.entrySet().stream()
                .filter(entry -> entry.getValue().state == State.ANSWERING && !idle.contains(entry.getValue().key))
                .filter(entry -> entry.getValue().askedMillis != NEVER
                        || nowMillis - entry.getValue().questionMillis >= IDLE_PROBE_INTERVAL_MILLIS)
                .sorted(Comparator.comparingLong((Map.Entry<NodeId, Tunnel> entry) -> entry.getValue().questionMillis)
                        .thenComparing(Map.Entry::getKey))
                .limit(MAX_PROBES)
                .forEach(entry -> view.member(entry.getKey()).ifPresent(member -> {
                    Tunnel tunnel = entry.getValue();
                    tunnel.questionMillis = nowMillis;
                    tunnel.askedMillis = Math.min(tunnel.askedMillis, nowMillis);
                    addresses.add(addressOf.apply(member));
                }));
        return addresses;
    }
}
