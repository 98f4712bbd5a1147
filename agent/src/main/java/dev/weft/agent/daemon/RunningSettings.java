package dev.weft.agent.daemon;

import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.config.AgentConfigReader;
import dev.weft.agent.config.ConfigException;
import dev.weft.agent.config.SettingValues;
import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.http.json.SettingsJson;
import dev.weft.agent.http.view.SettingsControl;
import dev.weft.agent.os.Host;
import dev.weft.controlplane.StopNotice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The settings of one process, whose agent may start several times. It applies new settings by starting again, which
 * needs no service manager, lets an ephemeral member stay, and can fall back to the former ones.
 */
public final class RunningSettings implements SettingsControl {
    private final AgentPaths paths;
    private final Supplier<String> hostName;
    private AgentConfig config;
    private int start = 1;
    private long beganMillis;
    private String refused = "";

    /** What the next start is to use. */
    private @Nullable AgentConfig wanted;

    /** What the last one used, until this one has succeeded. */
    private @Nullable AgentConfig former;

    private List<?> judgedVersion = List.of();
    private List<Finding> findings = List.of();

    public RunningSettings(AgentPaths paths, AgentConfig config, Supplier<String> hostName) {
        this.paths = paths;
        this.config = config;
        this.hostName = hostName;
    }

    AgentPaths paths() {
        return paths;
    }

    synchronized AgentConfig config() {
        return config;
    }

    /** The time since this start began. */
    synchronized long ageMillis() {
        return Host.current().ageMillis() - beganMillis;
    }

    @Override
    public String selection() {
        return paths.selection();
    }

    @Override
    public synchronized SettingsJson state() {
        return new SettingsJson(
                paths.configFile().toAbsolutePath().toString(), start, refused, SettingValues.of(config));
    }

    @Override
    public synchronized void prepareRestart() {
        wanted = isPipe() ? config : AgentConfigReader.read(paths.configFile(), hostName.get());
    }

    /** What came through a pipe cannot be read again. */
    private boolean isPipe() {
        return Files.exists(paths.configFile()) && !Files.isRegularFile(paths.configFile());
    }

    synchronized boolean isRestarting() {
        return wanted != null;
    }

    synchronized StopNotice.Purpose purposeOfStop() {
        if (wanted == null) {
            return StopNotice.Purpose.SHUTDOWN;
        }
        return SettingValues.differences(SettingValues.of(wanted), SettingValues.of(config))
                        .isEmpty()
                ? StopNotice.Purpose.RESTART
                : StopNotice.Purpose.SETTINGS;
    }

    /** Whether the next start no longer wants what the router has mapped for this one. */
    synchronized boolean givesUpPorts() {
        return wanted != null
                && (!wanted.mapsPorts()
                        || wanted.listenPort() != config.listenPort()
                        || wanted.controlPort() != config.controlPort());
    }

    /** Moves on to the settings that {@link #prepareRestart} has read. */
    synchronized void beginAgain() {
        former = config;
        begin(Objects.requireNonNull(wanted), "");
    }

    synchronized void started() {
        former = null;
    }

    /** After a failure: whether it was that of a start with new settings, in which case the former ones are back. */
    synchronized boolean fallsBack(String reason) {
        if (former == null) {
            return false;
        }
        begin(former, reason);
        former = null;
        return true;
    }

    private void begin(AgentConfig next, String reason) {
        config = next;
        refused = reason;
        wanted = null;
        start++;
        beganMillis = Host.current().ageMillis();
        judgedVersion = List.of();
    }

    /** Whether the file is invalid, or differs from what runs. It is parsed only when it has changed. */
    synchronized List<Finding> findings() {
        List<?> version = version(paths.configFile());
        if (!version.equals(judgedVersion) && !isPipe()) {
            judgedVersion = version;
            findings = judge();
        }
        return findings;
    }

    private static List<?> version(Path file) {
        try {
            BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
            return List.of(String.valueOf(now.fileKey()), now.lastModifiedTime(), now.size(), Files.isReadable(file));
        } catch (IOException e) {
            return List.of("missing");
        }
    }

    private List<Finding> judge() {
        Path file = paths.configFile();
        try {
            List<String> changed = SettingValues.differences(
                    SettingValues.of(AgentConfigReader.read(file, hostName.get())), SettingValues.of(config));
            return changed.isEmpty()
                    ? List.of()
                    : List.of(Code.SETTINGS_CHANGED.found(
                            file + " differs from what the agent runs with, in " + String.join(", ", changed)));
        } catch (ConfigException e) {
            String faults = String.valueOf(e.getMessage()).replaceAll("\\s*\\n\\s*", " ");
            return List.of(Code.SETTINGS_INVALID
                    .found("the agent runs, but would not start again: " + faults)
                    .mendedBy(e.remedy()));
        }
    }
}
