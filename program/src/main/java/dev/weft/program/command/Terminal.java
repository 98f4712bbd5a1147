package dev.weft.program.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * Detects whether a standard stream is a terminal. Asks the kernel, because Java's console cannot tell the three
 * streams apart.
 */
public final class Terminal {
    public static final int INPUT = 0;
    public static final int OUTPUT = 1;
    public static final int ERRORS = 2;

    private Terminal() {}

    public static boolean is(int descriptor) {
        String target = target(descriptor);
        return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty") || target.equals("/dev/console");
    }

    /** Whether the stream is a pipe, whose reader may stop early. */
    public static boolean isPipe(int descriptor) {
        return target(descriptor).startsWith("pipe:");
    }

    private static String target(int descriptor) {
        try {
            return Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor))
                    .toString();
        } catch (IOException e) {
            return "";
        }
    }

    /** Allows colour only on a terminal that supports it, unless the user has opted out (see no-color.org). */
    public static boolean wantsColour(boolean refused, Map<String, String> environment) {
        return !refused
                && environment.getOrDefault("NO_COLOR", "").isEmpty()
                && !environment.getOrDefault("TERM", "").equals("dumb")
                && is(OUTPUT);
    }
}
