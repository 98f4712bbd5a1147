package dev.weft.program.client;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Why an exchange with the agent failed. Each program names its own remedy for the first two causes. */
public enum SocketFailure {
    NO_PERMISSION,
    NO_AGENT,
    OTHER;

    /** Finds the cause of an exception from {@link SocketExchange}. */
    public static SocketFailure of(Path socket, IOException e) {
        if (e instanceof SocketTimeoutException) {
            return OTHER;
        }
        String message = String.valueOf(e.getMessage());
        Path folder = socket.toAbsolutePath().getParent();
        if (e instanceof AccessDeniedException
                || message.contains("Permission denied")
                || (folder != null && Files.isDirectory(folder) && !Files.isExecutable(folder))) {
            return NO_PERMISSION;
        }
        if (!Files.exists(socket) || message.contains("Connection refused") || message.contains("No such file")) {
            return NO_AGENT;
        }
        return OTHER;
    }

    /** The message for a failure of the kind {@link #OTHER}. */
    public static String describe(Path socket, IOException e) {
        return e instanceof SocketTimeoutException
                ? "the agent on " + socket + " does not answer: see its log"
                : "talking to the agent on " + socket + " failed: " + e.getMessage();
    }
}
