package dev.weft.controlplane.nodeplane.reach;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.collection.LruMap;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.time.Backoff;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Elects the endpoint that most peers report for one port of this node. A peer that sees the announced endpoint stops
 * reporting, so its last report counts until it sends another, or misses a {@link SightingCheck}. Behind a NAT with a
 * separate mapping per peer all reports differ, and the first one stays.
 */
final class PortSightings {
    /** How many of the most recent reporters are kept. */
    static final int MAX_REPORTERS = 16;

    /** The initial and the maximum delay between two changes. */
    static final long FIRST_HOLD_MILLIS = 5_000;

    static final long MAX_HOLD_MILLIS = 600_000;

    private final Map<NodeId, Endpoint> votes = new LruMap<>(MAX_REPORTERS);
    private final Backoff holds = new Backoff(FIRST_HOLD_MILLIS, MAX_HOLD_MILLIS);
    private @Nullable Endpoint elected;
    private long changedAt = Long.MIN_VALUE / 2;
    private long holdMillis = FIRST_HOLD_MILLIS;

    /** Returns the reporter's vote before this one. */
    Optional<Endpoint> vote(NodeId reporter, Endpoint endpoint) {
        return Optional.ofNullable(votes.put(reporter, endpoint));
    }

    Set<NodeId> voters() {
        return votes.keySet();
    }

    void discard(BiPredicate<NodeId, Endpoint> isStale) {
        votes.entrySet().removeIf(vote -> isStale.test(vote.getKey(), vote.getValue()));
    }

    boolean isDisputed() {
        return votes.values().stream().distinct().count() > 1;
    }

    /** Discards all votes; the elected endpoint stays until a peer reports another. */
    void forgetVotes() {
        votes.clear();
        changedAt = Long.MIN_VALUE / 2;
        holdMillis = FIRST_HOLD_MILLIS;
    }

    List<Endpoint> votes() {
        return votes.values().stream().sorted().toList();
    }

    boolean hasVotes() {
        return !votes.isEmpty();
    }

    Optional<Endpoint> elected() {
        return Optional.ofNullable(elected);
    }

    /** The endpoint that the votes of the members still present would elect now. */
    Optional<Endpoint> leading(Predicate<NodeId> isPresent) {
        votes.keySet().removeIf(reporter -> !isPresent.test(reporter));
        Map<Endpoint, Integer> counts = new TreeMap<>();
        votes.values().forEach(endpoint -> counts.merge(endpoint, 1, Integer::sum));
        // Those who see a private address share a LAN or another VPN with this node, and the others have no use for it.
        if (!counts.keySet().stream().allMatch(Contact::isPrivate)) {
            counts.keySet().removeIf(Contact::isPrivate);
        }
        return counts.entrySet().stream()
                .max(Comparator.<Map.Entry<Endpoint, Integer>>comparingInt(Map.Entry::getValue)
                        .thenComparing(entry -> entry.getKey().equals(elected))
                        .thenComparing(Map.Entry::getKey))
                .map(Map.Entry::getKey)
                .or(this::elected);
    }

    /** The earliest time for the next change; each change lengthens the delay. */
    long changeableAt() {
        return changedAt + holdMillis;
    }

    /** Elects the endpoint, and returns whether that is a change. */
    boolean elect(Optional<Endpoint> endpoint, long now) {
        if (endpoint.equals(elected())) {
            return false;
        }
        // A peer that has followed to the new address says nothing. One that still sees the old one will say so.
        elected()
                .map(Endpoint::address)
                .filter(old -> !endpoint.map(Endpoint::address).equals(Optional.of(old)))
                .ifPresent(old -> discard((reporter, seen) -> seen.address().equals(old)));
        elected = endpoint.orElse(null);
        if (now - changedAt > 2 * MAX_HOLD_MILLIS) {
            holds.reset();
        }
        holdMillis = holds.next();
        changedAt = now;
        return true;
    }
}
