package dev.weft.agent.path;

import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.Endpoint;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides when one tunnel that has a session should take another path: to the peer's address in a shared LAN, by the
 * interface that the routes now prefer, or away from a LAN that this machine has left. All LANs rank the same, so the
 * two ends never pull in different directions. A router also tries the addresses whose owner it has to know.
 */
public final class BetterPath {
    /**
     * The pauses between trials. Each trial in vain stalls the tunnel, so there are no more until something changes.
     */
    private static final List<Long> RETRY_MILLIS = List.of(3_000L, 30_000L, 300_000L);

    /** The end whose network has changed goes first. The other follows in case that one does not try. */
    private static final long SECOND_END_MILLIS = 2_500;

    /** A tunnel that has stayed in a LAN for this long gets all its trials again. */
    private static final long SETTLED_MILLIS = 600_000;

    private static final long ESCAPE_EVERY_MILLIS = 3_000;
    private static final int MAX_ESCAPES = 4;
    private static final long NEVER = Long.MAX_VALUE;

    /**
     * A change of path.
     *
     * @param from equals {@code to} if only the interface changes
     * @param source this machine's address on the new path
     * @param isTrial whether the old path still works, so that the tunnel returns to it unless the peer answers
     */
    public record Move(Endpoint from, Endpoint to, InetAddress source, boolean isTrial) {}

    private @Nullable Uplinks uplinks;
    private List<Endpoint> announced = List.of();
    private @Nullable Endpoint endpoint;
    private Optional<InetAddress> source = Optional.empty();

    /** The announced endpoints that are in a network of this machine. */
    private List<Endpoint> near = List.of();

    private boolean mayShareLan;
    private long inLanSinceMillis = NEVER;
    private @Nullable Endpoint lastOutsideLan;
    private boolean isOnOldUplink;
    private int trials;
    private long nextMillis;

    /** The endpoints left to try after the tunnel's LAN was lost. */
    private final List<Endpoint> escapes = new ArrayList<>();

    private long receivedBytes;

    /** The trials of each endpoint that has yet to be shown to be the peer's. */
    private final Map<Endpoint, Proof> proofs = new LinkedHashMap<>();

    private record Proof(int trials, long dueMillis) {}

    /** Takes the announced endpoints of which only a trial can tell whether the peer is there. */
    public void doubt(List<Endpoint> unproven) {
        proofs.keySet().retainAll(unproven);
        unproven.forEach(each -> proofs.putIfAbsent(each, new Proof(0, Long.MIN_VALUE)));
    }

    /**
     * Takes the tunnel's state.
     *
     * @param peer has an endpoint
     * @param endpoints those that the peer announces
     * @param own those that this machine announces
     */
    public void observe(PeerState peer, List<Endpoint> endpoints, List<Endpoint> own, Uplinks now, long nowMillis) {
        Endpoint present = peer.endpoint().orElseThrow();
        if (peer.receivedBytes() != receivedBytes) {
            receivedBytes = peer.receivedBytes();
            escapes.clear();
        }
        if (now == uplinks && present.equals(endpoint) && endpoints.equals(announced)) {
            return;
        }
        observeLan(present, endpoints, now, nowMillis);
        observeSource(present, now, nowMillis);
        observeNear(endpoints, now, nowMillis);
        observeFamily(present, endpoints, now, nowMillis);
        // Many homes use the same range, so it takes a further sign: a choice of ways, or a shared outer address.
        mayShareLan |= !near.isEmpty()
                && (now.hasSeveralDefaultRoutes()
                        || (source.isPresent()
                                && !source.flatMap(now::ownerOf)
                                        .equals(now.lanOf(near.get(0).address())))
                        || own.stream().map(Endpoint::address).anyMatch(present.address()::equals));
        uplinks = now;
        endpoint = present;
        announced = endpoints;
    }

    private void observeLan(Endpoint present, List<Endpoint> endpoints, Uplinks now, long nowMillis) {
        if (now.lanOf(present.address()).isPresent()) {
            inLanSinceMillis = Math.min(inLanSinceMillis, nowMillis);
            escapes.clear();
            return;
        }
        if (uplinks != null && uplinks.lanOf(present.address()).isPresent()) {
            // A router may still lead to the present endpoint, though hardly to a private one.
            escapes.clear();
            endpoints.stream()
                    .sorted(Comparator.comparing((Endpoint each) -> !each.equals(lastOutsideLan))
                            .thenComparing(each -> each.address().isSiteLocalAddress())
                            .thenComparing(each -> !each.equals(present)))
                    .limit(MAX_ESCAPES)
                    .forEach(escapes::add);
            nextMillis = nowMillis;
        } else if (escapes.isEmpty()) {
            lastOutsideLan = present;
            if (inLanSinceMillis != NEVER) {
                // The peer may have left the LAN, and be about to say so.
                trials = nowMillis - inLanSinceMillis >= SETTLED_MILLIS ? 0 : trials;
                nextMillis = Math.max(nextMillis, nowMillis + RETRY_MILLIS.get(0));
            }
        }
        inLanSinceMillis = NEVER;
    }

