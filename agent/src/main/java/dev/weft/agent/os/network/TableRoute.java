package dev.weft.agent.os.network;

import dev.weft.controlplane.identity.IpPrefix;
import java.util.List;

/**
 * A route in a certain table.
 *
 * @param mtu 0 for that of the interface
 * @param metric 0 for the default of the address family
 * @param isOnLink whether its scope is "link"
 */
public record TableRoute(IpPrefix destination, String device, int table, int mtu, int metric, boolean isOnLink) {
    public static final int MAIN = 254;

    private static final String NO_DEVICE = "";

    /** The kernel looks for a new route's gateway among the routes on a link, and a routed host is none. */
    public TableRoute(IpPrefix destination, String device, int table, int mtu, int metric) {
        this(
                destination,
                device,
                table,
                mtu,
                metric,
                destination.isIpv4() && !device.equals(NO_DEVICE) && table == MAIN);
    }

    public TableRoute(IpPrefix destination, String device, int table, int mtu) {
        this(destination, device, table, mtu, 0);
    }

    /** A route that makes every connection to the destination fail at once. */
    public static TableRoute unreachable(IpPrefix destination) {
        return unreachable(destination, MAIN, 0);
    }

    public static TableRoute unreachable(IpPrefix destination, int table, int metric) {
        return new TableRoute(destination, NO_DEVICE, table, 0, metric);
    }

    public boolean isUnreachable() {
        return device.equals(NO_DEVICE);
    }

    /** What the kernel tells routes apart by: {@code ip route replace} overwrites the route that has the same. */
    public List<Object> key() {
        return List.of(destination, table, metric);
    }

    /** The arguments of {@code ip route}. */
    public String words() {
        return this + (metric == 0 ? "" : " metric " + metric);
    }

    @Override
    public String toString() {
        return (isUnreachable() ? "unreachable " + destination : destination + " dev " + device)
                + (table == MAIN ? "" : " table " + table)
                + (mtu == 0 ? "" : " mtu " + mtu);
    }
}
