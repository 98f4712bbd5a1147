package dev.weft.agent.reconcile.desired;

import dev.weft.agent.kernel.Feature;
import dev.weft.agent.kernel.Footprint;
import dev.weft.agent.os.UnderlayUser;
import dev.weft.agent.os.network.Rule;
import dev.weft.agent.os.network.UnderlayRoutes;
import dev.weft.agent.routing.Topology;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.routing.Offer;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives the routing rules of one address family. The input rules decide what may be forwarded from members and
 * guests. The rules in the interface's block send traffic to routers and to the exit.
 */
final class RoutingRules {
    /** Between the local table (0) and the main one (32766), and ahead of every block. */
    private static final int FIRST_INPUT_PRIORITY = 5_179;

    private static final int INPUT_PRIORITIES = 6;
    private static final String MAIN = Rule.LOOKUP_MAIN;
    private static final String MAIN_WITHOUT_DEFAULT =
            MAIN + " suppress_prefixlength " + UnderlayRoutes.MAX_DEFAULT_PREFIX_LENGTH;
    private static final String LOCAL = "lo";

    private static final List<IpPrefix> IPV4_HALVES =
            List.of(IpPrefix.parse("0.0.0.0/1"), IpPrefix.parse("128.0.0.0/1"));
    private static final List<IpPrefix> IPV6_HALVES = List.of(IpPrefix.parse("::/1"), IpPrefix.parse("8000::/1"));

    /** Neither matches a connection that has no source yet. */
    private static final List<String> ANY_IPV6_SOURCE =
            IPV6_HALVES.stream().map(half -> "from " + half + " ").toList();

    private final RoutingLayout layout;
    private final Footprint names;
    private final IpPrefix mesh;
    private final Set<Rule> rules;
    private final List<IpPrefix> preferred;

    /** The priority right ahead of another VPN's rules; empty if there are none to get ahead of. */
    private final OptionalInt lead;

    private RoutingRules(RoutingLayout layout, IpPrefix mesh, Set<Rule> rules) {
        this.layout = layout;
        this.names = layout.names();
        this.mesh = mesh;
        this.rules = rules;
        this.preferred = layout.preferredHosts().stream()
                .filter(host -> host.isIpv4() == mesh.isIpv4())
                .toList();
        this.lead = OtherVpns.firstPriority(layout, mesh.isIpv4()).stream()
                .filter(first -> first > 0)
                .map(first -> first - 1)
                .findFirst();
    }

    static SortedSet<Rule> of(RoutingLayout layout) {
        SortedSet<Rule> rules = new TreeSet<>();
        for (IpPrefix mesh : layout.meshRanges()) {
            RoutingRules family = new RoutingRules(layout, mesh, rules);
            family.addInputRules();
            if (layout.exit() != null
                    || !layout.remoteRanges().isEmpty()
                    || layout.topology().forwards()) {
                family.addBlock();
                family.getAheadOfOthers();
            }
        }
        layout.otherSysctls().forEach(setting -> rules.add(layout.names().receipt(setting)));
        return rules;
    }

    private void input(int offset, String input, @Nullable IpPrefix destination, String effect) {
        rules.add(new Rule(inputPriority(offset), mesh.isIpv4(), input, destination, effect));
    }

    private int inputPriority(int offset) {
        return Math.min(
                        FIRST_INPUT_PRIORITY,
                        (hasRoom() ? lead.orElse(Integer.MAX_VALUE) : Integer.MAX_VALUE) - INPUT_PRIORITIES)
                + offset;
    }

    /** Whether the input rules fit ahead of another VPN's. */
    private boolean hasRoom() {
        return lead.orElse(Integer.MAX_VALUE) > INPUT_PRIORITIES;
    }

    private boolean isShared() {
        return mesh.isIpv4() && layout.collision().exists();
    }

