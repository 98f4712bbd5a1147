package dev.weft.agent.announcement;

import dev.weft.agent.portmap.PortMapping;
import dev.weft.controlplane.Endpoint;
import java.net.InetAddress;
import java.util.List;

/**
 * What the last announcement was made from, for threads other than the agent's loop.
 *
 * @param endpoints where this machine's WireGuard may be reached
 * @param runsTwice whether another machine runs with the same keys
 * @param maxServices besides those that follow from the settings
 */
public record OwnState(
        List<InetAddress> addresses,
        List<Endpoint> endpoints,
        PortMapping mapping,
        boolean isRelay,
        boolean runsTwice,
        int maxServices) {

    public static final OwnState UNKNOWN = new OwnState(List.of(), List.of(), PortMapping.PENDING, false, false, 0);
}
