package dev.weft.agent.os.network;

import dev.weft.controlplane.identity.IpPrefix;

/**
 * A route in a certain table.
 *
 * @param mtu 0 for that of the interface
 */
public record TableRoute(IpPrefix destination, String device, int table, int mtu) {
    public static final int MAIN = 254;

    private static final String NO_DEVICE = "";

    /** A route that makes every connection to the destination fail at once. */
    public static TableRoute unreachable(IpPrefix destination) {
        return new TableRoute(destination, NO_DEVICE, MAIN, 0);
    }

    /** The arguments of {@code ip route}. */
    @Override
    public String toString() {
        return (device.equals(NO_DEVICE) ? "unreachable " + destination : destination + " dev " + device)
                + (table == MAIN ? "" : " table " + table)
                + (mtu == 0 ? "" : " mtu " + mtu);
    }
}
