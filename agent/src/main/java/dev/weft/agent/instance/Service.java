package dev.weft.agent.instance;

import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.ProcessRunner;
import dev.weft.controlplane.surroundings.Surroundings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The systemd unit that runs one network's agent, on machines where it is installed. */
public final class Service {
    private static final Path BOOTED = Path.of("/run/systemd/system");
    private static final List<Path> UNIT_FOLDERS =
            List.of(Path.of("/etc/systemd/system"), Path.of("/usr/lib/systemd/system"), Path.of("/lib/systemd/system"));
    private static final String UNIT_FILE = "weft@.service";
    private static final long TIME_LIMIT_MILLIS = 90_000;
    private static final int LOG_LINES = 60;
    /** The prefix of the line that the program prints when it fails. */
    private static final String ERROR_PREFIX = "weft: ";

    private final String unit;
    private final CommandRunner runner;

    /** @param runner runs systemctl and journalctl */
    public Service(String instance, CommandRunner runner) {
        this.unit = "weft@" + instance;
        this.runner = runner;
    }

    /**
     * The unit's state as reported by systemd.
     *
     * @param active its ActiveState: active, activating, failed and so on
     * @param sub its SubState, such as running or auto-restart
     * @param isPending whether a job is pending for the unit
     */
    public record State(String active, String sub, boolean isPending) {
        /** Whether the agent has reported that it is ready. */
        public boolean isReady() {
            return active.equals("active");
        }

        /** Whether the unit is stopped or waiting to restart, so a caller that just started it can stop waiting. */
        public boolean hasEnded() {
            return !isPending && (active.equals("failed") || active.equals("inactive") || isRestarting());
        }

        private boolean isRestarting() {
            return sub.equals("auto-restart");
        }
    }

    /** Empty if systemd is not running or the unit is not installed. */
    public static Optional<Service> of(String instance) {
        boolean isInstalled = Files.isDirectory(Surroundings.current().file(BOOTED))
                && UNIT_FOLDERS.stream().anyMatch(folder -> Files.exists(folder.resolve(UNIT_FILE)));
        return isInstalled
                ? Optional.of(new Service(instance, ProcessRunner.local().withTimeLimit(TIME_LIMIT_MILLIS)))
                : Optional.empty();
    }

    /** The unit name to pass to systemctl. */
    public String unit() {
        return unit;
    }

    /** Enables the unit at boot and starts it unless it is running; does not wait for the start. */
    public void start() {
        systemctl("enable", unit);
        if (state().isRestarting()) {
            stop(); // otherwise it would wait out the restart delay
        }
        systemctl("start", "--no-block", unit);
    }

    /** Stops the unit and waits until it has stopped. The interface stays up. */
    public void stop() {
        systemctl("stop", unit);
    }

    /** Keeps the unit from starting at boot. */
    public void disable() {
        systemctl("disable", unit);
    }

    /** Whether the unit starts at boot. */
    public boolean isEnabled() {
        return systemctl("show", "--property=UnitFileState", "--value", unit)
                .strip()
                .equals("enabled");
    }

    /** The unit's current state. */
    public State state() {
        Map<String, String> shown = new HashMap<>();
        systemctl("show", "--property=ActiveState,SubState,Job", unit).lines().forEach(line -> {
            int equals = line.indexOf('=');
            if (equals > 0) {
                shown.put(line.substring(0, equals), line.substring(equals + 1));
            }
        });
        String job = shown.getOrDefault("Job", "");
        return new State(
                shown.getOrDefault("ActiveState", ""),
                shown.getOrDefault("SubState", ""),
                !job.isEmpty() && !job.equals("0"));
    }

    /** The log line that explains why the agent exited; empty if there is none. */
    public String exitReason() {
        try {
            List<String> lines = runner.run(List.of(
                            "journalctl",
                            "--unit=" + unit,
                            "--output=cat",
                            "--no-pager",
                            "--quiet",
                            "--lines=" + LOG_LINES))
                    .lines()
                    .toList();
            return lines.stream()
                    .filter(line -> line.startsWith(ERROR_PREFIX))
                    .reduce((before, after) -> after)
                    .or(() -> lines.stream()
                            .filter(line -> line.contains(" level=error "))
                            .reduce((before, after) -> after))
                    .map(line -> line.startsWith(ERROR_PREFIX) ? line.substring(ERROR_PREFIX.length()) : line)
                    .orElse("");
        } catch (MachineException e) {
            return "";
        }
    }

    private String systemctl(String... arguments) {
        List<String> command = new ArrayList<>(List.of("systemctl", "--quiet"));
        command.addAll(List.of(arguments));
        return runner.run(command);
    }
}
