package dev.weft.agent.os.network;

import dev.weft.controlplane.identity.IpPrefix;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/**
 * A unicast route of any table.
 *
 * @param destination the range; prefix length 0 for a default route
 * @param device the outgoing interface; empty if there are several
 * @param hasCarrier false while that interface's cable is out, which leaves the route in place
 * @param metric of two routes to the same range, the one with the lower metric wins
 * @param gateway null if the range is reached directly
 */
public record Route(
        IpPrefix destination,
        String device,
        int table,
        boolean hasCarrier,
        int metric,
        @Nullable InetAddress gateway) {
    /** A working route of the main table. */
    public Route(IpPrefix destination, String device) {
        this(destination, device, TableRoute.MAIN, true, 0, null);
    }

    /** Whether it is the default route, or one of the very wide ones with which other VPNs override that. */
    public boolean isDefault() {
        return destination.prefixLength() <= UnderlayRoutes.MAX_DEFAULT_PREFIX_LENGTH;
    }

    /** {@code 10.86.0.0/24 dev eth0}. */
    @Override
    public String toString() {
        return destination + (device.isEmpty() ? "" : " dev " + device);
    }
}