    /** WireGuard goes on sending from the address at which the peer's packets arrive, whatever the routes say. */
    private void observeSource(Endpoint present, Uplinks now, long nowMillis) {
        Optional<String> before = source.flatMap(now::ownerOf);
        source = now.sourceTo(present.address());
        if (!present.equals(endpoint) || before.isEmpty() || source.isEmpty()) {
            isOnOldUplink = false;
        } else if (!before.equals(source.flatMap(now::ownerOf))) {
            isOnOldUplink = true;
            beginTrials(nowMillis);
        }
    }

    private void observeNear(List<Endpoint> endpoints, Uplinks now, long nowMillis) {
        List<Endpoint> before = near;
        near = endpoints.stream()
                .filter(each -> now.lanOf(each.address()).isPresent()
                        && now.ownerOf(each.address()).isEmpty())
                .toList();
        if (!before.containsAll(near)) {
            mayShareLan = uplinks != null;
            beginTrials(nowMillis + (announced.containsAll(near) ? 0 : SECOND_END_MILLIS));
        }
    }

    /** A network may have only the other address family. The present endpoint comes last, in case its route returns. */
    private void observeFamily(Endpoint present, List<Endpoint> endpoints, Uplinks now, long nowMillis) {
        if (source.isPresent() || now.isRouted(present.address())) {
            return;
        }
        List<Endpoint> others = endpoints.stream()
                .filter(each -> (each.address() instanceof Inet4Address) != (present.address() instanceof Inet4Address))
                .filter(each -> now.sourceTo(each.address()).isPresent())
                .limit(MAX_ESCAPES - 1)
                .toList();
        if (!escapes.containsAll(others)) {
            escapes.clear();
            escapes.addAll(others);
            escapes.add(present);
            nextMillis = nowMillis;
        }
    }

    private void beginTrials(long atMillis) {
        trials = 0;
        nextMillis = atMillis;
    }

    private boolean seeksLan() {
        return mayShareLan && !near.isEmpty() && inLanSinceMillis == NEVER;
    }

    /** When {@link #take} may have a move; {@link Long#MAX_VALUE} while only a change can bring one. */
    long dueMillis() {
        return proofs.values().stream().mapToLong(Proof::dueMillis).reduce(betterPathMillis(), Math::min);
    }

    private long betterPathMillis() {
        boolean hasTrial = (seeksLan() || isOnOldUplink) && trials <= RETRY_MILLIS.size();
        return hasTrial || !escapes.isEmpty() ? nextMillis : NEVER;
    }

    /** The move to make now, which then counts as made. */
    public Optional<Move> take(long nowMillis) {
        Uplinks now = uplinks;
        Endpoint from = endpoint;
        if (now == null || from == null || nowMillis < dueMillis()) {
            return Optional.empty();
        }
        if (nowMillis < betterPathMillis()) {
            return prove(from, now, nowMillis);
        }
        if (!escapes.isEmpty()) {
            // Those without a route wait for one, since a machine may be between two networks.
            nextMillis = nowMillis + ESCAPE_EVERY_MILLIS;
            Optional<Move> escape = escapes.stream()
                    .flatMap(to -> now.sourceTo(to.address()).map(own -> new Move(from, to, own, false)).stream())
                    .findFirst();
            escape.ifPresent(move -> escapes.remove(move.to()));
            return escape;
        }
        List<Endpoint> targets = new ArrayList<>(seeksLan() ? near : List.of());
        if (isOnOldUplink) {
            targets.add(from);
        }
        Endpoint to = targets.get(trials % targets.size());
        nextMillis = nowMillis + RETRY_MILLIS.get(Math.min(trials, RETRY_MILLIS.size() - 1));
        trials++;
        return now.sourceTo(to.address()).map(own -> new Move(from, to, own, true));
    }

    private Optional<Move> prove(Endpoint from, Uplinks now, long nowMillis) {
        Map.Entry<Endpoint, Proof> next = Collections.min(
                proofs.entrySet(), Map.Entry.comparingByValue(Comparator.comparingLong(Proof::dueMillis)));
        Endpoint to = next.getKey();
        int made = next.getValue().trials();
        proofs.put(to, new Proof(made + 1, made < RETRY_MILLIS.size() ? nowMillis + RETRY_MILLIS.get(made) : NEVER));
        return now.sourceTo(to.address())
                .filter(own -> !to.equals(from) && now.ownerOf(to.address()).isEmpty())
                .map(own -> new Move(from, to, own, true));
    }

    /** The peer has answered the last trial. */
    public void answered() {
        isOnOldUplink = false;
    }
}
