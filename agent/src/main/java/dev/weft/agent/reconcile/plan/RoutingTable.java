package dev.weft.agent.reconcile.plan;

import static dev.weft.agent.reconcile.plan.NftText.TCP_OR_UDP;
import static dev.weft.agent.reconcile.plan.NftText.byFamily;
import static dev.weft.agent.reconcile.plan.NftText.family;
import static dev.weft.agent.reconcile.plan.NftText.quoted;

import dev.weft.agent.hosts.NameDuties;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.Ranges;
import java.net.InetAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Generates the nftables table of a router, an exit, a gateway, or a machine that uses an exit or an IPv6 route. It
 * decides where packets may go and translates addresses; who may send them is up to the {@link AccessTable}.
 */
final class RoutingTable {
    private static final String ADMIT = "meta mark set meta mark | " + Routing.ADMITTED;
    private static final String PASS_EXIT = "meta mark set meta mark | " + Routing.BESIDE_EXIT;
    private static final String DNS = TCP_OR_UDP + "dport 53 ";

    /** A network that claims wider ranges as local is trying to draw traffic out of the tunnel. */
    private static final int WIDEST_PUBLIC_LAN_IPV4 = 16;

    private static final int WIDEST_PUBLIC_LAN_IPV6 = 48;

    private final RoutingBuilder inputs;
    private final Topology topology;
    private final RoutingBuilder.Site site;
    /** The interfaces on which members and guests arrive. */
    private final String inside;

    private final String guests;
    private final StringBuilder chains = new StringBuilder();

    RoutingTable(RoutingBuilder inputs) {
        this.inputs = inputs;
        this.topology = inputs.topology();
        this.site = inputs.site();
        this.inside = quoted(List.of(site.meshInterface(), site.guestInterface()));
        this.guests = "iifname \"" + site.guestInterface() + "\" ";
    }

    /** Empty if the machine needs no table. */
    String text() {
        if (topology.forwards()) {
            translate();
            admit();
            masquerade();
            protect();
            chains.append(FlowCounters.of(topology, site));
        }
        RoutingBuilder.Exit exit = inputs.exit();
        if (exit != null) {
            redirectDns(exit.addresses());
            confine();
        }
        if (inputs.marksIpv6Sources()) {
            chain(
                    "sources",
                    "filter hook prerouting priority dstnat + 10",
                    List.of("iifname \"" + site.meshInterface() + "\" meta nfproto ipv6 meta mark set meta mark | "
                            + Routing.FROM_MESH));
        }
        return chains.isEmpty()
                ? ""
                : "table inet " + Routing.tableName(site.meshInterface()) + " {\n" + chains + "}\n";
    }

    private List<IpPrefix> lans(Predicate<Offer> which) {
        return topology.ownRoutes().stream().filter(which).map(Offer::lan).toList();
    }

    private static String toResolver(InetAddress address) {
        return "dnat " + family(IpPrefix.host(address)) + " to " + new Endpoint(address, NameDuties.DNS_PORT);
    }

