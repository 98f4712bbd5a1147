package dev.weft.agent.routing;

import dev.weft.controlplane.Topic;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.rules.MemberNames;
import java.net.Inet6Address;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * What a router, an exit or a gateway tells the members that it cannot carry.
 *
 * @param causes by duty and address family, such as {@code exit6}, or by the range of one route
 */
public record ForwardingFaults(Map<String, String> causes) {
    public static final ForwardingFaults NONE = new ForwardingFaults(Map.of());
    public static final String KEY = "faults";
    public static final Topic<ForwardingFaults> TOPIC =
            new Topic<>("forwarding", false, ForwardingFaults::causes, (key, fields) -> new ForwardingFaults(fields));

    /** A firewall drops the packets. */
    public static final String FILTER = "filter";

    /** The agent cannot set up the forwarding. */
    public static final String SETUP = "setup";

    /** The kernel forwards no IPv6. */
    public static final String OFF = "off";

    /** The kernel refuses the packets, or their interface has no link. */
    public static final String NO_ROUTE = "no-route";

    /** The kernel would send the packets or their replies the wrong way. */
    public static final String MISROUTED = "misrouted";

    /** The router has lost that network. */
    public static final String DISCONNECTED = "disconnected";

    /** More would not fit into a fact; beyond this, all routes of their address families count as failing. */
    private static final int MAX_RANGES = 8;

    public ForwardingFaults {
        causes = Map.copyOf(causes);
    }

    /**
     * Collects the faults of a machine.
     *
     * @param byRoute the causes that concern single routes
     * @param cause gives the cause for one of its duties in IPv4 or IPv6, if that fails
     */
    public static ForwardingFaults of(
            Topology topology, Map<Offer, String> byRoute, BiFunction<Flow.Duty, Boolean, Optional<String>> cause) {
        Map<String, String> causes = new TreeMap<>();
        byRoute.forEach((route, found) -> causes.put(
                byRoute.size() > MAX_RANGES
                        ? field(Flow.Duty.ROUTE, route.range().isIpv4())
                        : route.key(),
                found));
        for (boolean ipv4 : new boolean[] {true, false}) {
            for (Flow.Duty duty : Flow.Duty.values()) {
                if (has(topology, duty, ipv4)) {
                    cause.apply(duty, ipv4).ifPresent(found -> causes.put(field(duty, ipv4), found));
                }
            }
        }
        return new ForwardingFaults(causes);
    }

    private static boolean has(Topology topology, Flow.Duty duty, boolean ipv4) {
        return switch (duty) {
            case ROUTE ->
                topology.ownRoutes().stream().anyMatch(route -> route.lan().isIpv4() == ipv4);
            // These are stated by range.
            case CONTAINERS -> false;
            case EXIT -> topology.isExit();
            case GUESTS -> !topology.ownGuests().isEmpty();
            // Members find out by themselves that a relay drops their packets, and choose another.
            case RELAY -> false;
        };
    }

    /** Adds routes whose packets a firewall drops, as far as they fit. */
    public ForwardingFaults withFiltered(List<Offer> routes) {
        Map<String, String> all = new TreeMap<>(causes);
        routes.stream()
                .limit(Math.max(0, MAX_RANGES - causes.size()))
                .forEach(route -> all.putIfAbsent(route.key(), FILTER));
        return new ForwardingFaults(all);
    }

    /** Why packets for this host are not carried. */
    public Optional<String> reason(Offer offer, IpPrefix host) {
        return offer.isExit() ? reason(field(Flow.Duty.EXIT, host.isIpv4())) : reason(offer);
    }

    /** What a member has stated. */
    public static ForwardingFaults statedBy(NodeId member, View view) {
        return view.facts().statedBy(member, TOPIC, KEY).orElse(NONE);
    }

    private static String field(Flow.Duty duty, boolean ipv4) {
        return duty.name().toLowerCase(Locale.ROOT) + (ipv4 ? "4" : "6");
    }

    /** Whether a gateway passes nothing of this address family between its guests and other hosts. */
    public boolean dropsGuests(boolean ipv4) {
        return ofGuests(ipv4).isPresent();
    }

    public Optional<String> ofGuests(boolean ipv4) {
        return reason(field(Flow.Duty.GUESTS, ipv4));
    }

    /** Why an offer is not carried. An exit that lacks only IPv6 still carries. */
    public Optional<String> reason(Offer offer) {
        return reason(offer.key())
                .or(() -> reason(field(
                        offer.isExit() ? Flow.Duty.EXIT : Flow.Duty.ROUTE,
                        offer.range().isIpv4())));
    }

    /** The member's own words are never shown, so that it cannot put text on other machines' screens. */
    private Optional<String> reason(String field) {
        return Optional.ofNullable(causes.get(field)).map(cause -> switch (cause) {
            case DISCONNECTED -> "it is not connected to that network";
            case FILTER -> "its firewall drops packets that it should pass ('sudo weft doctor --fix' there)";
            case NO_ROUTE -> "it has no working route there ('weft status' there says more)";
            case MISROUTED -> "it routes the packets or their replies the wrong way ('weft status' there says more)";
            case OFF -> "its kernel forwards no IPv6 ('sudo weft doctor --fix' there)";
            case SETUP -> "its agent cannot set up the forwarding ('weft status' there says why)";
            default -> "of a fault that 'weft status' there names";
        });
    }

    /**
     * A sentence about an exit or a gateway that fails in one address family or in both.
     *
     * @param subject such as "the exit cloud"
     * @param withIpv6 whether anybody would miss IPv6
     */
    public Optional<String> note(Flow.Duty duty, String subject, boolean withIpv6) {
        return reason(field(duty, true))
                .map(reason -> subject + " does not work, because " + reason)
                .or(() -> reason(field(duty, false))
                        .filter(_ -> withIpv6)
                        .map(reason -> subject + " carries IPv4 only, because " + reason));
    }

    /** Whether a member has IPv6 on the internet, or no IPv4 in the mesh. */
    public static boolean usesIpv6(View view) {
        return view.members().stream()
                .filter(MemberNames::isCurrent)
                .anyMatch(member -> member.meshIp4() == null
                        || member.endpoints().stream()
                                .anyMatch(at -> at.address() instanceof Inet6Address && !Contact.isPrivate(at)));
    }
}
