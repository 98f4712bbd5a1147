package dev.weft.chat.cli;

import dev.weft.controlplane.identity.AtomicFile;
import dev.weft.program.command.CliException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The system unit that runs one user's daemon. Unlike a user unit, it can give the daemon the group of the chat's
 * socket without a new login, and starts with the machine.
 */
final class ChatService {
    private static final int WITHIN_SECONDS = 120;
    private static final int HOME_FIELD = 5;

    private final String instance;
    private final String unit;
    private final Path settings;

    ChatService(String instance) {
        this.instance = instance;
        this.unit = "weft-chat@" + instance + ".service";
        this.settings = Path.of("/etc/systemd/system", unit + ".d", "setup.conf");
    }

    static boolean isAvailable() {
        return Files.isDirectory(Path.of("/run/systemd/system"))
                && Files.exists(Path.of("/usr/lib/systemd/system/weft-chat@.service"));
    }

    static Path home(String user) throws IOException {
        String[] fields = user.matches("\\w[\\w.@-]*")
                ? attempt("getent", "passwd", user).text().split(":", -1)
                : new String[0];
        if (fields.length <= HOME_FIELD) {
            throw new CliException("this machine has no user '" + user + "'");
        }
        return Path.of(fields[HOME_FIELD]);
    }

    String unit() {
        return unit;
    }

    /** The user whose chat it runs; empty if it has not been set up. */
    String user() throws IOException {
        return run("systemctl", "show", "--property=User", "--value", unit).strip();
    }

    /** A member has one chat, so the user's own unit has to give way. The user deletes the link, as it is theirs. */
    void replaceUserUnit(String user, Path home) throws IOException {
        Path link = home.resolve(".config/systemd/user/default.target.wants").resolve(unit);
        if (Files.isSymbolicLink(link)) {
            run("runuser", "--user", user, "--", "rm", "--force", link.toString());
        }
    }

    void start(String user, Path folder, List<String> options) throws IOException {
        Files.createDirectories(settings.resolveSibling(""));
        AtomicFile.rewrite(settings, text(instance, user, folder, options).getBytes(StandardCharsets.UTF_8));
        run("systemctl", "daemon-reload");
        run("systemctl", "add-wants", "multi-user.target", unit);
        run("systemctl", "restart", unit);
    }

    /**
     * The unit is written for a user's own manager, so this replaces what depends on that. The package's system.conf
     * gives it its group.
     */
    static String text(String instance, String user, Path folder, List<String> options) {
        String arguments = Stream.concat(
                        Stream.of("--instance", instance, "--state", folder.toString()), options.stream())
                .map(word -> quoted(word).replace("$", "$$"))
                .collect(Collectors.joining(" "));
        return """
                # Written by 'weft-chat setup'.
                [Unit]
                After=weft@%%i.service
                RequiresMountsFor=%s

                [Service]
                User=%s
                ExecStartPre=
                ExecStart=
                ExecStart=/usr/bin/weft-chat run %s
                StandardOutput=null
                StandardError=journal
                """.formatted(quoted(folder.toString()), user, arguments);
    }

    private static String quoted(String word) {
        if (word.chars().anyMatch(Character::isISOControl)) {
            throw new CliException("a service cannot be given a folder or an option with a control character");
        }
        return "\"" + word.replace("\\", "\\\\").replace("\"", "\\\"").replace("%", "%%") + "\"";
    }

    void remove() throws IOException {
        run("systemctl", "disable", "--now", unit);
        Files.deleteIfExists(settings);
        run("systemctl", "daemon-reload");
    }

    boolean hasEnded() throws IOException {
        return !run("systemctl", "show", "--property=SubState", "--value", unit)
                .strip()
                .equals("running");
    }

    /** The last error in its log; empty if there is none. */
    String exitReason() throws IOException {
        return attempt("journalctl", "--unit=" + unit, "--output=cat", "--lines=20", "--no-pager")
                .text()
                .lines()
                .filter(line -> line.startsWith("weft-chat"))
                .filter(line -> !line.startsWith(unit))
                .reduce((earlier, later) -> later)
                .orElse("");
    }

    private record Result(int exitCode, String text) {}

    private static String run(String... command) throws IOException {
        Result result = attempt(command);
        if (result.exitCode() != 0) {
            throw new CliException("'" + String.join(" ", command) + "' failed: "
                    + result.text().strip());
        }
        return result.text();
    }

    private static Result attempt(String... command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.onExit()
                .orTimeout(WITHIN_SECONDS, TimeUnit.SECONDS)
                .whenComplete((ended, late) -> process.toHandle().destroyForcibly());
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.onExit().join().exitValue(), text);
    }
}
