package dev.weft.agent.os;

import com.sun.jna.StringArray;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Replaces this process with another program, like {@code exec} in a shell. The program then has sole use of the
 * terminal, including Ctrl-C and Ctrl-Z, and the parent process receives its exit code.
 */
final class ProcessExec {
    private static final int LAST_STANDARD_DESCRIPTOR = 2;
    private static final int SIGNAL_SET_BYTES = 128;

    private ProcessExec() {}

    /** See {@link ProcessRunner#become}. */
    static int become(List<String> command, Map<String, String> environment) {
        List<String> assignments = environment.entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue())
                .toList();
        // The JVM blocks a signal in its threads, and the program would inherit that mask.
        LibC.sigprocmask(LibC.SIG_SETMASK, new byte[SIGNAL_SET_BYTES], null);
        // Other JVM threads may open files at any time, not always with close-on-exec. Give this thread its own
        // descriptor table, which the program inherits. If the call is forbidden, only a file opened at the last moment
        // can leak.
        LibC.unshare(LibC.CLONE_FILES);
        markCloseOnExec();
        LibC.execvpe(command.get(0), strings(command), strings(assignments));
        return LibC.errorNumber();
    }

    private static StringArray strings(List<String> all) {
        return new StringArray(all.toArray(String[]::new), StandardCharsets.UTF_8.name());
    }

    /** Marks the JVM's own files close-on-exec; the program has no use for them. */
    private static void markCloseOnExec() {
        try (Stream<Path> open = Files.list(Path.of("/proc/thread-self/fd"))) {
            open.map(path -> Integer.parseInt(path.getFileName().toString()))
                    .filter(descriptor -> descriptor > LAST_STANDARD_DESCRIPTOR)
                    .forEach(descriptor -> LibC.fcntl(descriptor, LibC.F_SETFD, LibC.FD_CLOEXEC));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
