package dev.weft.controlplane.nodeplane.delivery;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.AddressBytes;
import dev.weft.controlplane.identity.IpPrefix;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * An address of this machine on a LAN.
 *
 * @param own with the prefix length of that LAN
 * @param interfaceIndex the kernel's
 */
public record LanAddress(IpPrefix own, int interfaceIndex) {
    private static final int MAX_BROADCAST_PREFIX_LENGTH = 30;
    /** Every host is in this group, so switches pass it on. */
    public static final InetAddress ALL_NODES = Endpoint.parseAddress("ff02::1");

    /** The address that reaches all neighbours, if there is one. */
    Optional<InetSocketAddress> everybody(int port) {
        if (own.isIpv4()) {
            ByteBuffer bytes = ByteBuffer.wrap(own.address().getAddress());
            bytes.putInt(0, bytes.getInt(0) | (-1 >>> own.prefixLength()));
            return own.prefixLength() > MAX_BROADCAST_PREFIX_LENGTH
                    ? Optional.empty()
                    : Optional.of(new InetSocketAddress(AddressBytes.toAddress(bytes.array()), port));
        }
        try {
            // Of an interface's many IPv6 addresses, the link-local one stands for all.
            return own.address().isLinkLocalAddress()
                    ? Optional.of(new InetSocketAddress(
                            Inet6Address.getByAddress(null, ALL_NODES.getAddress(), interfaceIndex), port))
                    : Optional.empty();
        } catch (UnknownHostException e) {
            throw new IllegalStateException(e);
        }
    }
}
