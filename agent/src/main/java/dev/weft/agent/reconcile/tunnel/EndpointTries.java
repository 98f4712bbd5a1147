package dev.weft.agent.reconcile.tunnel;

import dev.weft.agent.kernel.ActualInterface;
import dev.weft.agent.kernel.DesiredPeer;
import dev.weft.agent.kernel.Plan;
import dev.weft.agent.kernel.Step;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.time.Backoff;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which of a peer's endpoints is being tried, and since when. A new peer gets the first. Once a peer has had no
 * handshake for longer than a session can live, its endpoints are tried round-robin. The time spent on the first
 * endpoint doubles after each round, so both sides wait where the other is most likely to appear. An endpoint that
 * WireGuard learned through roaming stays a candidate. A newly announced endpoint is tried immediately: the peer tries
 * at the same time, so both open their NATs.
 */
public final class EndpointTries {
    /** WireGuard sends a handshake initiation every 5 s, so each endpoint gets two. */
    static final long FIRST_WAIT_MILLIS = 11_000;

    static final long MAX_WAIT_MILLIS = 300_000;

    /** A re-added peer keeps its endpoint once, since its initiation may simply have been lost. */
    private static final int TRIES_EACH = 2;

    /**
     * @param number increases with each try
     * @param roamed the endpoint that WireGuard had learned by itself
     * @param sentBytes the counter's value when the try began
     * @param known the endpoints that the peer had announced by then
     */
    private record Try(int number, long sinceMillis, Optional<Endpoint> roamed, long sentBytes, List<Endpoint> known) {}

    private final Map<PublicKey32, Try> tries = new HashMap<>();

    /** The endpoint to write now for an existing peer; empty to leave it unchanged. */
    public Optional<Endpoint> next(DesiredPeer wanted, PeerState present, long nowSeconds, long nowMillis) {
        if (present.hasSession(nowSeconds)) {
            return Optional.empty();
        }
        Try last = tries.get(wanted.key());
        Optional<Endpoint> young = last == null ? Optional.empty() : announcedSince(wanted, last);
        if (young.isPresent()) {
            return young.filter(endpoint -> !present.endpoint().equals(Optional.of(endpoint)));
        }
        if (last != null && !isOver(last, wanted, present, nowMillis)) {
            return Optional.empty();
        }
        List<Endpoint> candidates = candidates(wanted, last == null ? present.endpoint() : last.roamed());
        int index = present.endpoint().map(candidates::indexOf).orElse(-1);
        boolean known = index >= 0 && index < wanted.endpoints().size();
        // A peer that roamed and then went silent is tried at its announced endpoints, starting with the first.
        return candidates.isEmpty() || (known && candidates.size() == 1)
                ? Optional.empty()
                : Optional.of(candidates.get(known || last != null ? (index + 1) % candidates.size() : 0))
                        .filter(endpoint -> !present.endpoint().equals(Optional.of(endpoint)));
    }

    /** The peers whose endpoint the plan changes. They have no session, so they are treated like new peers. */
    public static List<PublicKey32> triedElsewhere(Plan plan) {
        return plan.only(Step.ChangePeer.class)
                .filter(step -> step.endpoint().isPresent())
                .map(Step.ChangePeer::key)
                .toList();
    }

    /** The peers from which nothing has arrived yet and that have one of these endpoints, each with that endpoint. */
    public static Map<PublicKey32, Endpoint> unansweredAt(
            List<Endpoint> endpoints, Map<PublicKey32, DesiredPeer> wanted, Map<PublicKey32, PeerState> present) {
        Map<PublicKey32, Endpoint> unanswered = new HashMap<>();
        for (Endpoint endpoint : endpoints) {
            for (DesiredPeer peer : wanted.values()) {
                PeerState state = present.get(peer.key());
                if (state != null
                        && state.receivedBytes() == 0
                        && peer.endpoints().contains(endpoint)) {
                    unanswered.put(peer.key(), endpoint);
                }
            }
        }
        return unanswered;
    }

