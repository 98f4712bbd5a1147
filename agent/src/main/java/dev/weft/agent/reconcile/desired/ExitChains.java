package dev.weft.agent.reconcile.desired;

import static dev.weft.agent.reconcile.desired.NftText.DNS;
import static dev.weft.agent.reconcile.desired.NftText.TCP_OR_UDP;
import static dev.weft.agent.reconcile.desired.NftText.chain;
import static dev.weft.agent.reconcile.desired.NftText.join;
import static dev.weft.agent.reconcile.desired.NftText.perRange;
import static dev.weft.agent.reconcile.desired.NftText.quoted;
import static dev.weft.agent.reconcile.desired.NftText.toResolver;

import dev.weft.agent.hosts.NameDuties;
import dev.weft.agent.kernel.Footprint;
import dev.weft.agent.os.UnderlayUser;
import dev.weft.agent.routing.Topology;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.routing.Ranges;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generates the chains of a machine that uses an exit, for its {@link RoutingTable} and its {@link BootTable}. */
final class ExitChains {
    private static final String PASS_EXIT = "meta mark set meta mark | " + Marks.BESIDE_EXIT;

    /** A network that claims wider ranges as local is trying to draw traffic out of the tunnel. */
    private static final int WIDEST_PUBLIC_LAN_IPV4 = 16;

    private static final int WIDEST_PUBLIC_LAN_IPV6 = 48;

    /**
     * With br_netfilter, the frames that a bridge passes between its ports come by too, such as those of virtual
     * machines. Unlike routed packets they have no input interface here, and unlike the machine's own they have a
     * foreign source and their Ethernet header.
     */
    static final String BRIDGED = "meta oifkind \"bridge\" iif 0 fib saddr type != local @ll,96,16 != 0 accept";

    /** The flag "recursion desired" is off, as in the queries of a resolver that starts at the root servers. */
    private static final String ITERATIVE = "udp dport 53 @th,80,8 & 1 == 0 ";

    /** How many of the servers that such a resolver has asked are remembered, in each address family. */
    private static final int MAX_AUTHORITIES = 1_024;

    private static final int AUTHORITY_SECONDS = 10;

    private final RoutingLayout layout;
    private final Topology topology;
    private final Footprint names;
    private final OwnNetworks own;
    private final String inside;

    ExitChains(RoutingLayout layout) {
        this.layout = layout;
        this.topology = layout.topology();
        this.names = layout.names();
        this.own = new OwnNetworks(layout.host());
        this.inside = quoted(List.of(names.meshInterface(), names.guestInterface()));
    }

    /** @param exit its mesh addresses */
    String text(List<InetAddress> exit) {
        return authorities("ip", "ipv4_addr")
                + authorities("ip6", "ipv6_addr")
                + redirectingDns(exit)
                + markingReplies()
                + confinement()
                + new StrandedHosts(layout).chains();
    }

    private String markingReplies() {
        List<String> rules = join(
                List.of("iifname " + inside + " accept"),
                perRange("%s saddr %s jump from_nearby", own.nearby()),
                List.of(
                        Marks.clearing(Marks.BESIDE_EXIT),
                        "ct direction reply " + PASS_EXIT,
                        // For a container's published port, a strict rp_filter must find the route that the reply
                        // takes.
                        "fib daddr type local " + PASS_EXIT));
        return chain("from_nearby", perRange("%s daddr %s fib daddr type != local accept", own.nearby()))
                + chain("replies", "filter hook prerouting priority dstnat - 10", rules);
    }

    private static String authorities(String family, String type) {
        return "  set authorities_" + family + " { type " + type + "; size " + MAX_AUTHORITIES
                + "; flags dynamic, timeout; timeout " + AUTHORITY_SECONDS + "s; }\n";
    }

    /**
     * No other server can answer in an authority's place, so those queries pass through the exit as they are. A long
     * answer is fetched again by TCP, whose first packet shows no flag.
     */
    private static List<String> sparingAuthorities() {
        return Stream.concat(
                        Stream.of("ip", "ip6")
                                .flatMap(family -> Stream.of(
                                        ITERATIVE + "update @authorities_%1$s { %1$s daddr }".formatted(family),
                                        "tcp dport 53 %1$s daddr @authorities_%1$s accept".formatted(family))),
                        Stream.of(ITERATIVE + "accept"))
                .toList();
    }

    /**
     * Ahead of routing, a frame that a bridge only passes on looks like any packet. It is recognized by a sender that
     * this machine has no route to, or a server on the same bridge.
     */
    private List<String> sparingOthersQueries() {
        return List.of(
                "iifname " + quoted(join(List.of(names.meshInterface(), names.guestInterface()), own.unserved()))
                        + " accept",
                "meta iifkind \"bridge\" " + DNS + "fib saddr . iif oif missing accept",
                "meta iifkind \"bridge\" " + DNS + "fib daddr . iif oif exists accept");
    }

