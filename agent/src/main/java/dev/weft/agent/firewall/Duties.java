package dev.weft.agent.firewall;

import dev.weft.controlplane.identity.IpPrefix;
import java.util.List;

/**
 * What a machine does for the other members.
 *
 * @param ranges the networks that it routes, as the members address them
 * @param lans their real addresses
 * @param sites those among them whose hosts may begin connections
 */
public record Duties(
        List<IpPrefix> ranges,
        List<IpPrefix> lans,
        List<IpPrefix> sites,
        boolean isExit,
        boolean isGateway,
        boolean isRelay) {
    public static final Duties NONE = new Duties(List.of(), List.of(), List.of(), false, false, false);
}
