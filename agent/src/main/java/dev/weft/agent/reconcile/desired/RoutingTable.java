package dev.weft.agent.reconcile.desired;

import static dev.weft.agent.reconcile.desired.NftText.DNS;
import static dev.weft.agent.reconcile.desired.NftText.family;
import static dev.weft.agent.reconcile.desired.NftText.join;
import static dev.weft.agent.reconcile.desired.NftText.perRange;
import static dev.weft.agent.reconcile.desired.NftText.quoted;
import static dev.weft.agent.reconcile.desired.NftText.toResolver;

import dev.weft.agent.kernel.Footprint;
import dev.weft.agent.kernel.Sysctl;
import dev.weft.agent.os.network.Route;
import dev.weft.agent.routing.Topology;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.Ranges;
import java.net.InetAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Generates the nftables table of a router, an exit, a gateway, or a machine that uses an exit or an IPv6 route, or
 * shares its range. It decides where packets may go and translates addresses; who may send them is up to the
 * {@link AccessTable}.
 */
final class RoutingTable {
    private static final String ADMIT = "meta mark set meta mark | " + Marks.ADMITTED;

    private final RoutingLayout layout;
    private final Topology topology;
    private final Footprint names;
    /** The interfaces on which members and guests arrive. */
    private final String inside;

    private final String guests;
    private final StringBuilder chains = new StringBuilder();

    RoutingTable(RoutingLayout layout) {
        this.layout = layout;
        this.topology = layout.topology();
        this.names = layout.names();
        this.inside = quoted(List.of(names.meshInterface(), names.guestInterface()));
        this.guests = "iifname \"" + names.guestInterface() + "\" ";
    }

    /** Empty if the machine needs no table. */
    String text() {
        if (topology.forwards()) {
            translate();
            admit();
            masquerade();
            passErrorsOn();
            protect();
            chains.append(FlowCounters.of(layout));
        }
        RoutingLayout.Exit exit = layout.exit();
        if (exit != null) {
            chains.append(new ExitChains(layout).text(exit.addresses()));
        }
        if (layout.collision().exists() && layout.host().hasNft()) {
            separateFromRivals();
        }
        if (layout.marksIpv6Sources()) {
            chain(
                    "sources",
                    "filter hook prerouting priority dstnat + 10",
                    List.of("iifname \"" + names.meshInterface() + "\" meta nfproto ipv6 meta mark set meta mark | "
                            + Marks.FROM_MESH));
        }
        return chains.isEmpty() ? "" : "table inet " + names.routingTable() + " {\n" + chains + "}\n";
    }

    private void translate() {
        List<String> rules = new ArrayList<>();
        List<String> mapping = new ArrayList<>();
        List<String> astray = new ArrayList<>();
        for (Offer route : layout.mappedRoutes()) {
            String family = family(route.range());
            String map = "%1$s daddr %2$s dnat %1$s prefix to %3$s".formatted(family, route.range(), route.lan());
            mapping.add(map);
            rules.add("iifname " + quoted(join(layout.forwardingInputs(), layout.containerBridges())) + " " + map);
            if (layout.host().attached().contains(route.lan())) {
                astray.add("ct direction original ct original %s daddr %s oifname != %s drop"
                        .formatted(family, route.range(), quoted(join(List.of("lo"), layout.devicesTo(route)))));
            }
        }
        if (!mapping.isEmpty()) {
            // The machine itself and its containers use the same addresses as the members, since names stand for those.
            chain("own_translate", "nat hook output priority -100", mapping);
            chain("astray", "filter hook postrouting priority filter", astray);
        }
        for (InetAddress own :
                layout.addresses().stream().map(IpPrefix::address).toList()) {
            rules.add(guests + family(IpPrefix.host(own)) + " daddr " + own.getHostAddress() + " " + DNS
                    + toResolver(own));
        }
        chain("translate", "nat hook prerouting priority dstnat", rules);
    }

    /**
     * To check a packet's source, {@code rp_filter} routes its reply. For a packet on its way into the mesh, that
     * lookup meets the routing rules of the mesh's interface, and needs the mark to pass them. Other packets keep their
     * mark as it is, because wg-quick and others compare the whole of it.
     */
    private List<String> admitReversePaths() {
        String outside = "iifname != " + inside + " ";
        List<String> intoMesh = perRange(
                "%s daddr %s " + outside + ADMIT,
                join(topology.mesh(), topology.guestRanges(), layout.carriers().keySet()));
        return layout.exit() == null
                ? intoMesh
                : join(
                        intoMesh,
                        perRange("%s daddr %s " + outside + "accept", new OwnNetworks(layout.host()).nearby()),
                        List.of(outside + "fib daddr type != local " + ADMIT));
    }