    private void translate() {
        List<String> rules = new ArrayList<>();
        for (Offer route : topology.ownRoutes()) {
            if (!route.range().equals(route.lan())) {
                rules.add("iifname %1$s %2$s daddr %3$s dnat %2$s prefix to %2$s daddr map { %3$s : %4$s }"
                        .formatted(inside, family(route.range()), route.range(), route.lan()));
            }
        }
        for (InetAddress own : inputs.own()) {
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
        return inputs.exit() != null
                ? List.of(outside + "fib daddr type != local " + ADMIT)
                : byFamily(
                        outside + "%s daddr %s " + ADMIT,
                        join(
                                topology.mesh(),
                                topology.guestRanges(),
                                inputs.carriers().keySet()));
    }

    private void admit() {
        List<String> rules = join(admitReversePaths(), List.of("iifname != " + inside + " accept"));
        for (Guest guest : topology.ownGuests()) {
            Instant expires = guest.expires();
            if (expires != null) {
                // The kernel ends it, so that no agent need be running.
                rules.addAll(byFamily(
                        "%s saddr %s meta time >= " + expires.getEpochSecond() + " drop",
                        topology.addresses(List.of(guest))));
            }
        }
        if (!site.forwardsIpv6()) {
            // The kernel would drop it in silence, and programs would wait long before they try IPv4.
            rules.add("ip6 daddr != ff00::/8 meta l4proto tcp fib daddr type != local reject with tcp reset");
        }
        String pass = ADMIT + " accept";
        rules.addAll(List.of(
                "ct state { invalid, untracked } accept", "ct direction reply " + pass, "ct status dnat " + pass));
        rules.addAll(byFamily("%s daddr %s " + pass, lans(route -> route.range().equals(route.lan()))));
        rules.addAll(byFamily("%s daddr %s " + pass, topology.addresses(topology.ownGuests())));
        rules.addAll(byFamily(
                guests + "%s daddr %s " + pass,
                join(
                        topology.mesh(),
                        topology.addresses(topology.guests().keySet()),
                        inputs.carriers().keySet())));
        if (topology.isExit()) {
            rules.addAll(byFamily(
                    "%s daddr %s accept",
                    join(Ranges.PRIVATE, Ranges.UNROUTABLE, site.onLink(), topology.mesh(), lans(route -> true))));
            rules.add("iifname \"" + site.meshInterface() + "\" " + pass);
            rules.addAll(byFamily(
                    "%s saddr %s " + pass,
                    topology.addresses(
                            topology.ownGuests().stream().filter(Guest::exit).toList())));
        }
        chain("admit", "filter hook prerouting priority dstnat + 10", rules);
    }

    private void masquerade() {
        List<String> rules =
                new ArrayList<>(List.of("iifname != " + inside + " accept", "oifname " + inside + " accept"));
        rules.addAll(byFamily("%s daddr %s accept", lans(route -> !route.masquerade())));
        rules.addAll(byFamily("%s daddr %s masquerade", lans(Offer::masquerade)));
        if (topology.isExit()) {
            rules.addAll(List.of("ct status dnat accept", "masquerade"));
        }
        chain("masquerading", "nat hook postrouting priority srcnat", rules);
    }

    /** Forwarding for the members must open nothing to the neighbours, and nothing more of this machine. */
    private void protect() {
        String clamp = " tcp flags & (syn | rst) == syn tcp option maxseg size set rt mtu";
        List<String> rules = new ArrayList<>(List.of(
                "oifname " + inside + clamp,
                "iifname " + inside + clamp,
                "iifname " + inside + " accept",
                "ct state { established, related } accept",
                "oifname \"" + site.guestInterface() + "\" drop"));
        rules.addAll(byFamily("oifname " + inside + " %s saddr %s accept", lans(route -> !route.masquerade())));
        rules.addAll(byFamily("oifname " + inside + " %s saddr %s drop", lans(Offer::masquerade)));
        if (!site.forwarding().isEmpty()) {
            rules.addAll(List.of(
                    "ct status dnat accept", "meta nfproto ipv4 iifname " + quoted(site.forwarding()) + " drop"));
        }
        chain("forward", "filter hook forward priority filter - 10", rules);

        // The refusal tells a member at once that the tunnel works, whatever the rules and whether or not an agent
        // runs.
        rules = new ArrayList<>(
                List.of("iifname != " + inside + " accept", "udp dport " + TableText.DISCARD_PORT + " reject"));
        if (topology.isExit()) {
            rules.addAll(byFamily("%s daddr %s accept", join(topology.mesh(), lans(route -> true))));
            rules.addAll(byFamily("%s daddr %s drop", Ranges.PRIVATE));
        }
        chain("input", "filter hook input priority filter - 20", rules);
    }

    /** Sends every question for a server outside the mesh to the exit's resolver. */
    private void redirectDns(List<InetAddress> exit) {
        List<String> rules = new ArrayList<>(List.of("fib daddr type local accept"));
        rules.addAll(byFamily(
                "%s daddr %s accept", join(topology.mesh(), inputs.carriers().keySet())));
        exit.forEach(address -> rules.add(DNS + toResolver(address)));
        chain("own_dns", "nat hook output priority -100", join(agentsOwn(), rules));
        chain(
                "containers_dns",
                "nat hook prerouting priority dstnat + 1",
                join(List.of("iifname " + inside + " accept"), rules));
        chain(
                "dns_source",
                "nat hook postrouting priority srcnat - 1",
                List.of("oifname \"" + site.meshInterface() + "\" iifname != " + inside
                        + " ct status dnat masquerade"));
    }

    private List<String> agentsOwn() {
        return site.user() == 0 ? List.of() : List.of("meta skuid " + site.user() + " accept");
    }

    /** Lets nothing leave beside the tunnel but the tunnel itself, replies, and traffic for the local networks. */
    private void confine() {
        chain(
                "replies",
                "filter hook prerouting priority dstnat - 10",
                List.of(
                        "iifname " + inside + " accept",
                        "ct direction reply " + PASS_EXIT,
                        // For a container's published port, a strict rp_filter must find the route that the reply
                        // takes.
                        "fib daddr type local " + PASS_EXIT));
        List<String> rules = new ArrayList<>(List.of(
                "oifname " + quoted(List.of("lo", site.meshInterface(), site.guestInterface())) + " accept",
                "udp sport { " + site.ports().stream().map(String::valueOf).collect(Collectors.joining(", "))
                        + " } accept"));
        rules.addAll(agentsOwn());
        rules.addAll(byFamily("%s daddr %s drop", topology.mesh()));
        rules.addAll(List.of(
                "ct direction reply accept",
                // The kernel does not know who began a connection that is older than this table, such as an SSH
                // session.
                "tcp flags & (syn | ack) != syn tcp sport < 32768 accept",
                TCP_OR_UDP + "dport { 53, 853 } drop"));
        List<IpPrefix> local = site.onLink().stream()
                .filter(lan -> Ranges.isPrivate(lan)
                        || lan.prefixLength() >= (lan.isIpv4() ? WIDEST_PUBLIC_LAN_IPV4 : WIDEST_PUBLIC_LAN_IPV6))
                .toList();
        rules.addAll(byFamily("%s daddr %s accept", join(local, Ranges.UNROUTABLE, lans(route -> true))));
        rules.add("counter drop");
        chain("confine", "filter hook postrouting priority filter", rules);
    }

    @SafeVarargs
    private static <T> List<T> join(Collection<T>... parts) {
        List<T> all = new ArrayList<>();
        for (Collection<T> part : parts) {
            all.addAll(part);
        }
        return all;
    }

    private void chain(String name, String hook, List<String> rules) {
        chains.append(NftText.chain(name, hook, rules));
    }
}
