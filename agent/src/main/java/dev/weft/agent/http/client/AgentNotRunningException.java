package dev.weft.agent.http.client;

import dev.weft.agent.http.connection.SocketException;
import dev.weft.program.command.Remedy;
import java.nio.file.Path;

/** No agent is listening on the socket. */
public final class AgentNotRunningException extends SocketException implements Remedy.Known {
    private static final long serialVersionUID = 1L;

    private final transient Remedy remedy;

    public AgentNotRunningException(Path socket, Throwable cause) {
        this("no agent listens on " + socket, Remedy.PERSON, cause);
    }

    /** Takes a more specific reason. */
    public AgentNotRunningException(String reason, Remedy remedy, Throwable cause) {
        super(reason, cause);
        this.remedy = remedy;
    }

    @Override
    public Remedy remedy() {
        return remedy;
    }
}