    private void admit() {
        List<String> rules =
                join(admitReversePaths(), List.of("iifname != " + inside + " accept", Marks.clearing(Marks.ADMITTED)));
        for (Guest guest : topology.ownGuests()) {
            Instant expires = guest.expires();
            if (expires != null) {
                // The kernel ends it, so that no agent need be running.
                rules.addAll(perRange(
                        "%s saddr %s meta time >= " + expires.getEpochSecond() + " drop",
                        topology.addresses(List.of(guest))));
            }
        }
        if (!layout.host().forwardsIpv6()) {
            // The kernel would drop it in silence, and programs would wait long before they try IPv4.
            rules.add("ip6 daddr != ff00::/8 meta l4proto tcp fib daddr type != local reject with tcp reset");
        }
        String pass = ADMIT + " accept";
        rules.addAll(List.of(
                "ct state { invalid, untracked } accept", "ct direction reply " + pass, "ct status dnat " + pass));
        rules.addAll(perRange(
                "%s daddr %s " + pass, topology.ownLans(route -> route.range().equals(route.lan()))));
        rules.addAll(perRange("%s daddr %s " + pass, topology.addresses(topology.ownGuests())));
        rules.addAll(perRange(
                guests + "%s daddr %s " + pass,
                join(
                        topology.mesh(),
                        topology.addresses(topology.guests().keySet()),
                        layout.carriers().keySet())));
        if (topology.isExit()) {
            rules.addAll(perRange(
                    "%s daddr %s accept",
                    join(
                            Ranges.PRIVATE,
                            Ranges.UNROUTABLE,
                            layout.host().onLink(),
                            topology.mesh(),
                            topology.ownLans(route -> true))));
            rules.add("iifname \"" + names.meshInterface() + "\" " + pass);
            rules.addAll(perRange(
                    "%s saddr %s " + pass,
                    topology.addresses(
                            topology.ownGuests().stream().filter(Guest::exit).toList())));
        }
        chain("admit", "filter hook prerouting priority dstnat + 10", rules);
    }

    private void masquerade() {
        List<String> rules = join(
                perRange(
                        "oifname != \"lo\" ct status dnat ct original %s daddr %s masquerade",
                        layout.mappedRoutes().stream().map(Offer::range).toList()),
                List.of("iifname != " + inside + " accept", "oifname " + inside + " accept"));
        // A member in that network would reply through its own tunnel, from an address that no peer accepts.
        rules.addAll(perRange("%s daddr %s masquerade", layout.neighbours()));
        rules.addAll(perRange("%s daddr %s accept", topology.ownLans(route -> !route.masquerade())));
        rules.addAll(perRange("%s daddr %s masquerade", topology.ownLans(Offer::masquerade)));
        if (topology.isExit()) {
            rules.addAll(List.of("ct status dnat accept", "masquerade"));
        }
        chain("masquerading", "nat hook postrouting priority srcnat", rules);
    }

    /**
     * WireGuard takes no packet from an address that it does not route here, such as that of a gateway on the way. Its
     * "packet too big" or "host unreachable" therefore goes on in this machine's name.
     */
    private void passErrorsOn() {
        List<String> rules = join(
                List.of(
                        "oifname != " + inside + " accept",
                        "iifname " + inside + " accept",
                        "ct state != related accept"),
                // Whatever its source: the sender may have declined that route, or use another router for it.
                fromHere("icmp type 3 icmp code 4", "icmpv6 type 2"),
                perRange(
                        "%s saddr %s accept",
                        topology.ownRoutes().stream().map(Offer::range).toList()),
                fromHere("icmp type 3 icmp code != 3", "icmpv6 type 1 icmpv6 code != 4"));
        chain("errors", "filter hook postrouting priority srcnat + 5", rules);
    }

    private List<String> fromHere(String ipv4Errors, String ipv6Errors) {
        return layout.addresses().stream()
                .map(own -> "%s %s saddr set %s accept"
                        .formatted(
                                own.isIpv4() ? ipv4Errors : ipv6Errors,
                                family(own),
                                own.address().getHostAddress()))
                .toList();
    }

