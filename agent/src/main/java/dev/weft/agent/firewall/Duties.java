package dev.weft.agent.firewall;

import dev.weft.controlplane.identity.IpPrefix;
import java.util.List;

/**
 * What a machine does for the other members.
 *
 * @param lans the real addresses of the networks that it routes
 * @param sites those among them whose hosts may begin connections
 */
public record Duties(List<IpPrefix> lans, List<IpPrefix> sites, boolean isExit, boolean isGateway, boolean isRelay) {
    public static final Duties NONE = new Duties(List.of(), List.of(), false, false, false);
}
