package dev.weft.agent.path;

import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.OfferedRoute;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the router for each range. It goes by the tunnels, not by the members' status, because a router forwards
 * without its agent. A router carries until it is blocked or its tunnel stops answering, and another one works.
 */
public final class RouterChoice {
    /** How often to poll while a range has a second router. */
    static final long POLL_MILLIS = 500;

    /** Long enough for several probes to be lost. */
    static final long SILENT_MILLIS = 2_500;

    /**
     * The first router gets its range back once it has answered so long, if the order matters: the user has given that
     * of exits, and without masquerading both sites must choose alike.
     */
    static final long STEADY_MILLIS = 30_000;

    private final Map<IpPrefix, NodeId> carriers = new TreeMap<>();
    private final Map<NodeId, Health> health = new HashMap<>();
    private long wakeMillis = Long.MAX_VALUE;

    /** @param heardMillis when the tunnel was last known to work, or else when watching began */
    private record Health(long heardMillis, long steadySinceMillis, boolean works) {}

    /**
     * What is known about a router's tunnel.
     *
     * @param unansweredMillis how long traffic to it has gone unanswered
     * @param ranges what its peer carries now
     */
    public record Tunnel(boolean hasSession, long unansweredMillis, Set<IpPrefix> ranges) {
        public static final Tunnel NONE = new Tunnel(false, 0, Set.of());

        boolean answers() {
            return hasSession && unansweredMillis < SILENT_MILLIS;
        }
    }

    /**
     * Returns the routers to probe: those that share a range and owe an answer, unless they have been given up.
     *
     * @param isBlocked whether a router cannot carry its offer, or the rules close it
     */
    public Set<NodeId> observe(
            Map<IpPrefix, List<OfferedRoute>> routes,
            Function<NodeId, Tunnel> tunnels,
            Predicate<OfferedRoute> isBlocked,
            long nowMillis) {
        Set<NodeId> routers = routes.values().stream()
                .flatMap(List::stream)
                .map(OfferedRoute::router)
                .collect(Collectors.toSet());
        health.keySet().retainAll(routers);
        Set<NodeId> able = routes.values().stream()
                .flatMap(List::stream)
                .filter(isBlocked.negate())
                .map(OfferedRoute::router)
                .collect(Collectors.toSet());
        routers.forEach(router ->
                health.put(router, next(health.get(router), tunnels.apply(router), able.contains(router), nowMillis)));
        carriers.keySet().retainAll(routes.keySet());
        Set<NodeId> doubted = new TreeSet<>();
        routes.forEach((range, offers) -> {
            NodeId carrier = choose(range, offers, tunnels, isBlocked, nowMillis);
            carriers.put(range, carrier);
            offers.stream()
                    .map(OfferedRoute::router)
                    .filter(router -> router.equals(carrier) || healthOf(router).works())
                    .filter(router -> offers.size() > 1 && tunnels.apply(router).unansweredMillis() > 0)
                    .forEach(doubted::add);
        });
        wakeMillis = routes.values().stream().anyMatch(offers -> offers.size() > 1)
                ? nowMillis + POLL_MILLIS
                : Long.MAX_VALUE;
        return doubted;
    }

    private static Health next(@Nullable Health before, Tunnel tunnel, boolean isAble, long nowMillis) {
        long known = before == null ? nowMillis : before.heardMillis();
        long heard = tunnel.hasSession() ? nowMillis - tunnel.unansweredMillis() : known;
        boolean works = isAble && tunnel.answers();
        return new Health(
                heard, before != null && before.works() && works ? before.steadySinceMillis() : nowMillis, works);
    }

    private NodeId choose(
            IpPrefix range,
            List<OfferedRoute> offers,
            Function<NodeId, Tunnel> tunnels,
            Predicate<OfferedRoute> isBlocked,
            long nowMillis) {
        List<NodeId> routers = offers.stream().map(OfferedRoute::router).toList();
        // After a restart of the agent, the interface shows which router is in use.
        NodeId current = Optional.ofNullable(carriers.get(range))
                .filter(routers::contains)
                .or(() -> routers.stream()
                        .filter(router -> tunnels.apply(router).ranges().contains(range))
                        .findFirst())
                .orElse(null);
        List<NodeId> blocked =
                offers.stream().filter(isBlocked).map(OfferedRoute::router).toList();
        boolean hasFailed = current == null
                || blocked.contains(current)
                || nowMillis - healthOf(current).heardMillis() >= SILENT_MILLIS;
        boolean keepsOrder = offers.stream()
                .anyMatch(offer -> offer.offer().isExit() || !offer.offer().masquerade());
        for (NodeId router : routers) {
            Health other = healthOf(router);
            if (router.equals(current) && !hasFailed) {
                return router;
            } else if (other.works()
                    && !blocked.contains(router)
                    && (hasFailed || (keepsOrder && nowMillis - other.steadySinceMillis() >= STEADY_MILLIS))) {
                return router;
            }
        }
        return current == null ? routers.get(0) : current;
    }

    private Health healthOf(NodeId router) {
        return Objects.requireNonNull(health.get(router));
    }

    long wakeMillis() {
        return wakeMillis;
    }

    public Map<IpPrefix, NodeId> carriers() {
        return new TreeMap<>(carriers);
    }
}
