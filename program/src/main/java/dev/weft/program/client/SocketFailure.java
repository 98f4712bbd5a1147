package dev.weft.program.client;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.AccessDeniedException;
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
