package dev.weft.controlplane;

import dev.weft.controlplane.identity.AddressBytes;
import dev.weft.controlplane.identity.AddressText;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/**
 * An underlay address and UDP port at which a node may be reached. A hint, never a promise.
 *
 * @param address an IPv4 or IPv6 address, without a name and without a scope
 * @param port 1 to 65535
 */
public record Endpoint(InetAddress address, int port) implements Comparable<Endpoint> {
    public Endpoint {
        if (port < 1 || port > 65535) {
            throw new IllegalArgumentException("port " + port + " is not between 1 and 65535");
        }
        address = AddressBytes.toAddress(address.getAddress());
    }

    /**
     * Parses {@code 192.0.2.1:51820} or {@code [2001:db8::1]:51820}. Never queries DNS.
     *
     * @throws IllegalArgumentException when the text is not of that form
     */
    public static Endpoint parse(String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 1) {
            throw new IllegalArgumentException("'" + text + "' is not ADDRESS:PORT");
        }
        String host = text.substring(0, colon);
        boolean bracketed = host.startsWith("[") && host.endsWith("]");
        if (bracketed) {
            host = host.substring(1, host.length() - 1);
        } else if (host.indexOf(':') >= 0) {
            throw new IllegalArgumentException("'" + text + "': write an IPv6 address in brackets");
        }
        int port;
        try {
            port = Integer.parseInt(text.substring(colon + 1));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("'" + text + "' has no valid port", e);
        }
        return new Endpoint(parseAddress(host), port);
    }

    /**
     * Parses a literal IPv4 or IPv6 address. Never queries DNS.
     *
     * @throws IllegalArgumentException if the text is not a literal address
     */
    public static InetAddress parseAddress(String text) {
        return AddressText.parse(text);
    }

    public static Endpoint of(InetSocketAddress socketAddress) {
        return new Endpoint(socketAddress.getAddress(), socketAddress.getPort());
    }

    public InetSocketAddress toSocketAddress() {
        return new InetSocketAddress(address, port);
    }

    @Override
    public int compareTo(Endpoint other) {
        int order = java.util.Arrays.compareUnsigned(address.getAddress(), other.address.getAddress());
        return order != 0 ? order : Integer.compare(port, other.port);
    }

    /** {@code 192.0.2.1:51820} or {@code [2001:db8:0:0:0:0:0:1]:51820}. */
    @Override
    public String toString() {
        String host = address.getHostAddress();
        return host.indexOf(':') >= 0 ? "[" + host + "]:" + port : host + ":" + port;
    }
}
