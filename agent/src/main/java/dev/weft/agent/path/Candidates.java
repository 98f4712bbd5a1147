package dev.weft.agent.path;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.View;
import dev.weft.controlplane.invite.Contact;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Where one member may be, best first.
 *
 * @param control for its agent. They are tried when they change, and then along with the endpoints that it announces
 * @param wireguard for its tunnel
 * @param isUrgent whether its agent is also called there every second, as opening a path through two NATs requires. The
 *     source must limit how long it asks for that
 */
public record Candidates(List<Endpoint> control, List<Endpoint> wireguard, boolean isUrgent) {
    /** No candidates. */
    public static final Candidates NONE = new Candidates(List.of(), List.of(), false);

    public Candidates {
        control = control.stream().distinct().limit(Contact.MAX_ENDPOINTS).toList();
        wireguard = wireguard.stream().distinct().limit(Contact.MAX_ENDPOINTS).toList();
    }

    /** Whether another machine can have this address. One inside the mesh would send the tunnel through itself. */
    public static boolean isUsable(InetAddress address, View view) {
        boolean isInside = address instanceof Inet4Address ipv4
                ? !view.networkName().isEmpty() && view.ipv4Range().contains(ipv4)
                : view.ipv6Range().contains((Inet6Address) address);
        return !isInside
                && !address.isLoopbackAddress()
                && !address.isAnyLocalAddress()
                && !address.isMulticastAddress();
    }

    Candidates usableIn(View view) {
        Predicate<Endpoint> isUsable = endpoint -> isUsable(endpoint.address(), view);
        return new Candidates(
                control.stream().filter(isUsable).toList(),
                wireguard.stream().filter(isUsable).toList(),
                isUrgent);
    }

    Candidates before(Candidates others) {
        return new Candidates(
                Stream.concat(control.stream(), others.control.stream()).toList(),
                Stream.concat(wireguard.stream(), others.wireguard.stream()).toList(),
                isUrgent || others.isUrgent);
    }
}
