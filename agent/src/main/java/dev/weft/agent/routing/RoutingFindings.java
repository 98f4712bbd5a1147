package dev.weft.agent.routing;

import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.http.json.TunnelJson;
import dev.weft.agent.reconcile.ExitChoice;
import dev.weft.agent.reconcile.RoutingReconciler;
import dev.weft.agent.reconcile.plan.Flow;
import dev.weft.agent.reconcile.plan.RoutingBuilder;
import dev.weft.agent.reconcile.plan.Topology;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.OfferedRoute;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** What keeps routes, exits and guests from working on this machine. */
public final class RoutingFindings {
    private RoutingFindings() {}

    public static List<Finding> of(Snapshot snapshot, RoutingMachine machine, Map<PublicKey32, TunnelJson> tunnels) {
        View view = snapshot.view();
        List<Finding> findings = new ArrayList<>();
        RoutingReconciler.State state = machine.state();
        if (!state.trouble().isEmpty()) {
            findings.add(Code.ROUTING_FAILED.found("routes, guests or the exit cannot be set up: " + state.trouble()));
        } else if (!machine.canFilter()
                && Topology.of(view, snapshot.self(), machine.epochSeconds()).forwards()) {
            findings.add(
                    Code.ROUTING_FAILED.found(
                            "this machine forwards nothing, because it cannot use nftables; if nft is missing: apt-get install nftables"));
        }
        List<OfferedRoute> routes = OfferedRoute.in(view);
        for (OfferedRoute route : routes) {
            String router = Decisions.named(view, route.router()).name();
            boolean isOwn = route.router().equals(snapshot.self());
            Offer offer = route.offer();
            if (!route.isApproved() && (isOwn || view.owners().contains(snapshot.self()))) {
                findings.add(Code.ROUTE_UNAPPROVED.found(router + " offers "
                        + (offer.isExit() ? "an exit" : offer.key()) + "; an owner approves it with: weft "
                        + (offer.isExit() ? "exit approve " + router : "route approve " + router + " " + offer.key())));
            } else if (isOwn && !offer.lan().isIpv4() && !machine.passesIpv6()) {
                findings.add(Code.IPV6_NOT_FORWARDED.found("this machine routes " + offer.key()
                        + ", but its kernel forwards no IPv6" + Finding.REPAIRABLE));
            }
        }
        findings.addAll(ofForwarding(state, machine));
        NodeId exit = machine.exit();
        if (exit != null) {
            String name = Decisions.named(view, exit).name();
            String fault = exitFault(view, exit, routes, tunnels);
            findings.add(
                    fault.isEmpty()
                            ? Code.EXIT_IN_USE.found(
                                    "all traffic for the internet leaves at " + name + "; 'weft exit off' ends that")
                            : Code.EXIT_UNUSABLE.found("nothing reaches the internet, because " + fault
                                    + "; 'weft exit off' returns to this machine's own connection"));
        }
        return findings;
    }

    private static List<Finding> ofForwarding(RoutingReconciler.State state, RoutingMachine machine) {
        List<Finding> findings = new ArrayList<>();
        if (!state.dropped().isEmpty()) {
            findings.add(Code.FORWARDING_BLOCKED.found(
                    "a firewall on this machine drops " + describe(state.dropped()) + Finding.REPAIRABLE));
        }
        RoutingBuilder routing = state.routing();
        if (routing == null || !routing.topology().forwards()) {
            return findings;
        }
        if (!machine.passesIpv6()
                && (routing.topology().isExit()
                        || !routing.topology().ownGuests().isEmpty())) {
            findings.add(Code.IPV4_ONLY.found("this machine's kernel forwards no IPv6, so "
                    + (routing.topology().isExit() ? "the users of its exit" : "its guests") + " have IPv4 only"
                    + Finding.REPAIRABLE));
        }
        List<String> deaf = machine.ignoringAdvertisements();
        if (!deaf.isEmpty()) {
            findings.add(Code.ADVERTISEMENTS_IGNORED.found(
                    "since this machine forwards IPv6, it ignores router advertisements on "
                            + String.join(" and ", deaf) + ", and loses its IPv6 default route; it needs accept_ra=2"
                            + Finding.REPAIRABLE));
        }
        return findings;
    }

    private static String describe(List<Flow.Counted> dropped) {
        return dropped.stream()
                .map(Flow.Counted::flow)
                .distinct()
                .map(flow -> flow.description() + (dropped.contains(new Flow.Counted(flow, true)) ? "" : " over IPv6"))
                .collect(Collectors.joining(", and "));
    }

    private static String exitFault(
            View view, NodeId exit, List<OfferedRoute> routes, Map<PublicKey32, TunnelJson> tunnels) {
        String name = Decisions.named(view, exit).name();
        if (exit.equals(ExitChoice.UNREADABLE)) {
            return "the file '" + ExitChoice.FILE + "' in the state folder does not say which exit to use";
        } else if (routes.stream()
                .noneMatch(route -> route.isApproved()
                        && route.offer().isExit()
                        && route.router().equals(exit))) {
            return name + " is no longer an approved exit";
        }
        boolean isDown = view.member(exit)
                .map(member -> tunnels.get(member.wireguardKey()))
                .filter(tunnel -> tunnel.state().equals(TunnelJson.DOWN))
                .isPresent();
        return isDown
                ? "the exit " + name + " does not answer"
                : ForwardingFaults.statedBy(exit, view).reason(Offer.EXIT).isPresent()
                        ? "the exit " + name + " cannot forward ('weft exit' says why)"
                        : "";
    }
}
