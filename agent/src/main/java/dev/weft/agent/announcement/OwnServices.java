package dev.weft.agent.announcement;

import dev.weft.controlplane.Service;
import dev.weft.controlplane.invite.NamedEndpoint;
import dev.weft.controlplane.invite.TcpUrl;
import java.util.Set;

/** The services that an agent announces by itself. */
public final class OwnServices {
    /** Advertises a member's metrics endpoint. */
    public static final String METRICS = "weft-metrics";

    /** Services that are derived from the settings and cannot be announced any other way. */
    public static final Set<String> FOLLOWING_SETTINGS =
            Set.of(METRICS, Service.RELAY, Service.MESH, NamedEndpoint.SERVICE, TcpUrl.SERVICE);

    private OwnServices() {}
}
