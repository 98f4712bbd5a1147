package dev.weft.agent.os.network;

import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;

/** Computes the mesh MTU at which packets cross the machine's own network without fragmentation. */
public final class UnderlayRoutes {
    /** Encapsulation overhead: IPv6 header 40, UDP 8, WireGuard 32. */
    static final int OVERHEAD_BYTES = 80;
    /** The minimum MTU of any IPv6 link. */
    static final int MIN_MTU = 1280;

    static final int MAX_MTU = 9_000;
    private static final int USUAL_LINK_MTU = 1500;

    private UnderlayRoutes() {}

    /**
     * Uses the smallest MTU among the interfaces with a default route or, failing that, among those that are up.
     * Tunnels and the like count only if they carry the default route; otherwise two meshes would keep shrinking each
     * other's MTU.
     *
     * @param ownInterface the mesh interface, which does not count
     */
    public static int mtu(List<Link> links, List<Route> routes, String ownInterface) {
        return inside(underlay(links, routes, ownInterface));
    }

    /** The mesh MTU for the given underlay MTU. */
    public static int inside(int underlay) {
        return Math.max(MIN_MTU, Math.min(MAX_MTU, underlay - OVERHEAD_BYTES));
    }

    private static int underlay(List<Link> links, List<Route> routes, String ownInterface) {
        Set<String> defaults = routes.stream()
                .filter(route -> route.destination().prefixLength() == 0)
                .map(Route::device)
                .collect(Collectors.toSet());
        List<Link> outer = links.stream()
                .filter(link -> link.up() && !link.loopback() && !link.name().equals(ownInterface))
                .toList();
        OptionalInt smallest = smallest(
                outer.stream().filter(link -> defaults.contains(link.name())).toList());
        InnerLinks inner = new InnerLinks(links);
        return smallest.isPresent()
                ? smallest.getAsInt()
                : smallest(outer.stream().filter(link -> !inner.isInner(link)).toList())
                        .orElse(USUAL_LINK_MTU);
    }

    private static OptionalInt smallest(List<Link> links) {
        return links.stream().mapToInt(Link::mtu).min();
    }
}