    /**
     * Sends the questions for other resolvers to the exit's, unless they are reached through the mesh. The translations
     * of other programs come first, such as that of a cluster's DNS service.
     */
    private String redirectingDns(List<InetAddress> exit) {
        List<String> spared = join(
                List.of("fib daddr type local accept"),
                perRange("%s daddr %s accept", layout.containerRanges()),
                sparingAuthorities());
        // The machine's own network may have the same range, and only the route tells them apart.
        String inMesh = "oifname \"" + names.meshInterface() + "\" %s daddr %s accept";
        List<IpPrefix> ranges = join(topology.mesh(), layout.carriers().keySet());
        List<String> toExit =
                exit.stream().map(address -> DNS + toResolver(address)).toList();
        // The agent passes on what the kernel cannot: a socket for a link-local server is tied to its interface, and no
        // packet changes its address family.
        List<String> linkLocal =
                List.of("ip6 daddr fe80::/10 " + DNS + "dnat ip6 to ip6 saddr : " + NameDuties.DNS_PORT);
        List<String> otherFamily = exit.stream().anyMatch(Inet4Address.class::isInstance)
                ? List.of()
                : List.of(DNS + toResolver(NameDuties.LOOPBACK));
        return chain(
                        "own_dns",
                        "nat hook output priority -99",
                        join(agentTraffic(), spared, perRange(inMesh, ranges), linkLocal, toExit, otherFamily))
                + chain(
                        "containers_dns",
                        "nat hook prerouting priority dstnat + 1",
                        join(sparingOthersQueries(), spared, perRange("fib daddr " + inMesh, ranges), toExit))
                + chain(
                        "dns_source",
                        "nat hook postrouting priority srcnat - 1",
                        List.of("oifname \"" + names.meshInterface() + "\" iifname != " + inside
                                + " ct status dnat masquerade"));
    }

    private List<String> agentTraffic() {
        int user = layout.inputs().settings().user();
        return user == UnderlayUser.NONE ? List.of() : List.of("meta skuid " + user + " accept");
    }

    /**
     * Accepts what enters a tunnel, what carries the tunnels, what the agent needs in order to recover, and what is not
     * this machine's at all.
     */
    List<String> exemptions() {
        String ports = layout.ownPorts().stream().map(String::valueOf).collect(Collectors.joining(", "));
        return join(
                List.of(
                        "oifname " + quoted(List.of("lo", names.meshInterface(), names.guestInterface())) + " accept",
                        "udp sport { " + ports + " } accept",
                        BRIDGED),
                agentTraffic());
    }

    /** The chain that lets nothing leave beside the tunnel but the tunnel itself, replies, and local traffic. */
    String confinement() {
        Collision collision = layout.collision();
        // The agent is exempt, but the questions that it passes on for others are not.
        List<String> rules = join(
                perRange(
                        "oifname != " + quoted(List.of("lo", names.meshInterface())) + " %s daddr %s " + TCP_OR_UDP
                                + "dport " + NameDuties.DNS_PORT + " drop",
                        topology.mesh()),
                exemptions());
        rules.addAll(perRange(
                "%s daddr %s drop",
                collision.exists()
                        ? join(collision.kept(), List.of(topology.mesh().get(1)))
                        : topology.mesh()));
        rules.addAll(RoutingTable.acceptingContainers(layout, "oifname"));
        if (!own.uplinks().isEmpty()) {
            // It comes from outside, for a host behind this machine.
            rules.add("iifname %1$s oifname != %1$s accept".formatted(quoted(own.uplinks())));
        }
        List<IpPrefix> routed = own.routedRanges();
        // A cluster's DNS service leads to a pod on any of its nodes.
        rules.addAll(perRange("ct status dnat %s daddr %s accept", routed));
        rules.addAll(List.of(
                "ct direction reply accept",
                // The kernel does not know who began a connection that is older than this table, such as an SSH
                // session.
                "tcp flags & (syn | ack) != syn tcp sport < 32768 accept",
                TCP_OR_UDP + "dport { 53, 853 } drop"));
        List<IpPrefix> local = layout.host().onLink().stream()
                .filter(lan -> Ranges.isPrivate(lan)
                        || lan.prefixLength() >= (lan.isIpv4() ? WIDEST_PUBLIC_LAN_IPV4 : WIDEST_PUBLIC_LAN_IPV6))
                .toList();
        rules.addAll(perRange(
                "%s daddr %s accept",
                join(local, routed, collision.localRanges(), Ranges.UNROUTABLE, topology.ownLans(route -> true))));
        rules.add("counter drop");
        return chain("confine", "filter hook postrouting priority filter", rules);
    }
}
