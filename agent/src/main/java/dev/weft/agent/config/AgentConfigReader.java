package dev.weft.agent.config;

import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.coordinator.CoordinatorAddress;
import dev.weft.controlplane.encoding.SavedText;
import dev.weft.controlplane.identity.NodeName;
import dev.weft.controlplane.planes.PlaneKind;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.program.log.LogFormat;
import dev.weft.program.log.LogLevel;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads {@code weft.toml}. If the file is missing, every key has its default. */
public final class AgentConfigReader {
    public static final int MAX_FILE_BYTES = 64 * 1024;
    private static final int MAX_PORT = 65535;
    private static final int MIN_MTU = 1280;
    private static final int MAX_MTU = 9000;
    private static final int MAX_KEEPALIVE_SECONDS = 600;
    private static final String ANY_KEY = "sha256//" + "A".repeat(43) + "=";
    private static final Pattern INTERFACE = Pattern.compile("[a-zA-Z0-9_][a-zA-Z0-9_.-]{0,14}");

    private static final Pattern USER = Pattern.compile("[a-z_][a-z0-9_-]{0,31}");

    private AgentConfigReader() {}

    /**
     * Reads the settings.
     *
     * @param hostName the default for {@code name}, sanitized if necessary
     * @throws ConfigException when the file is unreadable or invalid; lists every error
     */
    public static AgentConfig read(Path file, String hostName) {
        return Files.notExists(file) ? map(new TomlTable("", true), hostName) : readRequired(file, hostName);
    }

    /** Like {@link #read}, for an explicitly named file, which must exist. */
    public static AgentConfig readRequired(Path file, String hostName) {
        TomlTable toml = new TomlTable(text(file), true);
        return valid(file, toml, map(toml, hostName));
    }

    /** Like {@link #readRequired}, but also checks the {@code onEvent} program, which the agent can run without. */
    public static AgentConfig check(Path file, String hostName) {
        TomlTable toml = new TomlTable(text(file), true);
        AgentConfig config = map(toml, hostName);
        hookFault(config).ifPresent(fault -> toml.wrong(ConfigKey.ON_EVENT, fault, config));
        return valid(file, toml, config);
    }

    /** Why the {@code onEvent} program cannot be run. */
    public static Optional<String> hookFault(AgentConfig config) {
        return Optional.ofNullable(config.hook().program())
                .flatMap(program -> ProgramFile.fault(program, config.hook().user()));
    }

    static AgentConfig valid(Path file, TomlTable toml, AgentConfig config) {
        if (!toml.faults().isEmpty()) {
            throw new ConfigException(file, toml.faults());
        }
        return config;
    }

    /** Whether a file with only this line would be valid. */
    static boolean accepts(String line) {
        TomlTable toml = new TomlTable(line, false);
        map(toml, "");
        return toml.faults().isEmpty();
    }

    static AgentConfig map(TomlTable toml, String hostName) {
        toml.rejectUnknown(ConfigKey.names());
        String hostsName = NodeName.fromHostName(hostName);
        String name = toml.text(ConfigKey.NAME, hostsName);
        String interfaceName = toml.text(ConfigKey.INTERFACE, AgentConfig.DEFAULT_INTERFACE);
        boolean isInterface = INTERFACE.matcher(interfaceName).matches() && !interfaceName.equals("lo");
        int listenPort = toml.number(ConfigKey.LISTEN_PORT, AgentConfig.DEFAULT_LISTEN_PORT, 1, MAX_PORT);
        int controlPort = toml.number(ConfigKey.CONTROL_PORT, AgentConfig.DEFAULT_CONTROL_PORT, 1, MAX_PORT);
        if (listenPort == controlPort) {
            toml.wrong("listenPort and controlPort are both " + listenPort + ", but each needs a port of its own");
        }
        boolean relay = toml.flag(ConfigKey.RELAY, false);
        boolean metered = toml.flag(ConfigKey.METERED, false);
        if (relay && metered) {
            toml.wrong("relay and metered are both true, but a metered machine is no relay; remove one of them");
        }
        return new AgentConfig(
                NodeName.isValid(name) ? name : toml.wrong(ConfigKey.NAME, hostsName),
                isInterface ? interfaceName : toml.wrong(ConfigKey.INTERFACE, AgentConfig.DEFAULT_INTERFACE),
                listenPort,
                controlPort,
                toml.number(
                        ConfigKey.GUEST_PORT,
                        Math.min(MAX_PORT, listenPort + AgentConfig.GUEST_PORT_OFFSET),
                        1,
                        MAX_PORT),
                toml.numberOrZero(ConfigKey.MTU, 0, MIN_MTU, MAX_MTU),
                toml.numberOrZero(
                        ConfigKey.KEEPALIVE_SECONDS, AgentConfig.KEEPALIVE_WHERE_NEEDED, 1, MAX_KEEPALIVE_SECONDS),
                publicEndpoint(toml),
                toml.endpoints(ConfigKey.ENDPOINTS, LocalFacts.MAX_ENDPOINTS),
                toml.endpoints(ConfigKey.CONTROL_ENDPOINTS, LocalFacts.MAX_ENDPOINTS),
                toml.flag(ConfigKey.ANNOUNCE_LOCAL_ADDRESSES, true),
                toml.loopbackOrOff(ConfigKey.HTTP_LISTEN, AgentConfig.DEFAULT_HTTP_LISTEN),
                toml.numberOrZero(ConfigKey.METRICS_PORT, 0, 1, MAX_PORT),
                toml.fileOrOff(ConfigKey.HOSTS_FILE, Surroundings.current().file(AgentConfig.DEFAULT_HOSTS_FILE)),
                toml.texts(ConfigKey.SHORT_NAMES, label -> NodeName.isValid(label) && !label.equals("localhost")),
                toml.domains(ConfigKey.ACCEPT_DOMAINS),
                toml.domains(ConfigKey.DECLINE_DOMAINS),
                toml.flag(ConfigKey.STRICT_DNS, true),
                toml.fileOrOff(ConfigKey.SSH_HOST_KEY, Surroundings.current().file(AgentConfig.DEFAULT_SSH_HOST_KEY)),
                relay,
                metered,
                new NatSettings(
                        !metered && !toml.has(ConfigKey.RELAY),
                        toml.flag(ConfigKey.PORT_MAPPING, true),
                        toml.flag(ConfigKey.LAN_DISCOVERY, true)),
                TcpSettings.read(toml, relay),
                planes(toml),
                hook(toml),
                toml.rules(ConfigKey.RULES),
                toml.choice(ConfigKey.LOG_FORMAT, LogFormat.LOGFMT),
                toml.choice(ConfigKey.LOG_LEVEL, LogLevel.INFO));
    }

