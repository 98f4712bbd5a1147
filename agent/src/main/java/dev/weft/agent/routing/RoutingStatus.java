package dev.weft.agent.routing;

import dev.weft.agent.hosts.NameDuties;
import dev.weft.agent.hosts.NamedHost;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Gateway;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a machine does for routes, exits and guests, going by what was read back from the kernel.
 *
 * @param topology the routes and guests that it takes part in
 * @param carriers the router of each range that leads into the mesh
 * @param local the ranges of other routers that its own networks win against
 * @param preferred the hosts that it reaches through a router in spite of that
 * @param essentials its own addresses and those of its gateways, which never lead into the mesh
 * @param exit the exit's address while the default route leads there; otherwise null
 * @param isSetUp whether its rules, routes and table are all as desired
 * @param gateway null unless it receives guests
 */
public record RoutingStatus(
        Topology topology,
        Map<IpPrefix, NodeId> carriers,
        Set<IpPrefix> local,
        List<IpPrefix> preferred,
        Set<IpPrefix> essentials,
        @Nullable InetAddress exit,
        boolean isSetUp,
        @Nullable Gateway gateway,
        ForwardingFaults faults) {
    /** Whether all traffic for the internet is confined to the exit. */
    public boolean usesExit() {
        return exit != null && isSetUp;
    }

    /** What this means for the machine's resolver. */
    public NameDuties nameDuties() {
        return new NameDuties(
                topology.guests().entrySet().stream()
                        .map(guest -> new NamedHost(
                                guest.getKey().name(),
                                guest.getValue().stream()
                                        .filter(address -> !essentials.contains(address))
                                        .map(IpPrefix::address)
                                        .toList()))
                        .toList(),
                Stream.concat(
                                topology.addresses(topology.ownGuests()).stream(),
                                topology.isExit() ? topology.mesh().stream() : Stream.empty())
                        .toList(),
                exit);
    }
}
