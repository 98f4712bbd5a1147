package dev.weft.agent.path;

import dev.weft.agent.path.RouterChoice.Tunnel;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.OfferedRoute;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Lets the chosen exits take over from each other, as the routers of one range do. */
final class ExitTurns {
    private static final IpPrefix INTERNET = Offer.EXIT.range();

    private RouterChoice choice = new RouterChoice();

    /** Null before the first step. */
    private @Nullable List<NodeId> order;

    /** Returns the exits to probe; see {@link RouterChoice#observe}. */
    Set<NodeId> observe(Situation now, Function<NodeId, Tunnel> tunnels, Predicate<OfferedRoute> isBlocked) {
        // A restarted agent keeps the exit that it finds in use, whereas a new order counts at once.
        List<IpPrefix> inherited =
                order == null && !now.exits().isEmpty() ? now.topology().internet() : List.of();
        if (!now.exits().equals(order)) {
            order = now.exits();
            choice = new RouterChoice();
        }
        List<OfferedRoute> offers = now.exits().stream()
                .flatMap(exit -> now.topology().routes().stream()
                        .filter(route ->
                                route.offer().isExit() && route.router().equals(exit)))
                .toList();
        // Without its agent, an exit forwards packets but resolves no names. It is then the last resort.
        Predicate<OfferedRoute> isImpaired = isBlocked.or(route -> now.view()
                .member(route.router())
                .filter(exit -> now.snapshot().account(exit).isAbsent())
                .isPresent());
        boolean hasBetter = offers.stream()
                .anyMatch(route ->
                        !isImpaired.test(route) && tunnels.apply(route.router()).answers());
        return choice.observe(
                offers.size() < 2 ? Map.of() : Map.of(INTERNET, offers),
                tunnels.andThen(tunnel -> new Tunnel(
                        tunnel.hasSession(),
                        tunnel.unansweredMillis(),
                        Collections.disjoint(tunnel.ranges(), inherited) ? Set.of() : Set.of(INTERNET))),
                hasBetter ? isImpaired : isBlocked,
                now.millis());
    }

    /** Empty unless there are several exits to choose from. */
    Map<IpPrefix, NodeId> carriers() {
        return choice.carriers();
    }

    long wakeMillis() {
        return choice.wakeMillis();
    }
}