    private void addInputRules() {
        if (layout.isRelay() && layout.addresses().stream().anyMatch(own -> own.isIpv4() == mesh.isIpv4())) {
            // Mesh traffic goes back out of the same interface, and the owner's network stays closed.
            // Where the range is shared, that takes the relay's table too.
            if (!isShared() || layout.inputs().canWrite(Feature.RELAY)) {
                input(3, names.meshInterface(), mesh, MAIN);
            }
            if (!layout.wouldForward()) {
                // The relay's table passes only replies and published ports. A router's table admits those itself.
                layout.containerRanges().stream()
                        .filter(range -> range.isIpv4() == mesh.isIpv4())
                        .forEach(range -> input(3, names.meshInterface(), range, MAIN));
            }
            input(4, names.meshInterface(), null, Rule.PROHIBIT);
        }
        if (layout.wouldForward()) {
            input(4, names.meshInterface(), null, Rule.PROHIBIT);
        }
        for (String input : layout.forwardingInputs()) {
            input(4, input, null, Rule.PROHIBIT);
            if (layout.forwards()) {
                admit(input);
            }
        }
    }

    /** Lets through what the routing table has admitted. */
    private void admit(String input) {
        String admitted = Rule.marked(Marks.ADMITTED) + " ";
        boolean isExit = layout.topology().isExit();
        boolean isForGuests = input.equals(names.guestInterface());
        if (isExit || isForGuests) {
            layout.topology().ownRoutes().stream()
                    .filter(route -> route.lan().isIpv4() == mesh.isIpv4())
                    .forEach(route -> input(0, input, route.lan(), admitted + MAIN));
        }
        if (isForGuests) {
            input(1, input, null, admitted + "lookup " + names.routesTable());
        }
        // An exit's users leave as the machine's own traffic does, which may be through another VPN.
        input(2, input, null, admitted + (isExit ? "goto " + inputPriority(5) : MAIN));
        if (isExit) {
            input(5, input, null, Rule.NOP);
        }
    }

    /**
     * Whatever another program's rules are for, such as several uplinks, they know nothing of the mesh. So what this
     * machine sends from its mesh address gets ahead of them all, and so does what it forwards.
     */
    private void getAheadOfOthers() {
        layout.host().routing().otherRules().stream()
                .filter(rule -> rule.ipv4() == mesh.isIpv4() && !rule.lasts())
                .mapToInt(Rule::priority)
                .filter(first -> first > 0 && first < names.priority(0))
                .min()
                .ifPresent(first -> {
                    for (IpPrefix own : layout.addresses()) {
                        ahead(
                                first,
                                LOCAL,
                                own.isIpv4(),
                                null,
                                "from " + IpPrefix.host(own.address()) + " " + names.jump());
                    }
                    if (layout.forwards()) {
                        forwardAheadOf(first);
                    }
                });
    }

    private void forwardAheadOf(int first) {
        Topology topology = layout.topology();
        String admitted = Rule.marked(Marks.ADMITTED) + " ";
        for (IpPrefix range : NftText.join(topology.devices(), layout.carriers().keySet())) {
            ahead(first, "", range.isIpv4(), range, admitted + names.jump());
            // The replies from the machine's own address in a routed network.
            if (!topology.ownRoutes().isEmpty()) {
                ahead(first, LOCAL, range.isIpv4(), range, names.jump());
            }
        }
        for (Offer own : topology.ownRoutes()) {
            layout.forwardingInputs()
                    .forEach(input ->
                            ahead(first, input, own.lan().isIpv4(), own.lan(), admitted + MAIN_WITHOUT_DEFAULT));
        }
        layout.mappedRoutes().forEach(own -> ahead(first, LOCAL, own.range().isIpv4(), own.range(), names.jump()));
    }

    private void ahead(int first, String input, boolean ipv4, @Nullable IpPrefix destination, String effect) {
        if (ipv4 == mesh.isIpv4()) {
            rules.add(new Rule(first - 1, ipv4, input, destination, effect));
        }
    }

    private void block(int offset, String input, @Nullable IpPrefix destination, String effect) {
        rules.add(new Rule(names.priority(offset), mesh.isIpv4(), input, destination, effect));
    }

    /** Brings these packets to the block past another VPN's rules, and leaves all others to that VPN. */
    private void lead(String input, @Nullable IpPrefix destination, String selector) {
        // What comes from members must not get past the input rules.
        String safe = hasRoom() || !(layout.isRelay() || layout.wouldForward()) ? input : LOCAL;
        lead.ifPresent(
                priority -> rules.add(new Rule(priority, mesh.isIpv4(), safe, destination, selector + names.jump())));
    }

