package dev.weft.agent.http.client;

import dev.weft.agent.http.connection.SocketException;
import java.nio.file.Path;

/** No agent is listening on the socket. */
public final class AgentNotRunningException extends SocketException {
    private static final long serialVersionUID = 1L;

    public AgentNotRunningException(Path socket, Throwable cause) {
        super("no agent listens on " + socket, cause);
    }

    /** Takes a more specific reason. */
    public AgentNotRunningException(String reason, Throwable cause) {
        super(reason, cause);
    }
}
