package dev.weft.agent.daemon;

import dev.weft.agent.hosts.WantedNames;
import dev.weft.agent.instance.FolderOwner;
import dev.weft.agent.instance.SocketLocation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The file locations of one network's agent. Each network on a machine is a named instance; the default name is
 * {@value #DEFAULT_INSTANCE}.
 *
 * @param stateFolder keys and ledger; mode 0700
 * @param socket the socket that commands connect to
 * @param configFile the settings; need not exist
 */
public record AgentPaths(Path stateFolder, Path socket, Path configFile) {
    public static final String DEFAULT_INSTANCE = "weft";

    /** Holds a folder for each instance. */
    public static final Path STATE_BASE = Path.of("/var/lib/weft");

    /** Where programs look for the agent; links to the socket of the default instance. */
    public static final Path WELL_KNOWN_SOCKET = Path.of("/run/weft/weft.sock");

    /** The name of {@link #recoveryPhraseFile}. */
    public static final String PHRASE_FILE = "recovery-phrase";

    private static final Path SOCKET_BASE = Path.of("/run/weft");
    private static final Path CHAT_SOCKETS = Path.of("/run/weft-chat");
    private static final Path CONFIG_BASE = Path.of("/etc/weft");
    private static final Pattern INSTANCE = Pattern.compile("[a-z0-9][a-z0-9-]{0,30}");

    /** Where an agent that may not write the hosts file leaves the members' names: beside its socket. */
    public Path wantedNames() {
        return socket.resolveSibling(WantedNames.FILE);
    }

    /** The socket for the chat's service, where the package has made the folder that lets that in. */
    Optional<Path> chatSocket() {
        return instance()
                .filter(name -> Files.isDirectory(CHAT_SOCKETS))
                .map(name -> CHAT_SOCKETS.resolve(name + ".sock"));
    }

    /** The paths of the default instance. */
    public static AgentPaths usual() {
        return ofInstance(DEFAULT_INSTANCE);
    }

    /** The file in which a non-root agent leaves the event for the {@code onEvent} program. */
    Path event() {
        return socket.resolveSibling("event");
    }

    /** Whether this is a valid instance name. */
    public static boolean isInstance(String name) {
        return INSTANCE.matcher(name).matches();
    }

    /**
     * The paths of one network, as the systemd unit {@code weft@NAME} uses them.
     *
     * @throws IllegalArgumentException when the name is invalid
     */
    public static AgentPaths ofInstance(String name) {
        if (!isInstance(name)) {
            throw new IllegalArgumentException(
                    "\"" + name + "\" is not a valid instance name:" + " 1 to 31 lower-case letters, digits and '-'");
        }
        return new AgentPaths(
                STATE_BASE.resolve(name),
                SOCKET_BASE.resolve(name).resolve("weft.sock"),
                CONFIG_BASE.resolve(name + ".toml"));
    }

    /**
     * The instance that all three paths belong to; empty if any path is non-standard, since no unit would look there.
     */
    public Optional<String> instance() {
        return Optional.ofNullable(stateFolder.getFileName())
                .map(Path::toString)
                .filter(AgentPaths::isInstance)
                .filter(name -> ofInstance(name).equals(this));
    }

    /** The options that make a command act on this network, each after a space. */
    public String selection() {
        return instance()
                .filter(name -> !name.equals(DEFAULT_INSTANCE))
                .map(name -> " --instance " + name)
                .orElse("");
    }

    /** Creates the socket's folder if it is a standard one and missing, and the link to the socket. */
    void prepareSocket(Optional<FolderOwner> owner) {
        new SocketLocation(WELL_KNOWN_SOCKET, usual().socket()).prepare(socket, owner);
    }

    /**
     * Returns a service's state to the service user after root has worked on it. State in other locations keeps its
     * owner.
     */
    public void keepOwner(Optional<FolderOwner> owner) {
        if (STATE_BASE.equals(stateFolder.toAbsolutePath().normalize().getParent())) {
            owner.ifPresent(weft -> weft.take(stateFolder));
        }
    }

    /** Where a recovery phrase waits to be written down, if there was no terminal to show it on. */
    public Path recoveryPhraseFile() {
        return stateFolder.resolve(PHRASE_FILE);
    }
}
