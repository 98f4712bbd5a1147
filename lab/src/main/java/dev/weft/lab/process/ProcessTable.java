package dev.weft.lab.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads {@code /proc}. A process may vanish at any moment, so an unreadable file means that it is gone.
 *
 * <p>Zombies count as gone: they stay forever on a machine whose init process does not reap orphans.
 */
public final class ProcessTable {
    private static final Path PROC = Path.of("/proc");

    private ProcessTable() {}

    /** The running process with this PID. */
    public static Optional<ProcessMark> mark(long pid) {
        return read(pid, "stat").flatMap(stat -> mark(pid, stat));
    }

    static Optional<ProcessMark> mark(long pid, String stat) {
        // The command in parentheses may itself contain spaces and parentheses.
        String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1);
        // The state is that of the first thread; files and ports stay open until the last one has ended.
        boolean gone = (fields[0].equals("Z") || fields[0].equals("X")) && Integer.parseInt(fields[17]) <= 1;
        return gone ? Optional.empty() : Optional.of(new ProcessMark(pid, Long.parseLong(fields[19])));
    }

    public static boolean runs(ProcessMark mark) {
        return mark(mark.pid()).filter(mark::equals).isPresent();
    }

    /** The first 15 characters of the name of the process's current program. */
    public static String programName(long pid) {
        return read(pid, "comm").map(String::strip).orElse("");
    }

    /** The network namespace that the process is in, {@code net:[4026531840]}. */
    public static Optional<String> networkNamespace(long pid) {
        try {
            return Optional.of(
                    Files.readSymbolicLink(PROC.resolve(pid + "/ns/net")).toString());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Whether the process was started with this {@code NAME=VALUE} in its environment. */
    public static boolean hasEnvironment(long pid, String assignment) {
        return read(pid, "environ")
                .map(text -> Stream.of(text.split("\0", -1)).anyMatch(assignment::equals))
                .orElse(false);
    }

    /** The arguments of the process, the program's name first. */
    public static List<String> arguments(long pid) {
        return read(pid, "cmdline").map(text -> List.of(text.split("\0"))).orElse(List.of());
    }

    /** All running processes. */
    public static List<ProcessMark> all() {
        try (Stream<Path> entries = Files.list(PROC)) {
            return entries.map(path -> path.getFileName().toString())
                    .filter(name -> !name.isEmpty() && name.chars().allMatch(Character::isDigit))
                    .flatMap(name -> mark(Long.parseLong(name)).stream())
                    .toList();
        } catch (IOException e) {
            throw new LabException("cannot list the processes in /proc: " + e.getMessage(), e);
        }
    }

    /** Sends SIGKILL or SIGTERM, unless the process has exited or its PID was reused. */
    public static void end(ProcessMark mark, boolean forcibly) {
        ProcessHandle.of(mark.pid()).filter(handle -> runs(mark)).ifPresent(handle -> {
            if (forcibly) {
                handle.destroyForcibly();
            } else {
                handle.destroy();
            }
        });
    }

    private static Optional<String> read(long pid, String file) {
        try {
            return Optional.of(
                    new String(Files.readAllBytes(PROC.resolve(pid + "/" + file)), StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
