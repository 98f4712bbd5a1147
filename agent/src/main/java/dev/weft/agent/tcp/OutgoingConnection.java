package dev.weft.agent.tcp;

import dev.weft.agent.path.TcpEndpoints;
import java.util.Optional;

/** One attempt to connect to a member that offers TCP, and the connection that results. No method blocks. */
interface OutgoingConnection {
    /** Empty until both ends have proved their keys. */
    Optional<TcpEndpoints> endpoints();

    /** Why it has ended; empty while it has not. */
    Optional<String> failure();

    void close();
}