    private static @Nullable PublicEndpoint publicEndpoint(TomlTable toml) {
        String text = toml.textOrOff(ConfigKey.PUBLIC_ENDPOINT, null);
        if (text == null) {
            return null;
        }
        try {
            return PublicEndpoint.parse(text);
        } catch (IllegalArgumentException e) {
            toml.wrong(ConfigKey.PUBLIC_ENDPOINT, String.valueOf(e.getMessage()), text);
            return null;
        }
    }

    private static HookSettings hook(TomlTable toml) {
        String user = toml.text(ConfigKey.ON_EVENT_USER, HookSettings.DEFAULT_USER);
        boolean isUser = USER.matcher(user).matches() && !user.equals("root");
        return new HookSettings(
                toml.fileOrOff(ConfigKey.ON_EVENT),
                isUser ? user : toml.wrong(ConfigKey.ON_EVENT_USER, HookSettings.DEFAULT_USER));
    }

    private static PlaneSettings planes(TomlTable toml) {
        PlaneKind plane = toml.choice(ConfigKey.PLANE, PlaneKind.GOSSIP);
        String place = toml.text(ConfigKey.COORDINATOR, "");
        String key = toml.text(ConfigKey.COORDINATOR_KEY, "");
        if (!place.isEmpty() && !isCoordinator(place, ANY_KEY)) {
            place = toml.wrong(ConfigKey.COORDINATOR, "");
        }
        if (!key.isEmpty() && !isCoordinator("localhost", key)) {
            key = toml.wrong(ConfigKey.COORDINATOR_KEY, "");
        }
        boolean known = !place.isEmpty() && !key.isEmpty();
        if (plane == PlaneKind.COORDINATOR && !known) {
            toml.wrong(
                    "plane = \"coordinator\" needs coordinator and coordinatorKey, as 'weft coordinator' prints them");
            plane = PlaneKind.GOSSIP;
        }
        Path file = toml.fileOrOff(ConfigKey.MEMBERS_FILE, PlaneSettings.usual().membersFile());
        return new PlaneSettings(
                plane,
                known ? CoordinatorAddress.parse(place, key) : null,
                file == null
                        ? toml.wrong(
                                ConfigKey.MEMBERS_FILE, PlaneSettings.usual().membersFile())
                        : file);
    }

    private static boolean isCoordinator(String place, String key) {
        try {
            return !CoordinatorAddress.parse(place, key).host().isEmpty();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static String text(Path file) {
        return text(file, bytes(file));
    }

    /** With a line feed for every system's line end. */
    static String text(Path file, byte[] bytes) {
        return saved(file, bytes).replace("\r\n", "\n").replace('\r', '\n');
    }

    static String saved(Path file, byte[] bytes) {
        if (bytes.length > MAX_FILE_BYTES) {
            throw wrong(file, "larger than " + MAX_FILE_BYTES + " bytes: too large for a settings file");
        }
        try {
            return SavedText.decode(bytes);
        } catch (IOException e) {
            throw wrong(file, String.valueOf(e.getMessage()));
        }
    }

    static byte[] bytes(Path file) {
        // A pipe has no size, so enforce the limit while reading.
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(MAX_FILE_BYTES + 1);
        } catch (NoSuchFileException e) {
            throw wrong(file, "there is no such file");
        } catch (AccessDeniedException e) {
            throw wrong(file, "cannot read it: this user may not; its owner can allow it with chmod a+r");
        } catch (IOException e) {
            throw wrong(file, "cannot read it: " + (Files.isDirectory(file) ? "it is a folder" : e.getMessage()));
        }
    }

    private static ConfigException wrong(Path file, String cause) {
        return new ConfigException(file, List.of(SettingsFault.ofFile(cause)));
    }
}
