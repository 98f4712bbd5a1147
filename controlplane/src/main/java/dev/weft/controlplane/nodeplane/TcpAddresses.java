package dev.weft.controlplane.nodeplane;

import dev.weft.controlplane.Endpoint;
import java.net.InetAddress;

/** The loopback addresses at which sockets of this machine stand for members that are reached over TCP. */
public final class TcpAddresses {
    /** For the connection that this machine made. */
    public static final InetAddress OUTGOING = Endpoint.parseAddress("127.84.67.1");

    /** For the connections that it accepted. */
    public static final InetAddress INCOMING = Endpoint.parseAddress("127.84.67.2");

    private TcpAddresses() {}

    public static boolean contain(InetAddress address) {
        return address.equals(OUTGOING) || address.equals(INCOMING);
    }
}