    /** The endpoint for a peer that never had a session and is added again. */
    public Optional<Endpoint> again(DesiredPeer wanted, PeerState present) {
        Try last = tries.get(wanted.key());
        List<Endpoint> candidates = candidates(wanted, last == null ? present.endpoint() : last.roamed());
        if (present.hasHandshake() || last == null || candidates.isEmpty()) {
            return present.endpoint().or(wanted::endpoint);
        }
        int first = last.roamed().map(candidates::indexOf).orElse(0);
        return Optional.of(candidates.get((first + (last.number() + 1) / TRIES_EACH) % candidates.size()));
    }

    private static Optional<Endpoint> announcedSince(DesiredPeer wanted, Try last) {
        if (wanted.endpoints().equals(last.known())) {
            return Optional.empty();
        }
        return wanted.endpoints().stream()
                .filter(endpoint ->
                        !last.known().contains(endpoint) && !last.roamed().equals(Optional.of(endpoint)))
                .findFirst();
    }

    /** Records a try for each endpoint that the plan wrote. */
    public void applied(Plan plan, SortedMap<PublicKey32, DesiredPeer> wanted, ActualInterface before, long nowMillis) {
        plan.only(Step.AddPeer.class)
                .forEach(step -> tries.put(
                        step.key(),
                        new Try(0, nowMillis, step.found(), 0, step.peer().endpoints())));
        plan.only(Step.ChangePeer.class)
                .forEach(step -> step.endpoint()
                        .ifPresent(endpoint -> moved(
                                Objects.requireNonNull(wanted.get(step.key())),
                                endpoint,
                                before.peers().get(step.key()),
                                nowMillis)));
    }

    private void moved(DesiredPeer wanted, Endpoint to, @Nullable PeerState before, long nowMillis) {
        PublicKey32 key = wanted.key();
        Try last = tries.get(key);
        Optional<Endpoint> there = before == null ? Optional.empty() : before.endpoint();
        long sentBytes = before == null ? 0 : before.sentBytes();
        // The endpoint from before the first try may be one that the peer roamed to.
        Optional<Endpoint> roamed = last == null ? there : last.roamed();
        int number = last == null ? TRIES_EACH : last.number() + TRIES_EACH;
        if (last != null && announcedSince(wanted, last).equals(Optional.of(to))) {
            // Keep this endpoint the next time the peer is re-added; see again().
            List<Endpoint> candidates = candidates(wanted, roamed);
            int first = roamed.map(candidates::indexOf).orElse(0);
            number = TRIES_EACH * Math.floorMod(candidates.indexOf(to) - first, candidates.size());
        }
        tries.put(key, new Try(number, nowMillis, roamed, sentBytes, wanted.endpoints()));
    }

    public void addedAgain(PublicKey32 key, long nowMillis) {
        tries.computeIfPresent(
                key, (same, last) -> new Try(last.number() + 1, nowMillis, last.roamed(), 0, last.known()));
    }

    /** Forgets peers that have a session, or are gone. */
    public void settle(ActualInterface actual, long nowSeconds) {
        tries.keySet().removeIf(key -> {
            PeerState peer = actual.peers().get(key);
            return peer == null || peer.hasSession(nowSeconds);
        });
    }

    /**
     * Whether the try has timed out. An idle tunnel without keepalive sends nothing, so it has not tested the endpoint.
     */
    private static boolean isOver(Try last, DesiredPeer wanted, PeerState present, long nowMillis) {
        int round = last.number() / TRIES_EACH / Math.max(1, wanted.endpoints().size());
        boolean atFirst = present.endpoint().equals(wanted.endpoint());
        long wait = Backoff.delayMillis(FIRST_WAIT_MILLIS, MAX_WAIT_MILLIS, atFirst ? round : 0);
        return nowMillis - last.sinceMillis() >= wait
                && (wanted.keepaliveSeconds() > 0 || present.sentBytes() != last.sentBytes());
    }

    private static List<Endpoint> candidates(DesiredPeer wanted, Optional<Endpoint> roamed) {
        List<Endpoint> candidates = new ArrayList<>(wanted.endpoints());
        roamed.filter(endpoint -> !candidates.contains(endpoint) && !candidates.isEmpty())
                .ifPresent(candidates::add);
        return candidates;
    }
}
