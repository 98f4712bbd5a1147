package dev.weft.agent.os.network;

import dev.weft.controlplane.identity.IpPrefix;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the other VPNs that run beside the machine's uplink. One that has a default route is the uplink. The others may
 * choose the mesh as their own path, and then packets go round for ever if a tunnel runs inside them.
 */
public final class SideVpns {
    private static final Set<String> KINDS = Set.of("tun", "wireguard");
    private static final Pattern NAMES = Pattern.compile("(tailscale|zt).*");

    private SideVpns() {}

    static boolean isVpn(Link link) {
        return KINDS.contains(link.properties().kind())
                || NAMES.matcher(link.name()).matches();
    }

    /** This machine's addresses in them. */
    public static Set<InetAddress> addresses(List<Link> links, List<Route> routes) {
        Set<String> uplinks =
                routes.stream().filter(Route::isDefault).map(Route::device).collect(Collectors.toSet());
        return links.stream()
                .filter(link -> isVpn(link) && !uplinks.contains(link.name()))
                .flatMap(link -> link.addresses().stream())
                .map(IpPrefix::address)
                .collect(Collectors.toSet());
    }
}
