package dev.weft.agent.routing;

import dev.weft.agent.hosts.HostNames;
import dev.weft.agent.hosts.NameDuties;
import dev.weft.agent.hosts.NamedHost;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Gateway;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.OfferedRoute;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a machine does for routes, exits and guests, going by what was read back from the kernel.
 *
 * @param topology the routes and guests that it takes part in
 * @param carriers the router of each range that leads into the mesh
 * @param local its own networks and routes, as far as they win against the ranges of other routers
 * @param home the ranges in whose networks their routers have found it
 * @param preferred the hosts that it reaches through a router in spite of that
 * @param mistaken the addresses of given names that would lead to another host here
 * @param diverted why its packets for a range or the internet do not enter the mesh as they should
 * @param essentials its own addresses and those of its gateways, which never lead into the mesh
 * @param exitMember the chosen exit whose turn it is, whether or not it works; null for none
 * @param exit the exit's address while the default route leads there; otherwise null
 * @param isSetUp whether its rules, routes and table are all as desired
 * @param gateway null unless it receives guests
 */
public record RoutingStatus(
        Topology topology,
        Map<IpPrefix, NodeId> carriers,
        Set<IpPrefix> local,
        Set<IpPrefix> home,
        List<IpPrefix> preferred,
        List<IpPrefix> mistaken,
        Map<IpPrefix, String> diverted,
        Set<IpPrefix> essentials,
        @Nullable NodeId exitMember,
        @Nullable InetAddress exit,
        boolean isSetUp,
        @Nullable Gateway gateway,
        ForwardingFaults faults) {
    /** The chosen exit whose turn it is, or the first until a pass has followed the choice; null for none. */
    public static @Nullable NodeId exitAmong(List<NodeId> chosen, @Nullable RoutingStatus status) {
        return chosen.stream()
                .filter(exit -> status != null && exit.equals(status.exitMember))
                .findFirst()
                .orElse(chosen.isEmpty() ? null : chosen.get(0));
    }

    /** Whether all traffic for the internet is confined to the exit. */
    public boolean usesExit() {
        return exit != null && isSetUp && !diverted.containsKey(Offer.EXIT.range());
    }

    /** Whether the machine's own networks get the packets for these hosts, although a member routes them. */
    public boolean isLocal(IpPrefix hosts) {
        return local.stream().anyMatch(own -> own.contains(hosts)) && !preferred.contains(hosts);
    }

    /** Why none of this machine's packets pass a route or an exit. Whatever shows or chooses one goes by this. */
    public static Optional<String> obstacle(OfferedRoute route, View view, @Nullable RoutingStatus status) {
        if (status == null) {
            return ForwardingFaults.statedBy(route.router(), view).reason(route.offer());
        }
        return route.router().equals(status.topology.self())
                ? status.faults.reason(route.offer())
                : status.topology
                        .obstacle(route, view)
                        .or(() -> Optional.ofNullable(
                                status.diverted.get(route.offer().range())));
    }

    /** What this means for the machine's resolver. */
    public NameDuties nameDuties(Snapshot snapshot) {
        return new NameDuties(
                topology.guests().entrySet().stream()
                        .map(guest -> new NamedHost(
                                guest.getKey().name(),
                                guest.getValue().stream()
                                        .filter(address -> !essentials.contains(address))
                                        .filter(address -> !address.isIpv4() || !needsIpv6(guest.getKey(), snapshot))
                                        .map(IpPrefix::address)
                                        .toList()))
                        .toList(),
                Stream.concat(
                                topology.addresses(topology.ownGuests()).stream(),
                                topology.isExit() ? topology.mesh().stream() : Stream.empty())
                        .toList(),
                exit,
                faults.dropsGuests(false) ? routed(false) : faults.dropsGuests(true) ? routed(true) : List.of(),
                mistaken);
    }

    /** A gateway reaches its own guests without forwarding. */
    private static boolean needsIpv6(Guest guest, Snapshot snapshot) {
        View view = snapshot.view();
        ForwardingFaults stated = ForwardingFaults.statedBy(guest.gateway(), view);
        return view.member(guest.gateway())
                        .filter(gateway -> !HostNames.reachesByIpv4(gateway, snapshot))
                        .isPresent()
                || (!guest.gateway().equals(snapshot.self()) && stated.dropsGuests(true) && !stated.dropsGuests(false));
    }

    private List<IpPrefix> routed(boolean ipv4) {
        return Stream.of(
                        topology.mesh().stream(),
                        topology.guestRanges().stream(),
                        topology.routes().stream()
                                .map(OfferedRoute::offer)
                                .filter(offer -> !offer.isExit())
                                .map(Offer::range))
                .flatMap(ranges -> ranges)
                .filter(range -> range.isIpv4() == ipv4)
                .toList();
    }
}
