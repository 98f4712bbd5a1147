package dev.weft.agent.routing;

import dev.weft.agent.reconcile.RoutingReconciler;
import dev.weft.agent.reconcile.plan.Flow;
import dev.weft.agent.reconcile.plan.RoutingBuilder;
import dev.weft.agent.reconcile.plan.Topology;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Offer;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a router, an exit or a gateway tells the members that it cannot carry.
 *
 * @param causes by duty and address family, such as {@code exit6}
 */
public record ForwardingFaults(Map<String, String> causes) {
    public static final ForwardingFaults NONE = new ForwardingFaults(Map.of());
    public static final String KEY = "faults";
    public static final Topic<ForwardingFaults> TOPIC =
            new Topic<>("forwarding", false, ForwardingFaults::causes, (key, fields) -> new ForwardingFaults(fields));

    private static final String FILTER = "filter";
    private static final String SETUP = "setup";
    private static final String OFF = "off";

    public ForwardingFaults {
        causes = Map.copyOf(causes);
    }

    /** Those of this machine, as its last pass found them. */
    public static ForwardingFaults of(Snapshot snapshot, RoutingMachine machine) {
        RoutingReconciler.State state = machine.state();
        RoutingBuilder routing = state.routing();
        if (routing == null) {
            return NONE;
        }
        boolean canFilter = machine.canFilter();
        Topology topology =
                canFilter ? routing.topology() : Topology.of(snapshot.view(), snapshot.self(), machine.epochSeconds());
        boolean onlyGuestsFail = !topology.ownGuests().isEmpty() && state.gateway() == null;
        Map<String, String> causes = new TreeMap<>();
        for (boolean ipv4 : new boolean[] {true, false}) {
            for (Flow.Duty duty : Flow.Duty.values()) {
                if (!has(topology, duty, ipv4)) {
                    continue;
                }
                if (!canFilter || (!state.trouble().isEmpty() && (duty == Flow.Duty.GUESTS || !onlyGuestsFail))) {
                    causes.put(field(duty, ipv4), SETUP);
                } else if (state.dropped().stream()
                        .anyMatch(drop -> drop.flow().duty() == duty && drop.ipv4() == ipv4)) {
                    causes.put(field(duty, ipv4), FILTER);
                } else if (!ipv4 && !routing.site().forwardsIpv6()) {
                    causes.put(field(duty, false), OFF);
                }
            }
        }
        return new ForwardingFaults(causes);
    }

    private static boolean has(Topology topology, Flow.Duty duty, boolean ipv4) {
        return switch (duty) {
            case ROUTE ->
                topology.ownRoutes().stream().anyMatch(route -> route.lan().isIpv4() == ipv4);
            case EXIT -> topology.isExit();
            case GUESTS -> !topology.ownGuests().isEmpty();
            // Members find out by themselves that a relay drops their packets, and choose another.
            case RELAY -> false;
        };
    }

    /** What a member has stated. */
    public static ForwardingFaults statedBy(NodeId member, View view) {
        return view.facts().statedBy(member, TOPIC, KEY).orElse(NONE);
    }

    private static String field(Flow.Duty duty, boolean ipv4) {
        return duty.name().toLowerCase(Locale.ROOT) + (ipv4 ? "4" : "6");
    }

    /** Why an offer is not carried. An exit that lacks only IPv6 still carries. */
    Optional<String> reason(Offer offer) {
        return reason(
                offer.isExit() ? Flow.Duty.EXIT : Flow.Duty.ROUTE, offer.range().isIpv4());
    }

    /** The member's own words are never shown, so that it cannot put text on other machines' screens. */
    Optional<String> reason(Flow.Duty duty, boolean ipv4) {
        return Optional.ofNullable(causes.get(field(duty, ipv4))).map(cause -> switch (cause) {
            case FILTER -> "its firewall drops packets that it should pass ('sudo weft doctor --fix' there)";
            case OFF -> "its kernel forwards no IPv6 ('sudo weft doctor --fix' there)";
            case SETUP -> "its agent cannot set up the forwarding ('weft status' there says why)";
            default -> "of a fault that 'weft status' there names";
        });
    }

    /**
     * A sentence about an exit or a gateway that fails in one address family or in both.
     *
     * @param subject such as "the exit cloud"
     */
    Optional<String> note(Flow.Duty duty, String subject) {
        return reason(duty, true)
                .map(reason -> subject + " does not work, because " + reason)
                .or(() -> reason(duty, false).map(reason -> subject + " carries IPv4 only, because " + reason));
    }
}
