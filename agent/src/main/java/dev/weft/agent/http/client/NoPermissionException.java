package dev.weft.agent.http.client;

import dev.weft.agent.http.connection.SocketException;
import dev.weft.program.client.SocketFailure;
import java.nio.file.Path;

/** This user may not use the socket. */
public final class NoPermissionException extends SocketException {
    private static final long serialVersionUID = 1L;

    NoPermissionException(Path socket, Throwable cause) {
        super(
                "no permission to use " + socket + ": only root and the group '" + SocketFailure.group(socket)
                        + "' have it",
                cause);
    }
}