    /** Forwarding for the members must open nothing to the neighbours, and nothing more of this machine. */
    private void protect() {
        String clamp = " tcp flags & (syn | rst) == syn tcp option maxseg size set rt mtu";
        List<String> rules = new ArrayList<>(
                List.of(refusingUnadmitted(inside, names), "oifname " + inside + clamp, "iifname " + inside + clamp));
        keepInAttachedNetworks(rules);
        rules.addAll(List.of(
                "iifname " + inside + " accept",
                "ct state { established, related } accept",
                "oifname \"" + names.guestInterface() + "\" drop"));
        rules.addAll(acceptingContainers(layout, "oifname " + inside + " iifname"));
        rules.addAll(
                perRange("oifname " + inside + " %s saddr %s accept", topology.ownLans(route -> !route.masquerade())));
        rules.addAll(perRange("oifname " + inside + " %s saddr %s drop", topology.ownLans(Offer::masquerade)));
        List<String> opened = layout.otherSysctls().stream()
                .filter(setting -> setting.kind() == Sysctl.Kind.FORWARDING)
                .map(Sysctl::device)
                .toList();
        if (!opened.isEmpty()) {
            // With br_netfilter, the frames that a bridge passes between its ports come by too. They differ from
            // packets that are routed back to their own link only after routing, where they have no input interface.
            rules.add("ct status dnat accept");
            for (String device : opened) {
                rules.add("meta nfproto ipv4 iifname \"%1$s\" oifname != \"%1$s\" drop".formatted(device));
            }
            chain(
                    "turned_back",
                    "filter hook postrouting priority filter",
                    List.of(
                            "ct state { established, related } accept",
                            "ct status dnat accept",
                            "meta nfproto ipv4 iifname %1$s oifname %1$s drop".formatted(quoted(opened))));
        }
        chain("forward", "filter hook forward priority filter - 10", rules);

        // The refusal tells a member at once that the tunnel works, whatever the rules and whether or not an agent
        // runs.
        rules = new ArrayList<>(
                List.of("iifname != " + inside + " accept", "udp dport " + TableText.DISCARD_PORT + " reject"));
        if (topology.isExit()) {
            rules.addAll(perRange("%s daddr %s accept", join(topology.mesh(), topology.ownLans(route -> true))));
            rules.addAll(perRange("%s daddr %s drop", Ranges.PRIVATE));
        }
        chain("input", "filter hook input priority filter - 20", rules);
    }

    /** The routing rules refuse the same, unless another program has put its own ahead of them. */
    static String refusingUnadmitted(String inputs, Footprint names) {
        return "iifname %s oifname != \"%s\" meta mark & %d == 0 drop"
                .formatted(inputs, names.meshInterface(), Marks.ADMITTED);
    }

    /** When such a network loses its route, its packets must not follow the default route to the provider. */
    private void keepInAttachedNetworks(List<String> rules) {
        topology.ownRoutes().stream()
                .sorted(Comparator.comparingInt(route -> -route.lan().prefixLength()))
                .forEach(route -> {
                    String toLan = "iifname " + inside + " " + family(route.lan()) + " daddr " + route.lan();
                    if (layout.host().attached().contains(route.lan())) {
                        Set<String> devices = layout.devicesTo(route);
                        rules.add(toLan + (devices.isEmpty() ? "" : " oifname != " + quoted(devices))
                                + " reject with icmpx type host-unreachable");
                    }
                    rules.add(toLan + " meta mark set meta mark | " + Marks.ROUTED + " accept");
                });
    }

    /** An address from a shared range no longer shows that a packet belongs to the mesh. */
    private void separateFromRivals() {
        Collision collision = layout.collision();
        String rivals = quoted(
                new TreeSet<>(collision.rivals().stream().map(Route::device).toList()));
        List<IpPrefix> own = layout.addresses().stream()
                .filter(address ->
                        address.isIpv4() && !layout.host().addresses().contains(address))
                .toList();
        // A connection to a member whose address has just been declined would go on unencrypted.
        chain(
                "shared_source",
                "filter hook postrouting priority filter",
                perRange("oifname " + rivals + " ip daddr " + collision.range() + " %s saddr %s drop", own));
        chain(
                "shared_range",
                "filter hook forward priority filter - 10",
                List.of(
                        "ct status dnat accept",
                        "iifname " + inside + " oifname != " + inside + " ct direction original ip daddr "
                                + collision.range() + " drop"));
    }

    /** Containers are part of the machine: they may begin connections, and what is sent to them has not left it. */
    static List<String> acceptingContainers(RoutingLayout layout, String selector) {
        return layout.containerBridges().stream()
                .map(bridge -> selector + " \"" + bridge + "\" accept")
                .toList();
    }

    private void chain(String name, String hook, List<String> rules) {
        chains.append(NftText.chain(name, hook, rules));
    }
}
