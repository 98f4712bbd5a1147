package dev.weft.agent.os.network;

import dev.weft.controlplane.identity.IpPrefix;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Recognizes the bridge networks of Docker, Podman and flannel by the names that these give them. They count as part of
 * the machine, so unlike {@link InnerLinks} this must not match an interface that leads to other machines.
 */
public final class ContainerNetworks {
    /**
     * The bit of a packet's mark that a router sets on the way to its routes, and that Docker can be told to accept.
     */
    public static final int ROUTED_MARK = 0x0400_0000;

    private static final Pattern BRIDGE =
            Pattern.compile("docker(0|_gwbridge)|br-[0-9a-f]{12}|(cni-)?podman[0-9]+|cni0");

    private ContainerNetworks() {}

    /** Whether an interface has the name of such a bridge. */
    public static boolean isBridge(String name) {
        return BRIDGE.matcher(name).matches();
    }

    /** The containers' ranges, except those of a bridge that has been given a hardware port. */
    public static List<IpPrefix> ranges(List<Link> links) {
        InnerLinks inner = new InnerLinks(links);
        return links.stream()
                .filter(link -> isBridge(link.name()) && inner.isInner(link))
                .flatMap(link -> link.addresses().stream())
                .filter(own -> !own.address().isLinkLocalAddress())
                .map(IpPrefix::network)
                .toList();
    }

    /** The routes to containers, except those of a bridge that has been made the uplink. */
    public static List<Route> routes(List<Route> all) {
        List<String> uplinks =
                all.stream().filter(Route::isDefault).map(Route::device).toList();
        return all.stream()
                .filter(route -> isBridge(route.device()) && !uplinks.contains(route.device()))
                .filter(route -> !route.destination().address().isLinkLocalAddress())
                .toList();
    }
}
