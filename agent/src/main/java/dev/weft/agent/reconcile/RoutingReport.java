package dev.weft.agent.reconcile;

import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.kernel.ActualInterface;
import dev.weft.agent.kernel.Feature;
import dev.weft.agent.os.InstallHint;
import dev.weft.agent.reconcile.desired.RoutingLayout;
import dev.weft.agent.reconcile.desired.StrandedHosts;
import dev.weft.agent.reconcile.desired.WayCheck;
import dev.weft.agent.routing.Flow;
import dev.weft.agent.routing.ForwardingFaults;
import dev.weft.agent.routing.RoutingStatus;
import dev.weft.agent.routing.Topology;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Gateway;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.program.command.Remedy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says what routes, exits and guests do on this machine, from what a pass has read back. */
final class RoutingReport {
    private final PassResult result;
    private final RoutingLayout layout;
    private final List<Flow.Counted> dropped;
    private final List<IpPrefix> stranded;
    private final WayCheck ways;
    private final Map<Offer, String> causes = new LinkedHashMap<>();
    private final Map<IpPrefix, String> diverted = new TreeMap<>();
    private final List<Finding> ofWays = new ArrayList<>();
    private final ForwardingFaults faults;

    /**
     * @param dropped the flows that another packet filter drops
     * @param counters the packets that each counter of the tables has seen
     */
    RoutingReport(PassResult result, List<Flow.Counted> dropped, Map<String, Long> counters, WayCheck ways) {
        this.result = result;
        this.layout = result.desired().routing();
        this.dropped = dropped;
        this.stranded = new StrandedHosts(layout).networks(counters);
        this.ways = ways;
        layout.disconnected().forEach(route -> causes.put(route, ForwardingFaults.DISCONNECTED));
        if (result.isInPlace(Feature.ROUTING) && result.isInPlace(Feature.MESH)) {
            checkOwnRoutes();
            checkUsedRoutes();
        }
        this.faults = ForwardingFaults.of(layout.inputs().topology(), causes, this::cause);
    }

    private void checkOwnRoutes() {
        for (Offer route : layout.topology().ownRoutes()) {
            if (!causes.containsKey(route) && (route.lan().isIpv4() || forwardsIpv6())) {
                ways.ofRoute(route).ifPresent(fault -> causes.put(route, note(route.key(), fault)));
            }
        }
    }

    private void checkUsedRoutes() {
        Stream.concat(layout.carriers().keySet().stream(), Stream.of(Offer.EXIT.range()))
                .filter(this::hasRoute)
                .forEach(range -> ways.besideMesh(range).ifPresent(fate -> {
                    diverted.put(
                            range,
                            "another program's routing rule on this machine takes the packets ('ip rule' shows it)");
                    ofWays.add(Code.WAY_BLOCKED.found("this machine's packets for "
                            + (range.prefixLength() == 0 ? "the internet" : Ranges.text(range))
                            + " do not enter the mesh: they " + fate));
                }));
    }

    private String note(String what, WayCheck.Fault fault) {
        ofWays.add(Code.WAY_BLOCKED.found("this machine does not carry " + what + ", because " + fault.evidence()));
        return fault.cause();
    }

    RoutingStatus status() {
        Map<IpPrefix, NodeId> carriers = new TreeMap<>(layout.carriers());
        carriers.entrySet()
                .removeIf(carrier -> !hasRoute(carrier.getKey()) || !carries(carrier.getValue(), carrier.getKey()));
        RoutingLayout.Exit exit = layout.exit();
        return new RoutingStatus(
                layout.topology(),
                carriers,
                Set.copyOf(layout.winningNetworks()),
                layout.carriers().keySet().stream().filter(layout::isResidentIn).collect(Collectors.toSet()),
                result.isInPlace(Feature.ROUTING) ? layout.preferredHosts() : List.of(),
                layout.mistakenHosts(),
                diverted,
                layout.inputs().host().essentials(),
                exit == null ? null : exit.member(),
                exit != null && hasRoute(Offer.EXIT.range()) ? exit.addresses().get(0) : null,
                result.isInPlace(Feature.ROUTING),
                gateway(),
                faults.withFiltered(layout.containerRoutes().stream()
                        .filter(route -> dropped.contains(new Flow.Counted(
                                Flow.CONTAINERS_RAW, route.range().isIpv4())))
                        .toList()));
    }

    private boolean hasRoute(IpPrefix range) {
        return result.desired().kernel().routes().keySet().stream()
                .anyMatch(route -> route.destination().equals(range)
                        && !route.isUnreachable()
                        && result.actual().routing().routes().contains(route));
    }

    private boolean carries(NodeId router, IpPrefix range) {
        return layout.inputs()
                .snapshot()
                .view()
                .member(router)
                .map(member -> result.mesh().peers().get(member.wireguardKey()))
                .filter(peer -> peer.allowedIps().contains(range))
                .isPresent();
    }

    private @Nullable Gateway gateway() {
        ActualInterface guests = result.actual().of(layout.names().guestInterface());
        return guests.publicKey()
                .filter(key -> guests.up()
                        && guests.listenPort() == layout.inputs().settings().guestPort())
                .map(key -> Gateway.receiving(
                        key,
                        guests.listenPort(),
                        layout.topology().ownGuests().stream()
                                .filter(guest -> guests.peers().containsKey(guest.key()))
                                .toList()))
                .orElse(null);
    }