    private void exempt(int offset, String input, String selector) {
        block(offset, input, null, selector + " " + MAIN);
        lead(input, null, selector + " ");
    }

    private void addBlock() {
        layout.ownPorts().forEach(port -> exempt(0, "", "ipproto 17 sport " + port));
        exempt(1, LOCAL, Rule.marked(Rule.UNDERLAY_MARK, ~Rule.UNDERLAY_MARK));
        int user = layout.inputs().settings().user();
        if (user != UnderlayUser.NONE) {
            exempt(1, LOCAL, "uidrange " + user + "-" + user);
        }
        if (!mesh.isIpv4() && layout.marksIpv6Sources()) {
            String fromMesh = Rule.marked(Marks.FROM_MESH, Marks.CILIUM_MAGIC);
            block(0, LOCAL, null, fromMesh + " lookup " + names.routesTable());
            block(0, LOCAL, null, fromMesh + " lookup " + names.exitTable());
        }
        layout.remoteRanges().stream()
                .filter(range -> range.isIpv4() == mesh.isIpv4() && !layout.isLocal(range))
                .forEach(this::prefer);
        preferred.forEach(this::preferHost);
        // Otherwise every route of the machine's own wins, except those that stand for its default route.
        block(3, "", null, MAIN_WITHOUT_DEFAULT);
        block(4, "", null, "lookup " + names.routesTable());
        if (layout.exit() != null) {
            addExit();
        }
    }

    /** Lets a range win over the machine's wider routes, though not over those that are as narrow. */
    private void prefer(IpPrefix range) {
        List<IpPrefix> parts = List.of(range);
        for (IpPrefix inner : layout.remoteRanges()) {
            if (range.contains(inner) && !range.equals(inner)) {
                parts = parts.stream()
                        .flatMap(part -> part.minus(inner).stream())
                        .toList();
            }
        }
        for (IpPrefix host : preferred) {
            parts = parts.stream().flatMap(part -> part.minus(host).stream()).toList();
        }
        parts.forEach(part -> block(1, "", part, MAIN + " suppress_prefixlength " + (range.prefixLength() - 1)));
        sendToRouter(range);
    }

    private void preferHost(IpPrefix host) {
        // A local host with that address still gets its replies.
        layout.host().onLink().stream()
                .filter(lan -> lan.contains(host))
                .forEach(lan -> block(1, "", host, "from " + lan + " " + MAIN));
        sendToRouter(host);
    }

    private void sendToRouter(IpPrefix range) {
        block(2, "", range, "lookup " + names.routesTable());
        lead("", range, "");
    }

    private void addExit() {
        // The kernel takes a rule without a destination for a duplicate of one that has one, and refuses it.
        (mesh.isIpv4() ? IPV4_HALVES : IPV6_HALVES).forEach(half -> lead("", half, ""));
        if (mesh.isIpv4()) {
            // Multicast and broadcast, with which printers and the like are found.
            block(3, "", IpPrefix.parse("224.0.0.0/3"), MAIN);
        }

        // A new connection has no source address yet. One with an address of another interface is a reply, which
        // leaves where its request came in; the nftables table drops whatever else has such a source.
        String toExit = " goto " + names.priority(8);
        (isShared() ? layout.addresses().stream().filter(IpPrefix::isIpv4) : Stream.of(mesh))
                .forEach(source -> block(6, LOCAL, null, "from " + source + toExit));
        if (mesh.isIpv4()) {
            block(6, LOCAL, null, "from 0.0.0.0/32" + toExit);
        }
        // A socket may have any mark, so that counts only once the machine's new connections have been sent on.
        for (String source : mesh.isIpv4() ? List.of("") : ANY_IPV6_SOURCE) {
            block(7, LOCAL, null, source + MAIN);
            block(7, "", null, source + Rule.marked(Marks.BESIDE_EXIT) + " " + MAIN);
        }
        block(8, "", null, "lookup " + names.exitTable());
        // The route in that table goes with the interface.
        block(9, "", null, Rule.PROHIBIT);
    }
}
