package dev.weft.agent.cli.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;

/** Whoever has typed sudo, and will want to copy the file that a command has written. */
public final class SudoUser {
    private SudoUser() {}

    /** Gives that user the file. Does nothing without sudo. */
    public static void give(Path file, Map<String, String> environment) {
        try {
            int user = Integer.parseUnsignedInt(environment.getOrDefault("SUDO_UID", ""));
            int group = Integer.parseUnsignedInt(environment.getOrDefault("SUDO_GID", ""));
            Files.setAttribute(file, "unix:uid", user, LinkOption.NOFOLLOW_LINKS);
            Files.setAttribute(file, "unix:gid", group, LinkOption.NOFOLLOW_LINKS);
        } catch (NumberFormatException | IOException e) {
            // Also on a file system without owners, or after 'sudo -u'. The file is whole and private all the same.
        }
    }
}
