package dev.weft.controlplane.identity;

import java.net.InetAddress;
import java.net.UnknownHostException;

/** Builds an address from its bytes alone, without a host name or the interface that it was seen on. */
public final class AddressBytes {
    private AddressBytes() {}

    /** Takes 4 or 16 bytes. */
    public static InetAddress toAddress(byte[] bytes) {
        try {
            return InetAddress.getByAddress(bytes);
        } catch (UnknownHostException e) {
            throw new IllegalStateException(e);
        }
    }
}
