package dev.weft.agent.os.network;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Identifies interfaces that lead only to this machine's containers, virtual machines and other overlays, whose
 * addresses are unreachable from outside. The kernel's interface kind is more reliable than the name, which is
 * arbitrary.
 */
final class InnerLinks {
    private static final Set<String> INNER_KINDS = Set.of(
            "tun",
            "wireguard",
            "vxlan",
            "geneve",
            "gre",
            "gretap",
            "ip6gre",
            "ip6gretap",
            "erspan",
            "ipip",
            "sit",
            "ip6tnl",
            "vti",
            "vti6",
            "xfrm",
            "dummy",
            "ifb",
            "openvswitch");

    /** For drivers that do not report their kind, and interfaces recognizable only by name. */
    private static final Pattern INNER_NAMES = Pattern.compile(
            "(docker|veth|virbr|vnet|vmnet|vboxnet|lxc|lxd|incus|cni|podman|flannel|cilium|cali|weave|kube|tun|tap|wg"
                    + "|tailscale|zt).*");

    private final List<Link> all;

    InnerLinks(List<Link> all) {
        this.all = all;
    }

    boolean isInner(Link link) {
        LinkProperties properties = link.properties();
        return switch (properties.kind()) {
            // A bridge with a hardware port is the machine's uplink, whatever its name.
            case "bridge" ->
                all.stream().noneMatch(port -> port.properties().master() == link.index() && isHardware(port));
            case "veth" ->
                properties.master() != 0
                        || properties.isPairHere()
                        || INNER_NAMES.matcher(link.name()).matches();
            default ->
                INNER_KINDS.contains(properties.kind())
                        || INNER_NAMES.matcher(link.name()).matches();
        };
    }

    private static boolean isHardware(Link port) {
        return Set.of("", "bond", "team", "vlan").contains(port.properties().kind())
                && !INNER_NAMES.matcher(port.name()).matches();
    }
}
