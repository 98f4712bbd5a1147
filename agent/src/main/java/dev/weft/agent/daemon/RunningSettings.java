package dev.weft.agent.daemon;

import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.config.AgentConfigReader;
import dev.weft.agent.config.ConfigException;
import dev.weft.agent.config.ConfigKey;
import dev.weft.agent.config.SettingValues;
import dev.weft.agent.config.SettingsFile;
import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.http.json.SettingsJson;
import dev.weft.agent.http.view.SettingsControl;
import dev.weft.agent.os.Host;
import dev.weft.agent.os.HostName;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.StopNotice;
import dev.weft.controlplane.identity.NodeName;
import dev.weft.program.command.Remedy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The settings of one process, whose agent may start several times. It applies new settings by starting again, which
 * needs no service manager, lets an ephemeral member stay, and can fall back to the former ones.
 */
public final class RunningSettings implements SettingsControl {
    private static final Logger LOG = LoggerFactory.getLogger(RunningSettings.class);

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

    /** The name while the file has none. It stays when another setting changes, whatever the host is called by then. */
    private String defaultName;

    /** The keys for whose sake this start is made. */
    private List<String> changedKeys = List.of();

    /** What the member was called until it followed its host. */
    private @Nullable String formerName;

    private List<?> judgedVersion = List.of();
    private List<Finding> findings = List.of();

    public RunningSettings(AgentPaths paths, AgentConfig config, Supplier<String> hostName) {
        this.paths = paths;
        this.config = config;
        this.hostName = hostName;
        defaultName = NodeName.fromHostName(hostName.get());
    }

    /** Settles the default name at a start, given what the last run has stored. */
    synchronized void followHost(Snapshot stored) {
        boolean isAsked = changedKeys.contains(ConfigKey.NAME.key());
        if (!refused.isEmpty() || (!changedKeys.isEmpty() && !isAsked)) {
            return;
        }
        String host = hostName.get();
        String known = nameIn(stored).orElse(NodeName.fromHostName(host));
        String next = HostName.isPlaceholder(host) ? known : NodeName.fromHostName(host);
        if (!next.equals(defaultName) && usesDefaultName()) {
            config = AgentConfigReader.read(paths.configFile(), next);
            defaultName = next;
        }
        if (isAsked) {
            formerName = null;
        } else if (!known.equals(config.name()) && usesDefaultName()) {
            formerName = known;
            if (!stored.view().successors().containsValue(stored.self())) {
                LOG.atWarn()
                        .addKeyValue("former", known)
                        .addKeyValue("name", next)
                        .log("renamed");
            }
        }
    }

    private static Optional<String> nameIn(Snapshot snapshot) {
        return snapshot.view()
                .member(snapshot.self())
                .map(Member::name)
                .filter(name -> !name.equals(snapshot.self().shortText()));
    }

    private boolean usesDefaultName() {
        try {
            return !isPipe() && !SettingsFile.read(paths.configFile()).keys().contains(ConfigKey.NAME.key());
        } catch (ConfigException hasItsOwnFinding) {
            return false;
        }
    }

    /** Tells of a new name that nobody has asked for. A successor shows its predecessor's, whatever it announces. */
    synchronized List<Finding> renamed(Snapshot snapshot) {
        String name = config.name();
        if (formerName == null || !nameIn(snapshot).equals(Optional.of(name)) || !usesDefaultName()) {
            return List.of();
        }
        return List.of(Code.RENAMED
                .found("this member has followed its host name and is now called " + name + ", so " + formerName
                        + ".weft no longer leads to it")
                .mendedBy(Remedy.here("To take that back", "weft config set name " + formerName)
                        .and(Remedy.here("To keep the new name", "weft config set name " + name))));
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
                paths.configFile().toAbsolutePath().toString(), start, refused, SettingValues.of(config), defaultName);
    }

    @Override
    public synchronized void prepareRestart() {
        wanted = isPipe() ? config : AgentConfigReader.read(paths.configFile(), defaultName);
        changedKeys = SettingValues.differences(SettingValues.of(wanted), SettingValues.of(config));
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
        return changedKeys.isEmpty() ? StopNotice.Purpose.RESTART : StopNotice.Purpose.SETTINGS;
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
                    SettingValues.of(AgentConfigReader.read(file, defaultName)), SettingValues.of(config));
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
