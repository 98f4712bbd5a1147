package dev.weft.agent.reconcile;

import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.kernel.ActualInterface;
import dev.weft.agent.kernel.Feature;
import dev.weft.agent.os.InstallHint;
import dev.weft.agent.reconcile.desired.RoutingLayout;
import dev.weft.agent.reconcile.desired.StrandedHosts;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    /**
     * @param dropped the flows that another packet filter drops
     * @param counters the packets that each counter of the tables has seen
     */
    RoutingReport(PassResult result, List<Flow.Counted> dropped, Map<String, Long> counters) {
        this.result = result;
        this.layout = result.desired().routing();
        this.dropped = dropped;
        this.stranded = new StrandedHosts(layout).networks(counters);
    }

    RoutingStatus status() {
        Map<IpPrefix, NodeId> carriers = new TreeMap<>(layout.carriers());
        carriers.entrySet()
                .removeIf(carrier -> !hasRoute(carrier.getKey()) || !carries(carrier.getValue(), carrier.getKey()));
        RoutingLayout.Exit exit = layout.exit();
        return new RoutingStatus(
                layout.topology(),
                carriers,
                layout.carriers().keySet().stream().filter(layout::isLocal).collect(Collectors.toSet()),
                result.isInPlace(Feature.ROUTING) ? layout.preferredHosts() : List.of(),
                layout.inputs().host().essentials(),
                exit == null ? null : exit.member(),
                exit != null && hasRoute(Offer.EXIT.range()) ? exit.addresses().get(0) : null,
                result.isInPlace(Feature.ROUTING),
                gateway(),
                ForwardingFaults.of(layout.inputs().topology(), layout.disconnected(), this::cause)
                        .withFiltered(layout.containerRoutes().stream()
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
        return Optional.of(ForwardingFaults.OFF).filter(off -> !ipv4 && !forwardsIpv6());
    }

    private boolean forwardsIpv6() {
        return layout.inputs().host().forwardsIpv6();
    }

    /** @param deafInterfaces finds the interfaces that ignore router advertisements while the machine forwards IPv6 */
    List<Finding> findings(Supplier<List<String>> deafInterfaces) {
        List<Finding> findings = new ArrayList<>();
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
        if (!result.desired().kernel().rules().isEmpty()) {
            layout.blockingPriority()
                    .ifPresent(
                            priority -> findings.add(
                                    Code.ROUTE_CONFLICT.found(
                                            "the routing rule of another VPN at priority " + priority
                                                    + " takes the traffic of routes, exits and"
                                                    + " guests, and leaves no room ahead of it; give it a priority above 26000 ('ip rule' shows it)")));
        }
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
        if (topology.isExit() || !topology.ownGuests().isEmpty()) {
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
