package dev.weft.agent.routing;

import dev.weft.agent.portmap.PortMapping;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import java.util.Map;
import java.util.Optional;

/**
 * What a gateway's home router has said about the guests' port. The owner who writes a guest's file needs to know.
 *
 * @param outer empty if the router does not forward the port
 */
public record GuestMapping(Optional<Endpoint> outer) {
    private static final String KEY = "guests";
    private static final String FIELD = "outer";
    private static final String NONE = "none";

    static final Topic<GuestMapping> TOPIC = new Topic<>(
            "port-mapping",
            false,
            mapping -> Map.of(FIELD, mapping.outer().map(Endpoint::toString).orElse(NONE)),
            (key, fields) -> new GuestMapping(Optional.of(Topic.required(fields, FIELD))
                    .filter(text -> !text.equals(NONE))
                    .map(Endpoint::parse)));

    /** Empty if the member is not a gateway, or no router answers it. */
    public static Optional<GuestMapping> of(NodeId member, View view) {
        return view.facts().statedBy(member, TOPIC, KEY);
    }

    /**
     * Tells the members what has changed.
     *
     * @return false while the router's answer for the guests is still to come
     */
    public static boolean announce(ControlPlane controlPlane, boolean isGateway, PortMapping mapping) {
        if (isGateway
                && mapping.state() == PortMapping.State.MAPPED
                && mapping.guests().equals(PortMapping.Guests.NOT_ASKED)) {
            return false;
        }
        Snapshot snapshot = controlPlane.snapshot();
        GuestMapping now = isGateway && mapping.state() != PortMapping.State.UNANSWERED
                ? new GuestMapping(mapping.guests().outer())
                : null;
        if (!mapping.equals(PortMapping.PENDING)
                && !of(snapshot.self(), snapshot.view()).equals(Optional.ofNullable(now))) {
            Statements.state(controlPlane, TOPIC, KEY, now);
        }
        return true;
    }
}
