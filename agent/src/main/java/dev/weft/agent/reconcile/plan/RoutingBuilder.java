package dev.weft.agent.reconcile.plan;

import dev.weft.agent.os.network.InterfaceNames;
import dev.weft.agent.os.network.Rule;
import dev.weft.agent.os.network.TableRoute;
import dev.weft.agent.os.network.UnderlayRoutes;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.Ranges;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives the routing rules and routes of one machine from the {@link Topology}.
 *
 * @param own this machine's mesh addresses; none if it is no member
 * @param carriers the member that carries each remote range
 * @param exit the exit that this machine has chosen, whether or not that still is one; null for none
 * @param narrow the largest packet that reaches a member, where that is less than the interface's MTU
 */
public record RoutingBuilder(
        Topology topology,
        Site site,
        List<InetAddress> own,
        Map<IpPrefix, NodeId> carriers,
        @Nullable Exit exit,
        Map<NodeId, Integer> narrow) {

    /** @param addresses its mesh addresses; none if it is no longer an exit, so that nothing gets out */
    public record Exit(NodeId member, List<InetAddress> addresses) {}

    /**
     * What matters about this machine.
     *
     * @param ports the UDP ports of WireGuard and of the agent, whose packets never enter the mesh by a route
     * @param guestPort the one among them that guests connect to, if there are any
     * @param user the agent's user, for which the same holds; 0 if that is root, which is not exempt
     * @param hasNft whether nft is installed; looked up only if the machine uses routes or an exit
     * @param onLink the networks that its other interfaces are in
     * @param forwarding the other interfaces on which the agent has to keep forwarding switched on
     * @param sourceMarks the same for {@code src_valid_mark}
     */
    public record Site(
            String meshInterface,
            List<Integer> ports,
            int guestPort,
            int user,
            boolean hasNft,
            boolean hasIpv6,
            boolean forwardsIpv6,
            List<IpPrefix> onLink,
            SortedSet<String> forwarding,
            SortedSet<String> sourceMarks) {
        String guestInterface() {
            return InterfaceNames.forGuests(meshInterface);
        }
    }

    private Routing.Numbers numbers() {
        return Routing.Numbers.of(site.meshInterface());
    }

    public Routing build() {
        SortedSet<Rule> rules = new TreeSet<>();
        if (exit != null || !carriers.isEmpty() || topology.forwards()) {
            topology.mesh().stream()
                    .filter(mesh -> mesh.isIpv4() || site.hasIpv6())
                    .forEach(mesh -> addRules(mesh, rules));
        }
        site.forwarding().forEach(device -> rules.add(numbers().receipt(Routing.Setting.FORWARDING, device)));
        site.sourceMarks().forEach(device -> rules.add(numbers().receipt(Routing.Setting.SOURCE_MARK, device)));
        SortedSet<String> sourceMarks = new TreeSet<>(site.sourceMarks());
        sourceMarks.addAll(forwardingInterfaces());
        return new Routing(new RoutingTable(this).text(), rules, routes(), site.forwarding(), sourceMarks);
    }

    /** Weft's own interfaces, as far as they forward beyond the members. Their settings need no receipt. */
    public List<String> forwardingInterfaces() {
        if (!topology.ownGuests().isEmpty()) {
            return List.of(site.meshInterface(), site.guestInterface());
        }
        return topology.forwards() ? List.of(site.meshInterface()) : List.of();
    }

    /**
     * Whether IPv6 packets from beyond the members need help with firewalld's check of their source. On recent kernels
     * that check ignores {@code suppress_prefixlength}, finds the machine's default route, and drops them.
     */
    boolean marksIpv6Sources() {
        return site.hasIpv6()
                && site.hasNft()
                && (exit != null || carriers.keySet().stream().anyMatch(range -> !range.isIpv4()));
    }

    private void addRules(IpPrefix mesh, Set<Rule> rules) {
        Routing.Numbers numbers = numbers();
        BiConsumer<Integer, String> all =
                (offset, effect) -> rules.add(new Rule(numbers.priority(offset), mesh.isIpv4(), "", null, effect));
        BiConsumer<Integer, String> local =
                (offset, effect) -> rules.add(new Rule(numbers.priority(offset), mesh.isIpv4(), "lo", null, effect));
        String main = " " + Rule.LOOKUP_MAIN;
        site.ports().forEach(port -> all.accept(0, "ipproto 17 sport " + port + main));
        all.accept(1, Rule.marked(Rule.UNDERLAY_MARK) + main);
        if (site.user() != 0) {
            local.accept(2, "uidrange " + site.user() + "-" + site.user() + main);
        }
        if (!mesh.isIpv4() && marksIpv6Sources()) {
            local.accept(2, Rule.marked(Routing.FROM_MESH) + " lookup " + numbers.routesTable());
            local.accept(2, Rule.marked(Routing.FROM_MESH) + " lookup " + numbers.exitTable());
        }
        // Every route of the machine's own wins, except those that stand for its default route.
        all.accept(3, Rule.LOOKUP_MAIN + " suppress_prefixlength " + UnderlayRoutes.MAX_DEFAULT_PREFIX_LENGTH);
        all.accept(4, "lookup " + numbers.routesTable());
        if (exit == null) {
            return;
        }
        all.accept(5, Rule.marked(Routing.BESIDE_EXIT) + main);
        // A new connection has no source address yet. One with an address of another interface is a reply, which
        // leaves where its request came in; the nftables table drops whatever else has such a source.
        String toExit = " goto " + numbers.priority(8);
        local.accept(6, "from " + mesh + toExit);
        if (mesh.isIpv4()) {
            local.accept(6, "from 0.0.0.0/32" + toExit);
            local.accept(7, Rule.LOOKUP_MAIN);
        } else {
            Stream.of("::/1", "8000::/1").forEach(half -> local.accept(7, "from " + IpPrefix.parse(half) + main));
        }
        all.accept(8, "lookup " + numbers.exitTable());
        // The route in that table goes with the interface.
        all.accept(9, Rule.PROHIBIT);
    }

    private Set<TableRoute> routes() {
        Set<TableRoute> routes = new LinkedHashSet<>();
        carriers.forEach(
                (range, router) -> routes.add(through(router, range, numbers().routesTable())));
        if (exit != null && !exit.addresses().isEmpty()) {
            Ranges.EVERYTHING.forEach(
                    all -> routes.add(through(exit.member(), all, numbers().exitTable())));
        }
        topology.guests()
                .forEach((guest, addresses) -> addresses.forEach(address -> routes.add(
                        guest.gateway().equals(topology.self())
                                ? new TableRoute(address, site.guestInterface(), TableRoute.MAIN, 0)
                                : through(guest.gateway(), address, TableRoute.MAIN))));
        routes.removeIf(route -> sourceFor(route).isEmpty());
        return routes;
    }

    private TableRoute through(NodeId member, IpPrefix range, int table) {
        return new TableRoute(range, site.meshInterface(), table, narrow.getOrDefault(member, 0));
    }

    /** The mesh address from which this machine sends by that route. */
    public Optional<InetAddress> sourceFor(TableRoute route) {
        return own.stream()
                .filter(address ->
                        IpPrefix.host(address).isIpv4() == route.destination().isIpv4())
                .findFirst();
    }

    /** The ranges that each member's peer carries besides the member's own addresses. */
    public Map<NodeId, SortedSet<IpPrefix>> rangesByMember() {
        Map<NodeId, SortedSet<IpPrefix>> ranges = new HashMap<>();
        Function<NodeId, Set<IpPrefix>> of = member -> ranges.computeIfAbsent(member, same -> new TreeSet<>());
        carriers.forEach((range, router) -> of.apply(router).add(range));
        topology.guests()
                .forEach((guest, addresses) -> of.apply(guest.gateway()).addAll(addresses));
        if (exit != null && !exit.addresses().isEmpty()) {
            // A router that offers one of the same prefixes keeps it.
            topology.internet().stream()
                    .filter(range -> !carriers.containsKey(range))
                    .forEach(of.apply(exit.member())::add);
        }
        return ranges;
    }

    /** The rules for what arrives on the mesh interface: only what the nftables table has admitted is forwarded. */
    public SortedSet<Rule> meshRules() {
        return topology.forwards() ? admitting(site.meshInterface()) : new TreeSet<>();
    }

    /** The same for the guests, who also use the routes of other members. */
    public SortedSet<Rule> guestRules() {
        String name = site.guestInterface();
        String marked = Rule.marked(Routing.ADMITTED);
        SortedSet<Rule> rules = admitting(name);
        for (Offer route : topology.ownRoutes()) {
            rules.add(new Rule(
                    Forwarding.FIRST_PRIORITY - 3,
                    route.lan().isIpv4(),
                    name,
                    route.lan(),
                    marked + " " + Rule.LOOKUP_MAIN));
        }
        for (IpPrefix mesh : topology.mesh()) {
            rules.add(new Rule(
                    Forwarding.FIRST_PRIORITY - 2,
                    mesh.isIpv4(),
                    name,
                    null,
                    marked + " lookup " + numbers().routesTable()));
        }
        return rules;
    }

    private SortedSet<Rule> admitting(String input) {
        SortedSet<Rule> rules = new TreeSet<>();
        for (IpPrefix mesh : topology.mesh()) {
            rules.add(new Rule(
                    Forwarding.FIRST_PRIORITY - 1,
                    mesh.isIpv4(),
                    input,
                    null,
                    Rule.marked(Routing.ADMITTED) + " " + Rule.LOOKUP_MAIN));
            rules.add(new Rule(Forwarding.FIRST_PRIORITY + 1, mesh.isIpv4(), input, null, Rule.PROHIBIT));
        }
        return rules;
    }
}
