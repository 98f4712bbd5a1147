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
    private volatile Start start;

    /** What the next start is to use. */
    private volatile @Nullable AgentConfig wanted;

    /** What the member was called until it followed its host. */
    private volatile @Nullable String formerName;

    private volatile Judged judged = new Judged(List.of(), List.of());

    /** What the last start used, until this one has succeeded. Only the launcher's thread touches it. */
    private @Nullable AgentConfig former;

    /**
     * @param defaultName the name while the file has none. It stays when another setting changes, whatever the host is
     *     called by then
     * @param refused why the settings before these have failed
     */
    private record Start(int number, AgentConfig config, String defaultName, String refused, long beganMillis) {}

    private record Judged(List<?> version, List<Finding> findings) {}

    public RunningSettings(AgentPaths paths, AgentConfig config, Supplier<String> hostName) {
        this.paths = paths;
        this.hostName = hostName;
        start = new Start(1, config, NodeName.fromHostName(hostName.get()), "", 0);
    }

    /** Settles the default name at a start, given what the last run has stored. */
    void followHost(Snapshot stored) {
        List<String> changedKeys = former == null ? List.of() : differences(former);
        boolean isAsked = changedKeys.contains(ConfigKey.NAME.key());
        if (!start.refused().isEmpty() || (!changedKeys.isEmpty() && !isAsked)) {
            return;
        }
        String host = hostName.get();
        String known = nameIn(stored).orElse(NodeName.fromHostName(host));
        String next = HostName.isPlaceholder(host) ? known : NodeName.fromHostName(host);
        if (!next.equals(start.defaultName()) && usesDefaultName()) {
            start = new Start(
                    start.number(), AgentConfigReader.read(paths.configFile(), next), next, "", start.beganMillis());
        }
        if (isAsked) {
            formerName = null;
        } else if (!known.equals(config().name()) && usesDefaultName()) {
            formerName = known;
            if (!stored.view().successors().containsValue(stored.self())) {
                LOG.atWarn()
                        .addKeyValue("former", known)
                        .addKeyValue("name", next)
                        .log("renamed");
            }
        }
    }

    private List<String> differences(AgentConfig other) {
        return SettingValues.differences(SettingValues.of(other), SettingValues.of(config()));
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
    List<Finding> renamed(Snapshot snapshot) {
        String name = config().name();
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

    AgentConfig config() {
        return start.config();
    }

    /** The time since this start began. */
    long ageMillis() {
        return Host.current().ageMillis() - start.beganMillis();
    }

    @Override
    public String selection() {
        return paths.selection();
    }

    @Override
    public SettingsJson state() {
        Start now = start;
        return new SettingsJson(
                paths.configFile().toAbsolutePath().toString(),
                now.number(),
                now.refused(),
                SettingValues.of(now.config()),
                now.defaultName());
    }

    @Override
    public void prepareRestart() {
        wanted = isPipe() ? config() : read();
    }

    private AgentConfig read() {
        return AgentConfigReader.read(paths.configFile(), start.defaultName());
    }

    /** What came through a pipe cannot be read again. */
    private boolean isPipe() {
        return Files.exists(paths.configFile()) && !Files.isRegularFile(paths.configFile());
    }

    boolean isRestarting() {
        return wanted != null;
    }

    StopNotice.Purpose purposeOfStop() {
        if (wanted == null) {
            return StopNotice.Purpose.SHUTDOWN;
        }
        return differences(wanted).isEmpty() ? StopNotice.Purpose.RESTART : StopNotice.Purpose.SETTINGS;
    }

    /** Whether the next start no longer wants what the router has mapped for this one. */
    boolean givesUpPorts() {
        return wanted != null
                && (!wanted.mapsPorts()
                        || wanted.listenPort() != config().listenPort()
                        || wanted.controlPort() != config().controlPort());
    }

    /** Moves on to the settings that {@link #prepareRestart} has read. */
    void beginAgain() {
        former = config();
        begin(Objects.requireNonNull(wanted), "");
    }

    void started() {
        former = null;
    }

    /** After a failure: whether it was that of a start with new settings, in which case the former ones are back. */
    boolean fallsBack(String reason) {
        if (former == null) {
            return false;
        }
        begin(former, reason);
        former = null;
        return true;
    }

    private void begin(AgentConfig next, String reason) {
        start = new Start(
                start.number() + 1,
                next,
                start.defaultName(),
                reason,
                Host.current().ageMillis());
        wanted = null;
        judged = new Judged(List.of(), List.of());
    }

    /** Whether the file is invalid, or differs from what runs. It is parsed only when it has changed. */
    List<Finding> findings() {
        List<?> version = version(paths.configFile());
        Judged last = judged;
        if (!version.equals(last.version()) && !isPipe()) {
            last = new Judged(version, judge());
            judged = last;
        }
        return last.findings();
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
            List<String> changed = differences(read());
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
