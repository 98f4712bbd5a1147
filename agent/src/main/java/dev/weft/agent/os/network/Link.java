package dev.weft.agent.os.network;

import dev.weft.controlplane.identity.IpPrefix;
import java.util.List;

/**
 * A network interface.
 *
 * @param index the kernel's interface index
 * @param name like {@code eth0}
 * @param up whether it is switched on
 * @param loopback whether it is the loopback interface
 * @param mtu in bytes
 * @param addresses all its addresses, link-local ones included
 * @param properties what kind of interface it is
 */
public record Link(
        int index,
        String name,
        boolean up,
        boolean loopback,
        int mtu,
        List<IpPrefix> addresses,
        LinkProperties properties) {
    public Link {
        addresses = List.copyOf(addresses);
    }

    /** Creates a hardware interface. */
    public Link(int index, String name, boolean up, boolean loopback, int mtu, List<IpPrefix> addresses) {
        this(index, name, up, loopback, mtu, addresses, LinkProperties.HARDWARE);
    }

    /** The kernel's interface kind, such as {@code bridge}; empty for hardware. */
    public String kind() {
        return properties.kind();
    }

    /** Whether it may have IPv6 addresses. */
    public boolean carriesIpv6() {
        return properties.carriesIpv6();
    }
}
