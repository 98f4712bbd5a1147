package dev.weft.agent.os.machine;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;

/** Sends a small packet through the tunnel to trigger a WireGuard handshake. */
@FunctionalInterface
public interface Nudger {
    /** Never fails and never blocks for long; whether it helped shows in the handshakes. */
    void nudge(List<InetAddress> meshAddresses);

    /** Opens a socket for the datagrams that open a NAT. */
    default StandInSocket openStandIn() throws IOException {
        throw new IOException("this machine has no sockets");
    }
}
