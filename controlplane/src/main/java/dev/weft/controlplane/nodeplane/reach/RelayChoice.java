package dev.weft.controlplane.nodeplane.reach;

import static dev.weft.controlplane.identity.Hashes.mix;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.nodeplane.delivery.LedgerMembership;
import dev.weft.controlplane.nodeplane.delivery.Transmitter;
import dev.weft.controlplane.nodeplane.delivery.TunnelPaths;
import dev.weft.controlplane.nodeplane.wire.Message.RelayAnswer;
import dev.weft.controlplane.nodeplane.wire.Message.RelayRequest;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds a relay for each member that this node cannot reach directly. Relays are asked in order of preference, and tell
 * both ends whether they will carry their traffic. The two need not pick the same, since WireGuard answers by the path
 * that a packet came. So each end prefers the relays that are near to it, and leaves one through which its probes get
 * no answer.
 *
 * <p>A relay's kernel keeps forwarding without its agent. So a chosen relay that is dead stays chosen while there is a
 * session with it, unless a live one makes an offer; and a dead member stays relayed while the relay has a session with
 * it.
 */
public final class RelayChoice {
    /** After this time without an answer the next relay is asked. */
    static final long ANSWER_MILLIS = 1_000;

    /** How often the request to the relay in use is renewed. */
    public static final long RENEW_MILLIS = 5_000;

    /** How long a relay's offer is valid after its last response. */
    public static final long LEASE_MILLIS = 20_000;

    /** Retry interval for finding a relay to a member whose agent is down, if the first round found none. */
    static final long DEAD_PEER_RETRY_MILLIS = 30_000;

    /** Maximum members for which a relay is sought. */
    static final int MAX_UNREACHED = 128;

    /** Maximum relay offers per member. */
    static final int MAX_OFFERS = 8;

    /** A relay is left after this many probes in a row got no answer. A needless change costs nothing. */
    static final int FAILING_PROBES = 3;

    /** A relay that failed is not tried again sooner. If all fail, the cause is probably at the other end. */
    public static final long FAILED_MILLIS = 20_000;

    /** Round trips that differ by less than this are mostly noise. */
    static final long ROUND_TRIP_STEP_MILLIS = 25;

    private final NodeId self;
    private final Ledger ledger;
    private final LedgerMembership members;
    private final TunnelPaths tunnels;
    private final Transmitter transmitter;
    private final Map<NodeId, Search> searches = new HashMap<>();
    private SortedMap<NodeId, NodeId> chosen = new TreeMap<>();
    private long wakeAt = Long.MAX_VALUE;

    /** The search for a relay to one member. */
    private static final class Search {
        private final Map<NodeId, Long> offers = new HashMap<>();
        /** When each relay was left because nothing got through. */
        private final Map<NodeId, Long> failed = new HashMap<>();
        /** Each relay's first known round trip, in steps; later ones would make the choice wander. */
        private final Map<NodeId, Long> distances = new HashMap<>();

        private int asked;
        private long nextAskAt = Long.MIN_VALUE;
    }

    public RelayChoice(
            NodeId self, Ledger ledger, LedgerMembership members, TunnelPaths tunnels, Transmitter transmitter) {
        this.self = self;
        this.ledger = ledger;
        this.members = members;
        this.tunnels = tunnels;
        this.transmitter = transmitter;
    }

    /** Maps each relayed member to its relay. */
    SortedMap<NodeId, NodeId> chosen() {
        return chosen;
    }

    /** Called when the paths to peers or the set of relays have changed. */
    boolean changed(long now) {
        SortedSet<NodeId> unreached = tunnels.path().unreached();
        searches.keySet().removeIf(peer -> !unreached.contains(peer) || !isMember(peer));
        unreached.stream()
                .filter(this::isMember)
                .limit(MAX_UNREACHED)
                .forEach(peer -> searches.computeIfAbsent(peer, key -> new Search()));
        // A search that had nobody to ask may have a relay now.
        searches.values().stream().filter(search -> search.asked == 0).forEach(search -> search.nextAskAt = now);
        wakeAt = searches.isEmpty() ? Long.MAX_VALUE : Math.min(wakeAt, now);
        return choose(now);
    }

    /** Whether this node is looking for a relay to the member. */
    boolean isSearched(NodeId peer) {
        return searches.containsKey(peer);
    }

    /** A relay says whether it carries the traffic with that member. */
    boolean answered(NodeId relay, RelayAnswer answer, long now) {
        Search search = searches.get(answer.other());
        if (search == null) {
            return false;
        }
        if (!answer.granted()) {
            search.offers.remove(relay);
            search.nextAskAt = Math.min(search.nextAskAt, now + ANSWER_MILLIS / 4);
        } else if (isRelay(relay) && (search.offers.containsKey(relay) || search.offers.size() < MAX_OFFERS)) {
            search.offers.put(relay, now);
        }
        wakeAt = Math.min(wakeAt, now + ANSWER_MILLIS / 4);
        return choose(now);
    }

    long nextWakeMillis() {
        return wakeAt;
    }

    void stop() {
        searches.clear();
        wakeAt = Long.MAX_VALUE;
    }

    /** Sends the requests that are due, and returns whether the choice has changed. */
    boolean wake(TunnelProbes probes, long now) {
        if (now < wakeAt) {
            return false;
        }
        searches.forEach((peer, search) -> judge(peer, search, probes, now));
        boolean changed = choose(now);
        wakeAt = Long.MAX_VALUE;
        searches.forEach((peer, search) -> {
            if (members.isPresent(peer)) {
                // It may just have come back.
                search.nextAskAt = Math.min(search.nextAskAt, now + RENEW_MILLIS);
            }
            if (now >= search.nextAskAt) {
                ask(peer, search, now);
            }
            boolean isAway = members.isDead(peer) && search.offers.isEmpty();
            wakeAt = Math.min(wakeAt, isAway ? search.nextAskAt : now + ANSWER_MILLIS / 2);
        });
        return changed;
    }

