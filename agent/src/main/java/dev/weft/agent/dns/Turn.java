package dev.weft.agent.dns;

import dev.weft.agent.dns.Handling.Server;
import dev.weft.agent.dns.Handling.Via;
import dev.weft.agent.os.ClientSocket;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;

/**
 * A server's chance to answer a query.
 *
 * @param meshIndex that of the mesh interface, for a server behind a tunnel; 0 if it is missing
 */
record Turn(Server server, int port, int meshIndex, int waitMillis) {
    /** For each server; short enough to try another before a client gives up. */
    static final int WAIT_MILLIS = 2_000;

    /** For servers that are not the network's. */
    static List<Turn> of(List<InetAddress> addresses, int port, Via via) {
        return addresses.stream()
                .map(address -> new Turn(new Server(address, via), port, 0, WAIT_MILLIS))
                .toList();
    }

    /** A new socket has a random port, and receives only from the server. */
    ClientSocket open(boolean isTcp) throws IOException {
        InetSocketAddress address = new InetSocketAddress(server.address(), port);
        return switch (server.via()) {
            case TUNNEL -> ClientSocket.onInterface(meshIndex, address, isTcp);
            case OWN_NETWORK -> ClientSocket.besideExit(address, isTcp);
            case ANY_ROUTE -> ClientSocket.ordinary(address, isTcp);
            case NO_ROUTE -> throw new IOException("no approved route leads there");
        };
    }
}
