package dev.weft.agent.routing;

import dev.weft.controlplane.Fact;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.GuestState;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.OfferedRoute;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.controlplane.routing.Resident;
import dev.weft.controlplane.rules.Rulebook;
import java.net.InetAddress;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The routes and guests in force, as one member sees them.
 *
 * @param mesh the members' ranges, IPv4 and IPv6
 * @param guestRanges the same for the guests
 * @param routes the approved ones, exits included, in the order of preference
 * @param guests those that have not expired and whose gateway is a member, with their addresses
 * @param residents the members in the networks that this machine offers
 * @param refusing the routes through which the signed rules let this machine reach nothing
 */
public record Topology(
        NodeId self,
        List<IpPrefix> mesh,
        List<IpPrefix> guestRanges,
        List<OfferedRoute> routes,
        Map<Guest, List<IpPrefix>> guests,
        SortedSet<Resident> residents,
        Set<OfferedRoute> refusing) {
    /** Without residents, which only the machine itself can find, and without regard to the rules. */
    public static Topology of(View view, NodeId self, long epochSeconds) {
        Map<Guest, List<IpPrefix>> guests = new TreeMap<>(Comparator.comparing(Guest::name));
        for (Fact<Guest> fact : Guest.in(view)) {
            Guest guest = fact.value();
            GuestState state = GuestState.of(fact, view, epochSeconds);
            // A stranded guest connects again as soon as its gateway has the key back.
            if (state == GuestState.VALID || state == GuestState.STRANDED) {
                guests.put(guest, guest.addresses(view));
            }
        }
        return new Topology(
                self,
                Ranges.mesh(view),
                Ranges.guests(view),
                OfferedRoute.in(view).stream().filter(OfferedRoute::isApproved).toList(),
                new LinkedHashMap<>(guests),
                new TreeSet<>(),
                Set.of());
    }

    public Topology with(SortedSet<Resident> found) {
        return new Topology(self, mesh, guestRanges, routes, guests, found, refusing);
    }

    /** With regard to these rules. */
    public Topology under(Rulebook rulebook) {
        Set<OfferedRoute> closed = routes.stream()
                .filter(route -> !route.router().equals(self))
                .filter(route -> Stream.concat(Stream.of(route.offer().range()), rulebook.namedRanges())
                        .filter(hosts -> route.offer().isExit()
                                ? route.offer().leadsInto(hosts)
                                : route.offer().range().contains(hosts))
                        .distinct()
                        .allMatch(hosts -> rulebook.behind(route.router(), route.offer(), hosts)
                                .from(self)
                                .isEmpty()))
                .collect(Collectors.toSet());
        return new Topology(self, mesh, guestRanges, routes, guests, residents, closed);
    }

    /** Why none of this machine's packets pass another member's route or exit; empty if some do. */
    public Optional<String> obstacle(OfferedRoute route, View view) {
        return ForwardingFaults.statedBy(route.router(), view)
                .reason(route.offer())
                .or(() -> Optional.of("the access rules let this machine reach nothing there")
                        .filter(any -> refusing.contains(route)));
    }

    /** The ranges of members and of guests. */
    public List<IpPrefix> devices() {
        return Stream.concat(mesh.stream(), guestRanges.stream()).toList();
    }

    /** None if it is no member. */
    public static List<InetAddress> meshAddresses(View view, NodeId member) {
        return view.member(member).stream()
                .flatMap(found ->
                        Stream.<InetAddress>concat(Stream.ofNullable(found.meshIp4()), Stream.of(found.meshIp6())))
                .toList();
    }

    /** For a machine that must not take part, since it is not a member or cannot enforce the rules. */
    public Topology empty() {
        return new Topology(self, mesh, guestRanges, List.of(), Map.of(), residents, refusing);
    }

    /** Without the routes of other members to these ranges. */
    public Topology without(Set<IpPrefix> declined) {
        return new Topology(
                self,
                mesh,
                guestRanges,
                routes.stream()
                        .filter(route -> route.router().equals(self)
                                || !declined.contains(route.offer().range()))
                        .toList(),
                guests,
                residents,
                refusing);
    }

    /** The networks that this machine routes; not its exit. */
    public List<Offer> ownRoutes() {
        return own().filter(offer -> !offer.isExit()).toList();
    }

    /** The real addresses of some of those networks. */
    public List<IpPrefix> ownLans(Predicate<Offer> which) {
        return ownRoutes().stream().filter(which).map(Offer::lan).toList();
    }

    public boolean isExit() {
        return own().anyMatch(Offer::isExit);
    }

    private Stream<Offer> own() {
        return routes.stream().filter(route -> route.router().equals(self)).map(OfferedRoute::offer);
    }

    public List<Guest> ownGuests() {
        return guests.keySet().stream()
                .filter(guest -> guest.gateway().equals(self))
                .toList();
    }

    public List<IpPrefix> addresses(Collection<Guest> some) {
        return some.stream()
                .flatMap(guest -> guests.getOrDefault(guest, List.of()).stream())
                .toList();
    }

    /** Whether this machine forwards anything beyond the members. */
    public boolean forwards() {
        return own().findAny().isPresent() || !ownGuests().isEmpty();
    }

    /** The ranges that others route. A router never sends its own range to another one, which could make a loop. */
    public SortedMap<IpPrefix, List<OfferedRoute>> remoteRoutes() {
        List<Offer> own = ownRoutes();
        return routes.stream()
                .filter(route -> !route.offer().isExit())
                .filter(route -> own.stream()
                        .noneMatch(mine -> mine.range().contains(route.offer().range())))
                .collect(Collectors.groupingBy(route -> route.offer().range(), TreeMap::new, Collectors.toList()));
    }

    public boolean isExit(NodeId member) {
        return routes.stream()
                .anyMatch(route -> route.offer().isExit() && route.router().equals(member));
    }

    /** What an exit may send and receive. It must not speak for a member or a guest that has no peer at the moment. */
    public List<IpPrefix> internet() {
        List<IpPrefix> ranges = List.of(Ranges.EVERYTHING.get(0), IpPrefix.parse("2000::/3"));
        for (IpPrefix own : List.of(mesh.get(0), guestRanges.get(0))) {
            ranges = ranges.stream().flatMap(range -> range.minus(own).stream()).toList();
        }
        return ranges;
    }
}
