package dev.weft.chat;

import dev.weft.chat.core.step.FileLimits;
import java.nio.file.Path;

/**
 * The user's settings for the chat.
 *
 * @param stateFolder keys and store
 * @param agentSocket where the agent of this machine listens
 * @param port the chat's port on the mesh addresses
 * @param keptPerAuthor how many messages of each author are kept; 0 for as many as before
 * @param keptDays how many days messages are kept; 0 for as long as before
 * @param files how much space files may use
 * @param leftFree how many bytes of disk space files must leave free
 */
public record ChatSettings(
        Path stateFolder,
        Path agentSocket,
        int port,
        int keptPerAuthor,
        int keptDays,
        FileLimits files,
        long leftFree) {
    public static final int DEFAULT_PORT = 51824;
    public static final long DEFAULT_LEFT_FREE = 1_000_000_000;

    /** Uses the default limits for files. */
    public ChatSettings(Path stateFolder, Path agentSocket, int port, int keptPerAuthor, int keptDays) {
        this(stateFolder, agentSocket, port, keptPerAuthor, keptDays, FileLimits.DEFAULT, DEFAULT_LEFT_FREE);
    }
}
