package dev.weft.agent.reconcile.desired;

import static dev.weft.agent.reconcile.desired.NftText.TCP_OR_UDP;
import static dev.weft.agent.reconcile.desired.NftText.quoted;

import dev.weft.agent.hosts.NameDuties;
import dev.weft.agent.kernel.Footprint;
import dev.weft.agent.routing.Flow;
import dev.weft.agent.routing.Topology;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.routing.Offer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generates the part of an nftables table that counts each {@link Flow} on both sides of the other packet filters. */
final class FlowCounters {
    /** After Weft's own filters, and before iptables, ufw and Docker (0) and firewalld (10). */
    private static final String BEFORE = "filter - 5";

    private static final String AFTER = "filter + 300";

    /** Around the raw table, in which Docker 28 drops packets for containers, and the mangle table. */
    private static final String BEFORE_RAW = "raw - 10";

    private static final String AFTER_MANGLE = "mangle + 20";

    private record Match(Flow.Counted counted, String selector) {}

    private final List<Match> prerouting = new ArrayList<>();
    private final List<Match> forward = new ArrayList<>();
    private final List<Match> input = new ArrayList<>();

    private FlowCounters() {}

    /** For a relay's table. */
    static String ofRelay(String meshInterface) {
        FlowCounters counters = new FlowCounters();
        counters.forward.add(new Match(
                new Flow.Counted(Flow.RELAYED, true),
                "meta nfproto ipv4 iifname \"%1$s\" oifname \"%1$s\"".formatted(meshInterface)));
        return counters.text();
    }

    /** For the table of a router, an exit or a gateway. */
    static String of(RoutingLayout layout) {
        Topology topology = layout.topology();
        Footprint names = layout.names();
        FlowCounters counters = new FlowCounters();
        String inside = quoted(List.of(names.meshInterface(), names.guestInterface()));
        String mesh = quoted(List.of(names.meshInterface()));
        String guests = quoted(List.of(names.guestInterface()));
        String outwards = "iifname " + inside + " oifname != " + inside;
        String inwards = "iifname != " + inside + " oifname " + inside;
        String dns = " " + TCP_OR_UDP + "dport " + NameDuties.DNS_PORT;

        List<IpPrefix> lans = topology.ownLans(route -> true);
        byRange(counters.forward, Flow.ROUTED, outwards + " ct state new %s daddr %s", lans);
        byRange(counters.forward, Flow.ROUTED_REPLIES, inwards + " ct direction reply %s saddr %s", lans);
        List<IpPrefix> sites = topology.ownLans(route -> !route.masquerade());
        byRange(counters.forward, Flow.FROM_SITE, inwards + " ct state new %s saddr %s", sites);
        String arriving = "iifname " + inside + " %s daddr %s fib daddr type != local";
        byRange(
                counters.prerouting,
                Flow.CONTAINERS_RAW,
                arriving,
                layout.containerRoutes().stream().map(Offer::range).toList());
        byRange(
                counters.prerouting,
                Flow.ROUTED_RAW,
                arriving,
                topology.ownRoutes().stream().map(Offer::range).toList());
        if (topology.isExit()) {
            // A container's published port is not the internet.
            String untranslated = " ct status & dnat == 0";
            add(counters.forward, Flow.TO_INTERNET, outwards + " ct state new" + untranslated);
            add(counters.forward, Flow.INTERNET_REPLIES, inwards + " ct direction reply" + untranslated);
            add(counters.input, Flow.EXIT_DNS, "iifname " + mesh + dns);
        }
        if (!topology.ownGuests().isEmpty()) {
            add(counters.forward, Flow.FROM_GUESTS, "iifname " + guests + " oifname " + inside);
            add(counters.forward, Flow.TO_GUESTS, "iifname " + mesh + " oifname " + guests);
            add(counters.input, Flow.GUEST_DNS, "iifname " + guests + dns);
            add(
                    counters.input,
                    Flow.GUEST_TUNNELS,
                    "udp dport " + layout.inputs().settings().guestPort());
        }
        return counters.text();
    }

    private static void byRange(List<Match> matches, Flow flow, String pattern, List<IpPrefix> ranges) {
        for (boolean ipv4 : new boolean[] {true, false}) {
            NftText.perRange(
                            pattern,
                            ranges.stream()
                                    .filter(range -> range.isIpv4() == ipv4)
                                    .toList())
                    .forEach(selector -> matches.add(new Match(new Flow.Counted(flow, ipv4), selector)));
        }
    }

    private static void add(List<Match> matches, Flow flow, String selector) {
        for (boolean ipv4 : new boolean[] {true, false}) {
            Flow.Counted counted = new Flow.Counted(flow, ipv4);
            matches.add(new Match(counted, selector + " meta nfproto " + counted.family()));
        }
    }

    private String text() {
        return Stream.of(prerouting, forward, input)
                        .flatMap(List::stream)
                        .flatMap(match -> Stream.of(
                                match.counted().before(), match.counted().after()))
                        .map(name -> "  counter " + name + " { }\n")
                        .collect(Collectors.joining())
                + chains("prerouting", BEFORE_RAW, AFTER_MANGLE, prerouting)
                + chains("forward", BEFORE, AFTER, forward)
                + chains("input", BEFORE, AFTER, input);
    }

    private static String chains(String hook, String before, String after, List<Match> matches) {
        return matches.isEmpty()
                ? ""
                : chain(hook + "_before", hook, before, matches, Flow.Counted::before)
                        + chain(hook + "_after", hook, after, matches, Flow.Counted::after);
    }

    /**
     * The first match counts. Accepting a packet ends only this chain, and lets nothing pass that another one drops.
     */
    private static String chain(
            String name, String hook, String priority, List<Match> matches, Function<Flow.Counted, String> counter) {
        return NftText.chain(
                name,
                "filter hook " + hook + " priority " + priority,
                matches.stream()
                        .map(match -> match.selector() + " counter name " + counter.apply(match.counted()) + " accept")
                        .toList());
    }
}
