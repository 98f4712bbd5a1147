package dev.weft.agent.routing;

import java.util.Locale;

/**
 * A kind of packet that a router, an exit, a gateway or a relay has to pass. Each is counted before and after the other
 * programs' packet filters, which shows whether those drop it.
 */
public enum Flow {
    ROUTED(Duty.ROUTE, "connections to the routed networks"),
    ROUTED_RAW(Duty.ROUTE, "packets for the routed networks before they are routed"),
    CONTAINERS_RAW(Duty.CONTAINERS, "packets for the routed containers before they are routed"),
    ROUTED_REPLIES(Duty.ROUTE, "replies from the routed networks"),
    FROM_SITE(Duty.ROUTE, "connections from the site into the mesh"),
    TO_INTERNET(Duty.EXIT, "connections of the exit's users"),
    INTERNET_REPLIES(Duty.EXIT, "replies to the exit's users"),
    EXIT_DNS(Duty.EXIT, "DNS queries of the exit's users"),
    GUEST_TUNNELS(Duty.GUESTS, "packets for the guests' port"),
    GUEST_DNS(Duty.GUESTS, "DNS queries of guests"),
    FROM_GUESTS(Duty.GUESTS, "packets from guests"),
    TO_GUESTS(Duty.GUESTS, "packets for guests"),
    RELAYED(Duty.RELAY, "relayed packets");

    /** What a machine does for the others. */
    public enum Duty {
        ROUTE,
        /** The routes to its own containers, which Docker may close while the other routes work. */
        CONTAINERS,
        EXIT,
        GUESTS,
        RELAY
    }

    /** The packets of a flow in one address family. */
    public record Counted(Flow flow, boolean ipv4) {
        /** The name of the counter ahead of the other filters. */
        public String before() {
            return name() + "_before";
        }

        /** The name of the counter behind them. */
        public String after() {
            return name() + "_after";
        }

        private String name() {
            return flow.name().toLowerCase(Locale.ROOT) + "_" + family();
        }

        public String family() {
            return ipv4 ? "ipv4" : "ipv6";
        }
    }

    private final Duty duty;
    private final String description;

    Flow(Duty duty, String description) {
        this.duty = duty;
        this.description = description;
    }

    public Duty duty() {
        return duty;
    }

    public String description() {
        return description;
    }
}