    /** Notes how far the relays are, and whether the one in use has failed while another may do better. */
    private void judge(NodeId peer, Search search, TunnelProbes probes, long now) {
        List<NodeId> relays = candidates(peer, search);
        search.failed.keySet().retainAll(relays);
        search.distances.keySet().retainAll(relays);
        for (NodeId relay : relays) {
            probes.roundTripMillis(relay)
                    .ifPresent(millis -> search.distances.putIfAbsent(relay, millis / ROUND_TRIP_STEP_MILLIS));
        }
        NodeId relay = chosen.get(peer);
        if (relay == null || !relays.contains(relay)) {
            return;
        }
        if (probes.isAnswered(peer)) {
            search.failed.remove(relay);
        } else if (probes.unanswered(peer) >= FAILING_PROBES
                && !search.failed.containsKey(relay)
                && relays.stream()
                        .filter(other -> !other.equals(relay))
                        .map(search.failed::get)
                        .anyMatch(at -> at == null || now - at >= FAILED_MILLIS)) {
            search.failed.put(relay, now);
            search.asked = 0;
            search.nextAskAt = now;
        }
    }

    private void ask(NodeId peer, Search search, long now) {
        NodeId relay = chosen.get(peer);
        if (relay == null || members.isDead(relay) || search.failed.containsKey(relay)) {
            List<NodeId> candidates =
                    candidates(peer, search).stream().filter(members::isPresent).toList();
            boolean isUrgent = members.isPresent(peer) || search.asked < candidates.size();
            search.nextAskAt = now + (isUrgent ? ANSWER_MILLIS : tunnels.periodMillis(peer, DEAD_PEER_RETRY_MILLIS));
            if (candidates.isEmpty()) {
                return;
            }
            relay = candidates.get(search.asked++ % candidates.size());
        } else {
            search.nextAskAt = now + RENEW_MILLIS;
        }
        transmitter.send(relay, new RelayRequest(peer), now);
    }

    private boolean choose(long now) {
        SortedMap<NodeId, NodeId> next = new TreeMap<>();
        searches.forEach((peer, search) -> {
            // A dead relay cannot renew its offer, so give it time to do so when it returns.
            search.offers.replaceAll((relay, at) -> members.isDead(relay) ? now : at);
            search.offers.values().removeIf(at -> now - at > LEASE_MILLIS);
            List<NodeId> candidates = candidates(peer, search);
            candidates.stream().filter(search.offers::containsKey).findFirst().ifPresent(best -> next.put(peer, best));
            if (next.containsKey(peer) && members.isDead(next.get(peer))) {
                search.nextAskAt = Math.min(search.nextAskAt, now + ANSWER_MILLIS);
            }
            if (chosen.containsKey(peer) && !next.containsKey(peer)) {
                search.nextAskAt = now;
                wakeAt = Math.min(wakeAt, now);
            }
        });
        boolean changed = !next.equals(chosen);
        chosen = next;
        return changed;
    }

    /** The relays with which this node has a session, best first. */
    private List<NodeId> candidates(NodeId peer, Search search) {
        return tunnels.path().sessions().keySet().stream()
                .filter(relay -> !relay.equals(peer) && isRelay(relay))
                .sorted(Comparator.comparing((NodeId relay) -> search.failed.getOrDefault(relay, Long.MIN_VALUE))
                        .thenComparing(members::isDead)
                        .thenComparing(relay -> search.distances.getOrDefault(relay, Long.MAX_VALUE))
                        .thenComparingLong(relay -> score(self, peer, relay))
                        .thenComparing(relay -> relay))
                .toList();
    }

    /** Whether it announces that it carries others' traffic, and has not left. */
    private boolean isRelay(NodeId node) {
        return isMember(node) && relayService(node).isPresent();
    }

    /** Whether the node's machine may be up, regardless of its agent. */
    private boolean isMember(NodeId node) {
        return members.isPresent(node) || members.isDead(node);
    }

    private Optional<Service> relayService(NodeId node) {
        return ledger.record(node).flatMap(NodeRecord::announced).stream()
                .flatMap(announced -> announced.services().stream())
                .filter(service -> service.name().equals(Service.RELAY))
                .findFirst();
    }

    /** A tunnel is relayed by IPv6 if one of the three has no IPv4 address, and few machines forward that. */
    private boolean carries(NodeId one, NodeId other) {
        return relayService(self)
                .filter(service ->
                        Service.IPV4_AND_IPV6.equals(service.attributes().get(Service.RELAY_PASSES))
                                || Stream.of(self, one, other)
                                        .allMatch(node -> ledger.view()
                                                .member(node)
                                                .map(Member::meshIp4)
                                                .isPresent()))
                .isPresent();
    }

    /** As a relay: tells both ends whether there is a session with each. */
    void requested(NodeId sender, RelayRequest request, long now) {
        NodeId other = request.other();
        Map<NodeId, ?> sessions = tunnels.path().sessions();
        boolean granted = carries(sender, other)
                && !other.equals(sender)
                && isMember(other)
                && sessions.containsKey(sender)
                && sessions.containsKey(other);
        transmitter.send(sender, new RelayAnswer(other, granted), now);
        if (granted) {
            transmitter.send(other, new RelayAnswer(sender, true), now);
        }
    }

    /** The same on both ends; ids are hashes already, and are only mixed. The lowest is the best. */
    static long score(NodeId one, NodeId two, NodeId relay) {
        return mix(relay.high() ^ mix(one.high() + two.high()) ^ mix(one.low() ^ two.low()));
    }
}
