package dev.weft.agent.reconcile.desired;

import dev.weft.agent.kernel.Sysctl;
import dev.weft.agent.os.network.ContainerNetworks;
import dev.weft.agent.os.network.Route;
import dev.weft.agent.os.network.UnderlayRoutes;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.routing.Ranges;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The networks that a machine has apart from Weft, as far as an exit has to tell them from the internet. */
record OwnNetworks(Inputs.Host host) {
    /** A node of a cluster may have a route for each pod. The widest ones count. */
    static final int MAX_RANGES = 256;

    /** Each costs two counters. */
    static final int MAX_SERVED = 32;

    /** The interfaces with a default route. */
    List<String> uplinks() {
        return devices(host.routes().stream().filter(Route::isDefault));
    }

    /** The interfaces whose hosts do not reach the internet through this machine. */
    List<String> unserved() {
        return devices(host.routes().stream().filter(route -> route.isDefault() || !forwards(route)));
    }

    /**
     * The private ranges beyond the machine's own links to which it has a route, such as other nodes' pods. No exit
     * carries private addresses, so such a route draws nothing out of the tunnel.
     */
    List<IpPrefix> routedRanges() {
        return widest(
                host.routes().stream()
                        .filter(route -> !route.isDefault() && Ranges.isPrivate(route.destination()))
                        .filter(route -> host.onLink().stream().noneMatch(lan -> lan.contains(route.destination()))),
                MAX_RANGES);
    }

    /** The ranges that the machine routes in the same way with any mark, so that a pod's packet can keep its own. */
    List<IpPrefix> nearby() {
        return Stream.concat(host.onLink().stream(), routedRanges().stream())
                .filter(range -> range.prefixLength() > UnderlayRoutes.MAX_DEFAULT_PREFIX_LENGTH)
                .toList();
    }

    /** The networks whose hosts may have this machine as their gateway. Containers' engines see to their own. */
    List<IpPrefix> served() {
        return widest(
                host.routes().stream()
                        .filter(route -> host.onLink().contains(route.destination()))
                        .filter(route -> !ContainerNetworks.isBridge(route.device()) && forwards(route))
                        .filter(route -> !host.routing().switchedOn().contains(forwarding(route))),
                MAX_SERVED);
    }

    private boolean forwards(Route route) {
        return forwarding(route).isOn(host.routing().settings());
    }

    private static Sysctl forwarding(Route route) {
        return new Sysctl(route.device(), Sysctl.Kind.FORWARDING);
    }

    private static List<String> devices(Stream<Route> routes) {
        return routes.map(Route::device).distinct().sorted().toList();
    }

    private static List<IpPrefix> widest(Stream<Route> routes, int most) {
        return routes.map(Route::destination)
                .distinct()
                .sorted(Comparator.comparingInt(IpPrefix::prefixLength).thenComparing(Comparator.naturalOrder()))
                .limit(most)
                .toList();
    }
}