    private Optional<String> cause(Flow.Duty duty, boolean ipv4) {
        boolean isSetUp = layout.topology().forwards()
                && result.isInPlace(Feature.ROUTING)
                && (duty != Flow.Duty.GUESTS || result.isInPlace(Feature.GUESTS));
        if (!isSetUp) {
            return Optional.of(ForwardingFaults.SETUP);
        } else if (dropped.stream().anyMatch(drop -> drop.flow().duty() == duty && drop.ipv4() == ipv4)) {
            return Optional.of(ForwardingFaults.FILTER);
        }
        if (!ipv4 && !forwardsIpv6()) {
            return Optional.of(ForwardingFaults.OFF);
        } else if (duty == Flow.Duty.ROUTE || !result.isInPlace(Feature.MESH)) {
            return Optional.empty();
        }
        boolean isExit = duty == Flow.Duty.EXIT;
        // Many an exit has no IPv6, which is no trouble.
        return (isExit ? ways.ofExit(ipv4) : ways.ofGuests(ipv4))
                .map(fault ->
                        ipv4 ? note(isExit ? "its exit's traffic" : "its guests' traffic", fault) : fault.cause());
    }

    private boolean forwardsIpv6() {
        return layout.inputs().host().forwardsIpv6();
    }

    /** @param deafInterfaces finds the interfaces that ignore router advertisements while the machine forwards IPv6 */
    List<Finding> findings(Supplier<List<String>> deafInterfaces) {
        List<Finding> findings = new ArrayList<>(ofWays);
        String failures = Stream.of(Feature.GUESTS, Feature.ROUTING)
                .flatMap(feature -> Stream.ofNullable(result.failures().get(feature)))
                .collect(Collectors.joining("; "));
        if (!failures.isEmpty()) {
            findings.add(Code.ROUTING_FAILED.found("routes, guests or the exit cannot be set up: " + failures));
        } else if (layout.inputs().topology().forwards() && !result.isInPlace(Feature.ACCESS)) {
            findings.add(Code.ROUTING_FAILED.found(
                    "this machine forwards nothing, because it cannot use nftables; if nft is missing: "
                            + InstallHint.of("nft")));
        }
        layout.inputs().settings().choices().preferred().stream()
                .filter(host -> layout.inputs().host().essentials().contains(host))
                .forEach(host -> findings.add(Code.PREFERENCE_IGNORED.found(Ranges.text(host)
                        + " stays in the local network, because it is this machine's gateway or its own address")));
        layout.disconnected()
                .forEach(
                        route -> findings.add(
                                Code.NETWORK_UNREACHABLE.found(
                                        "this machine does not carry " + route.key()
                                                + ", because it is not connected to that network: the cable is out, or its address is gone")));
        layout.mistakenHosts().stream()
                .findFirst()
                .ifPresent(host -> findings.add(Code.PREFERENCE_IGNORED.found("the name of " + Ranges.text(host)
                        + " does not resolve here, because this machine's own network needs that address")));
        for (IpPrefix lan : stranded) {
            findings.add(Code.HOSTS_STRANDED
                    .found("the hosts in " + Ranges.text(lan)
                            + " have no internet while their gateway, this machine, uses an exit")
                    .mendedBy(Remedy.here(
                            "To let them share it", "weft route add " + Ranges.text(lan) + " --site-to-site")));
        }
        if (!dropped.isEmpty()) {
            findings.add(Code.FORWARDING_BLOCKED.found("a firewall on this machine drops " + describeDropped()));
        }
        if (layout.topology().forwards()) {
            findings.addAll(forwardsIpv6() ? ofAdvertisements(deafInterfaces.get()) : ofMissingIpv6());
        }
        return findings;
    }

    private List<Finding> ofMissingIpv6() {
        Topology topology = layout.topology();
        List<Finding> findings = new ArrayList<>();
        topology.ownRoutes().stream()
                .filter(route -> !route.lan().isIpv4())
                .forEach(route -> findings.add(Code.IPV6_NOT_FORWARDED.found(
                        "this machine routes " + route.key() + ", but its kernel forwards no IPv6")));
        if ((topology.isExit() || !topology.ownGuests().isEmpty())
                && ForwardingFaults.usesIpv6(layout.inputs().snapshot().view())) {
            findings.add(Code.IPV4_ONLY.found("this machine's kernel forwards no IPv6, so "
                    + (topology.isExit() ? "the users of its exit" : "its guests") + " have IPv4 only"));
        }
        return findings;
    }

    private static List<Finding> ofAdvertisements(List<String> deaf) {
        return deaf.isEmpty()
                ? List.of()
                : List.of(Code.ADVERTISEMENTS_IGNORED.found(
                        "since this machine forwards IPv6, it ignores router advertisements on "
                                + String.join(" and ", deaf)
                                + ", and loses its IPv6 default route; it needs accept_ra=2"));
    }

    private String describeDropped() {
        return dropped.stream()
                .map(Flow.Counted::flow)
                .distinct()
                .map(flow -> flow.description() + (dropped.contains(new Flow.Counted(flow, true)) ? "" : " over IPv6"))
                .collect(Collectors.joining(", and "));
    }
}
