package dev.weft.program.client;

import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;

/** Why an exchange with the agent failed. Each program names its own remedy for the first two causes. */
public enum SocketFailure {
    NO_PERMISSION,
    NO_AGENT,
    OTHER;

    /** Finds the cause of an exception from {@link SocketExchange}. */
    public static SocketFailure of(Path socket, IOException e) {
        return switch (e) {
            // Java reports a lack of permission to connect as a failure to bind.
            case BindException _ -> NO_PERMISSION;
            case ConnectException _ -> NO_AGENT;
            case SocketTimeoutException _ -> OTHER;
            default -> Files.exists(socket) ? OTHER : NO_AGENT;
        };
    }

    /** The group that may use the socket, as far as this user can see. */
    public static String group(Path socket) {
        for (Path folder = socket.toAbsolutePath().getParent(); folder != null; folder = folder.getParent()) {
            try {
                return Files.readAttributes(folder, PosixFileAttributes.class)
                        .group()
                        .getName();
            } catch (IOException e) {
                // A folder above keeps this user out, so its group is the one that counts.
            }
        }
        return "root";
    }

    /** The message for a failure of the kind {@link #OTHER}. */
    public static String describe(Path socket, IOException e) {
        return e instanceof SocketTimeoutException
                ? "the agent on " + socket + " does not answer: see its log"
                : "talking to the agent on " + socket + " failed: " + e.getMessage();
    }
}
