package dev.weft.agent.reconcile.desired;

import dev.weft.agent.hosts.GivenNames;
import dev.weft.agent.kernel.Feature;
import dev.weft.agent.kernel.Footprint;
import dev.weft.agent.kernel.Sysctl;
import dev.weft.agent.os.network.ContainerNetworks;
import dev.weft.agent.os.network.Ipv4Settings;
import dev.weft.agent.os.network.Route;
import dev.weft.agent.os.network.TableRoute;
import dev.weft.agent.os.network.UnderlayRoutes;
import dev.weft.agent.routing.Topology;
import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Reach;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.OfferedRoute;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.controlplane.routing.Resident;
import dev.weft.controlplane.rules.MemberNames;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What one machine forwards for others and sends through others. Its routes, {@link RoutingRules rules} and
 * {@link RoutingTable table} all follow from this.
 *
 * @param topology empty if the machine must not take part
 * @param addresses its mesh addresses, as the interface has them; none if it is no member
 * @param carriers the member that carries each remote range
 * @param exit the chosen exit whose turn it is, whether or not that still is one; null for none
 * @param neighbours the addresses that members have inside its site-to-site networks
 */
public record RoutingLayout(
        Inputs inputs,
        Topology topology,
        Set<IpPrefix> addresses,
        Collision collision,
        Map<IpPrefix, NodeId> carriers,
        @Nullable Exit exit,
        List<IpPrefix> neighbours) {
    /** A host of containers may have an interface for each, and every receipt is a routing rule. */
    private static final int MAX_SOURCE_MARKS = 256;

    /** Each takes routing rules. The names of further hosts do not resolve where they would mislead. */
    private static final int MAX_NAMED_HOSTS = 64;

    /** @param addresses its mesh addresses; none if it is no longer an exit, so that nothing gets out */
    public record Exit(NodeId member, List<InetAddress> addresses) {}

    static RoutingLayout of(
            Inputs inputs, Topology topology, Set<IpPrefix> addresses, Collision collision, Paths paths) {
        View view = inputs.snapshot().view();
        Map<IpPrefix, NodeId> carriers = new TreeMap<>();
        topology.remoteRoutes()
                .forEach((range, offers) -> carriers.put(
                        range,
                        offers.stream()
                                .map(OfferedRoute::router)
                                .filter(router -> router.equals(
                                        inputs.tunnels().carriers().get(range)))
                                .findFirst()
                                .orElse(offers.get(0).router())));
        NodeId turn = inputs.tunnels().carriers().get(Offer.EXIT.range());
        NodeId chosen = inputs.settings().exits().stream()
                .map(view::inPlaceOf)
                .min(Comparator.comparing((NodeId each) -> !topology.isExit(each))
                        .thenComparing(each -> !each.equals(turn)))
                .orElse(null);
        Exit exit = chosen == null
                ? null
                : new Exit(
                        chosen,
                        topology.isExit(chosen)
                                ? Topology.meshAddresses(view, chosen).stream()
                                        .filter(address -> !collision.lost().contains(IpPrefix.host(address)))
                                        .toList()
                                : List.of());
        List<IpPrefix> neighbours = topology.ownRoutes().stream()
                .filter(route -> !route.masquerade())
                .flatMap(site -> view.members().stream()
                        .filter(member ->
                                MemberNames.isCurrent(member) && !member.id().equals(topology.self()))
                        .filter(member -> paths.isNeighbour(member.endpoints()))
                        .flatMap(member -> member.endpoints().stream())
                        .map(endpoint -> IpPrefix.host(endpoint.address()))
                        .filter(site.lan()::contains))
                .sorted()
                .toList();
        return new RoutingLayout(inputs, topology, addresses, collision, carriers, exit, neighbours);
    }

    public Footprint names() {
        return inputs.footprint();
    }

    Inputs.Host host() {
        return inputs.host();
    }

    /** The ranges of the mesh in the address families that the machine has. */
    List<IpPrefix> meshRanges() {
        return topology.mesh().stream().filter(this::hasFamilyOf).toList();
    }

    /** The ranges behind other members. They stay off the uplink even while this machine cannot take part. */
    Set<IpPrefix> remoteRanges() {
        return addresses.isEmpty() ? Set.of() : inputs.topology().remoteRoutes().keySet();
    }

    /** The hosts that a route leads to even if the machine's own network has the same range. */
    public List<IpPrefix> preferredHosts() {
        return Stream.concat(
                        inputs.settings().choices().preferred().stream(),
                        namedHosts().limit(MAX_NAMED_HOSTS))
                .filter(address -> !host().essentials().contains(address)
                        && remoteRanges().stream().anyMatch(range -> range.contains(address)))
                .distinct()
                .toList();
    }

    /** The hosts with a given name in networks that the machine is not known to be in. Only IPv4 ranges recur. */
    private Stream<IpPrefix> namedHosts() {
        Set<IpPrefix> away = remoteRanges().stream()
                .filter(range -> range.isIpv4() && !isResidentIn(range))
                .collect(Collectors.toSet());
        return GivenNames.of(inputs.snapshot().view()).stream()
                .flatMap(named -> named.addresses().stream())
                .map(IpPrefix::host)
                .filter(address -> away.stream().anyMatch(range -> range.contains(address)))
                .filter(address ->
                        remoteRanges().stream().noneMatch(range -> range.contains(address) && !away.contains(range)));
    }

    /** The addresses of given names that would lead to another host here. */
    public List<IpPrefix> mistakenHosts() {
        List<IpPrefix> preferred = preferredHosts();
        return namedHosts()
                .filter(address -> !preferred.contains(address)
                        && (host().essentials().contains(address)
                                || winningNetworks().stream().anyMatch(own -> own.contains(address))))
                .toList();
    }

    /** Whether a router of that range has found this machine there, at an address that it still has. */
    public boolean isResidentIn(IpPrefix range) {
        return inputs.topology().routes().stream()
                .filter(route -> route.offer().range().equals(range)
                        && route.offer().lan().equals(range))
                .flatMap(route ->
                        Resident.statedBy(route.router(), inputs.snapshot().view()).stream())
                .anyMatch(resident -> resident.member().equals(topology.self())
                        && range.contains(resident.address())
                        && host().addresses().contains(resident.address()));
    }

    /** The machine's own networks and routes, as far as they win against the ranges of other members. */
    public List<IpPrefix> winningNetworks() {
        return remoteRanges().stream()
                .flatMap(range -> isLocal(range)
                        ? Stream.of(range)
                        : host().routes().stream()
                                .filter(route -> route.table() == TableRoute.MAIN)
                                .map(Route::destination)
                                .filter(range::contains))
                .distinct()
                .toList();
    }

    /** Its own routes that members know under another range. */
    List<Offer> mappedRoutes() {
        return topology.ownRoutes().stream()
                .filter(route -> forwards() && !route.range().equals(route.lan()))
                .toList();
    }

    private boolean hasFamilyOf(IpPrefix range) {
        return range.isIpv4() || host().hasIpv6();
    }

    /** The UDP ports of WireGuard and of the agent, whose packets never enter the mesh by a route. */
    List<Integer> ownPorts() {
        Inputs.Settings settings = inputs.settings();
        return Stream.of(
                        settings.mesh().listenPort(),
                        settings.controlPort(),
                        topology.ownGuests().isEmpty() ? 0 : settings.guestPort())
                .filter(port -> port != 0)
                .toList();
    }

    boolean isRelay() {
        return inputs.settings().mesh().relay() && !addresses.isEmpty();
    }

    boolean hasGuestInterface() {
        return inputs.settings().guests() != null && !topology.ownGuests().isEmpty();
    }

    /** Whether its roles include forwarding, even if it cannot take part. The host may forward of its own accord. */
    boolean wouldForward() {
        return !addresses.isEmpty() && inputs.topology().forwards();
    }

    /** Without its table, a machine that should forward refuses everything instead. */
    boolean forwards() {
        return topology.forwards() && inputs.canWrite(Feature.ROUTING);
    }

    /**
     * Whether IPv6 packets from beyond the members need help with firewalld's check of their source. On recent kernels
     * that check ignores {@code suppress_prefixlength}, finds the machine's default route, and drops them.
     */
    boolean marksIpv6Sources() {
        return host().hasIpv6()
                && host().hasNft()
                && (exit != null || carriers.keySet().stream().anyMatch(range -> !range.isIpv4()));
    }

    /** Whether the machine is in that range itself, or in a wider network that contains it. */
    boolean isLocal(IpPrefix range) {
        return host().onLink().stream().anyMatch(lan -> lan.contains(range));
    }

    /** The interfaces by which packets for one of its own routes may leave; none while that network is cut off. */
    SortedSet<String> devicesTo(Offer route) {
        List<Route> working = host().routes().stream().filter(Route::hasCarrier).toList();
        if (!host().attached().contains(route.lan())) {
            return UnderlayRoutes.devicesTo(route.lan(), host().routes());
        }
        return UnderlayRoutes.leadTo(route.lan(), working)
                ? UnderlayRoutes.devicesTo(route.lan(), working)
                : new TreeSet<>();
    }

    /** The bridges of the machine's containers. */
    List<String> containerBridges() {
        return ContainerNetworks.routes(host().routes()).stream()
                .map(Route::device)
                .distinct()
                .sorted()
                .toList();
    }

    List<IpPrefix> containerRanges() {
        return ContainerNetworks.routes(host().routes()).stream()
                .map(Route::destination)
                .sorted()
                .toList();
    }

    /** Its own routes that lead to nothing but its containers. */
    public List<Offer> containerRoutes() {
        return topology.ownRoutes().stream()
                .filter(route ->
                        !devicesTo(route).isEmpty() && containerBridges().containsAll(devicesTo(route)))
                .toList();
    }

    /** Its own routes to networks that it was attached to, and no longer reaches. */
    public List<Offer> disconnected() {
        return topology.ownRoutes().stream()
                .filter(route -> host().attached().contains(route.lan())
                        && devicesTo(route).isEmpty())
                .toList();
    }

    /** The settings of Weft's own interfaces, and those of others that are on only if the agent sees to it. */
    SortedSet<Sysctl> sysctls() {
        SortedSet<Sysctl> sysctls = otherSysctls();
        if (isRelay()) {
            sysctls.add(new Sysctl(names().meshInterface(), Sysctl.Kind.FORWARDING));
        }
        for (String input : forwards() ? forwardingInputs() : List.<String>of()) {
            Stream.of(Sysctl.Kind.values()).forEach(kind -> sysctls.add(new Sysctl(input, kind)));
        }
        return sysctls;
    }

    /** Weft's own interfaces, as far as they should forward beyond the members. */
    List<String> forwardingInputs() {
        if (hasGuestInterface()) {
            return List.of(names().meshInterface(), names().guestInterface());
        }
        return topology.forwards() ? List.of(names().meshInterface()) : List.of();
    }

    /** The settings of other interfaces, each of which needs a receipt. What somebody else has set is left alone. */
    SortedSet<Sysctl> otherSysctls() {
        if (!forwards() && exit == null) {
            return new TreeSet<>();
        }
        Map<String, Ipv4Settings> settings = host().routing().settings();
        // The replies to routed packets arrive on these.
        Set<String> returning = Stream.concat(
                        topology.ownRoutes().stream(), topology.isExit() ? Stream.of(Offer.EXIT) : Stream.empty())
                .filter(route -> forwards() && route.lan().isIpv4())
                .flatMap(route -> devicesTo(route).stream())
                .filter(settings::containsKey)
                .collect(Collectors.toSet());
        // Their check of sources would drop what they forward, unless it sees the packets' marks.
        Stream<String> checking = settings.keySet().stream()
                .filter(name -> !List.of("lo", names().meshInterface(), names().guestInterface())
                        .contains(name))
                .filter(name -> {
                    Ipv4Settings own = settings.getOrDefault(name, Ipv4Settings.OFF);
                    boolean forwardsAnyway = own.forwards() && !isSwitchedOn(new Sysctl(name, Sysctl.Kind.FORWARDING));
                    return own.checksSource() && (forwardsAnyway || returning.contains(name));
                })
                .sorted(Comparator.comparing((String name) -> !returning.contains(name))
                        .thenComparing(name -> name))
                .limit(MAX_SOURCE_MARKS);
        return Stream.concat(
                        returning.stream().map(name -> new Sysctl(name, Sysctl.Kind.FORWARDING)),
                        checking.map(name -> new Sysctl(name, Sysctl.Kind.SOURCE_MARK)))
                .filter(setting ->
                        !setting.isOnEverywhere(settings) && (!setting.isOn(settings) || isSwitchedOn(setting)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private boolean isSwitchedOn(Sysctl setting) {
        return host().routing().switchedOn().contains(setting);
    }

    /** The routes to ranges, guests and the internet, each with the mesh address to send from. */
    Map<TableRoute, Optional<InetAddress>> routes() {
        List<TableRoute> routes = new ArrayList<>();
        carriers.forEach((range, router) -> routes.add(through(router, range, names().routesTable())));
        // The machine's own packets need some route before they are translated.
        mappedRoutes()
                .forEach(own ->
                        routes.add(new TableRoute(own.range(), names().meshInterface(), names().routesTable(), 0)));
        // Those go with the interface, and the default route must not take their place.
        remoteRanges()
                .forEach(range -> routes.add(TableRoute.unreachable(range, names().routesTable(), Footprint.METRIC)));
        if (exit != null && !exit.addresses().isEmpty()) {
            Ranges.EVERYTHING.forEach(all -> routes.add(through(exit.member(), all, names().exitTable())));
        }
        Set<IpPrefix> essentials = host().essentials();
        topology.guests()
                .forEach((guest, own) -> own.stream()
                        .filter(address -> !essentials.contains(address))
                        .forEach(address -> {
                            if (!guest.gateway().equals(topology.self())) {
                                routes.add(through(guest.gateway(), address, TableRoute.MAIN));
                            } else if (hasGuestInterface()) {
                                routes.add(new TableRoute(address, names().guestInterface(), TableRoute.MAIN, 0));
                            }
                        }));
        Map<TableRoute, Optional<InetAddress>> sourced = new LinkedHashMap<>();
        for (TableRoute route : routes) {
            if (!route.isUnreachable()) {
                addresses.stream()
                        .filter(own -> own.isIpv4() == route.destination().isIpv4())
                        .forEach(own -> sourced.put(route, Optional.of(own.address())));
            } else if (hasFamilyOf(route.destination())) {
                sourced.put(route, Optional.empty());
            }
        }
        return sourced;
    }

    private TableRoute through(NodeId member, IpPrefix range, int table) {
        Reach reach = inputs.snapshot().reach();
        int limit = reach.packetLimits().getOrDefault(member, 0);
        if (reach.relays().containsKey(member)) {
            limit = limit == 0 ? DataPath.NESTED_MTU : Math.min(limit, DataPath.NESTED_MTU);
        }
        return new TableRoute(range, names().meshInterface(), table, limit);
    }

    /** The ranges that each member's peer carries besides the member's own addresses. */
    Map<NodeId, SortedSet<IpPrefix>> rangesByMember() {
        Map<NodeId, SortedSet<IpPrefix>> ranges = new HashMap<>();
        Function<NodeId, Set<IpPrefix>> of = member -> ranges.computeIfAbsent(member, same -> new TreeSet<>());
        carriers.forEach((range, router) -> of.apply(router).add(range));
        topology.guests().forEach((guest, own) -> of.apply(guest.gateway()).addAll(own));
        if (exit != null && !exit.addresses().isEmpty()) {
            // A router that offers one of the same prefixes keeps it.
            topology.internet().stream()
                    .filter(range -> !carriers.containsKey(range))
                    .forEach(of.apply(exit.member())::add);
        }
        return ranges;
    }
}
