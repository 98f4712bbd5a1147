package dev.weft.agent.http.connection;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Where the agent listens.
 *
 * @param socket the Unix socket, with full access
 * @param chatSocket the Unix socket for the chat; null if there is none
 * @param local the TCP address for the programs and browsers of this machine; null if disabled
 * @param meshMetricsPort TCP port on the mesh addresses, for metrics and health; 0 if disabled
 */
public record ListenAddresses(
        Path socket, @Nullable Path chatSocket, @Nullable InetSocketAddress local, int meshMetricsPort) {
    /** Without a socket for the chat. */
    public ListenAddresses(Path socket, @Nullable InetSocketAddress local, int meshMetricsPort) {
        this(socket, null, local, meshMetricsPort);
    }

    /** The Unix socket only. */
    public static ListenAddresses on(Path socket) {
        return new ListenAddresses(socket, null, 0);
    }
}
