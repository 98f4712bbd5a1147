package dev.weft.agent.os.network;

import dev.weft.agent.os.MachineException;
import dev.weft.controlplane.identity.IpPrefix;
import java.util.List;
import java.util.Optional;

/**
 * Rejects a mesh range that another route of this machine lies in. A wider route, such as the default route or a VPN's
 * 10.0.0.0/8, loses against the mesh's own.
 */
public final class RouteOverlap {

    private RouteOverlap() {}

    /**
     * Checks every range.
     *
     * @param ranges the mesh ranges
     * @param routes all routes of this machine
     * @param ownInterface the mesh interface, whose routes do not count
     * @throws MachineException when a route lies in a range, naming both
     */
    public static void check(List<IpPrefix> ranges, List<Route> routes, String ownInterface) {
        for (IpPrefix range : ranges) {
            inside(range, routes, ownInterface).ifPresent(route -> {
                throw new MachineException("the mesh range " + range + " overlaps the route " + route
                        + " of this machine: remove that route unless something needs it, such as another network of"
                        + " this machine; else found the network with another range (weft init --range)");
            });
        }
    }

    /** The first route of another interface that lies in the range. */
    public static Optional<Route> inside(IpPrefix range, List<Route> routes, String ownInterface) {
        return routes.stream()
                .filter(route -> !route.device().equals(ownInterface)
                        && route.destination().prefixLength() >= range.prefixLength()
                        && route.destination().overlaps(range))
                .findFirst();
    }
}
