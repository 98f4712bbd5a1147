package dev.weft.agent.cli.machine;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.daemon.AgentPaths;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.nodeplane.Enrolment;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A machine's chat, as a backup describes it.
 *
 * @param options those of its daemon, with which a restore keeps the retention; null if it is no service
 */
record ChatBackup(String user, String folder, @Nullable List<String> options) {
    static final String IDENTITY = "identity.key";
    static final String STORE = "chat.db";
    static final String FILES = "files";
    private static final String NETWORK = "network";
    static final List<String> KEYS = List.of(IDENTITY, "seal.key", NETWORK);
    private static final int MAX_KEY_BYTES = 256;

    /** The whole files, and the marks of those that the user has removed. */
    static final String ATTACHMENT = FILES + "/[0-9a-f]{64}(\\.unwanted)?";

    static final String IN_HOME = ".local/state/weft-chat";

    private static final Pattern QUOTED = Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*+)\"");

    /** A chat cannot be saved or restored. The machine can, without it. */
    static final class UnusableException extends IOException {
        private static final long serialVersionUID = 1L;

        UnusableException(String cause) {
            super(cause);
        }
    }

    /** That of the service, or else the one in this network that the calling user has used last. */
    static Optional<ChatBackup> find(WeftCommand command) throws IOException {
        List<String> words = serviceWords(command);
        int state = words.indexOf("--state") + 1;
        Optional<Path> found = (state > 0 ? Stream.of(Path.of(words.get(state))) : ofUser(command))
                .filter(folder -> isIn(folder, command.paths()))
                .max(Comparator.comparingLong(folder -> Math.max(
                        folder.resolve(STORE).toFile().lastModified(),
                        folder.resolve(STORE + "-wal").toFile().lastModified())));
        return found.isEmpty()
                ? Optional.empty()
                : Optional.of(new ChatBackup(
                        Files.getOwner(found.get()).getName(),
                        found.get().toAbsolutePath().normalize().toString(),
                        state > 0 ? words.subList(state + 1, words.size()) : null));
    }

    /** The daemon's arguments, as {@code weft-chat setup} has written them. */
    private static List<String> serviceWords(WeftCommand command) throws IOException {
        if (!isService(command)) {
            return List.of();
        }
        return Files.readAllLines(setup(command)).stream()
                .filter(line -> line.startsWith("ExecStart="))
                .flatMap(line -> QUOTED.matcher(line).results())
                .map(word -> word.group(1).replace("%%", "%").replace("$$", "$").replaceAll("\\\\(.)", "$1"))
                .toList();
    }

    private static Stream<Path> ofUser(WeftCommand command) {
        Map<String, String> environment = command.weft().environment();
        String named = environment.getOrDefault("WEFT_CHAT_STATE", "");
        if (!named.isEmpty()) {
            return Stream.of(Path.of(named));
        }
        return Stream.concat(
                        Optional.ofNullable(environment.get("SUDO_USER")).flatMap(Login::of).map(Login::home).stream(),
                        Stream.ofNullable(environment.get("HOME")).map(Path::of))
                .map(home -> home.resolve(IN_HOME))
                .flatMap(base -> Stream.of(base, base.resolve(command.instanceName())));
    }

    /** A chat that can no longer name its network may be this one's, and must not drop out of a backup unnoticed. */
    private static boolean isIn(Path folder, AgentPaths paths) {
        try {
            return Files.isRegularFile(folder.resolve(NETWORK))
                    && (!isReadable(folder, NETWORK)
                            || Enrolment.network(paths.stateFolder())
                                    .map(NetworkId::toString)
                                    .equals(Optional.of(line(folder.resolve(NETWORK)))));
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether one of the {@link #KEYS} has the form that the chat's daemon reads. */
    static boolean isReadable(Path chat, String name) throws IOException {
        Path file = chat.resolve(name);
        return Files.isRegularFile(file)
                && Files.size(file) <= MAX_KEY_BYTES
                && line(file).matches(name.equals(NETWORK) ? "[a-z2-7]{26}" : "[A-Za-z0-9+/]{43}=?");
    }

    private static String line(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.ISO_8859_1).strip();
    }

    /** Copies the keys and the store, while the daemon may run. */
    void copyTo(Path copy) throws IOException {
        Files.createDirectory(copy);
        for (String name : KEYS) {
            Files.copy(own(name), copy.resolve(name), LinkOption.NOFOLLOW_LINKS);
        }
        Backup.copyStore(own(STORE), copy.resolve(STORE), "");
    }

    /** Their paths within the folder. They never change, and may be gigabytes, so tar reads them where they are. */
    List<String> attachments() throws IOException {
        if (Files.notExists(Path.of(folder, FILES))) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(own(FILES))) {
            return files.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                    .map(file -> FILES + "/" + file.getFileName())
                    .filter(name -> name.matches(ATTACHMENT))
                    .toList();
        }
    }

    /** A restore gives it to the user, who must not come by another's file through a link. */
    private Path own(String name) throws IOException {
        Path file = Path.of(folder, name);
        if (!Files.exists(file) || !Files.getOwner(file).getName().equals(user)) {
            throw new IOException(file + " is missing, or does not belong to " + user);
        }
        return file.toRealPath();
    }

    static boolean isService(WeftCommand command) {
        return command.paths().instance().isPresent() && Files.isReadable(setup(command));
    }

    static String unit(WeftCommand command) {
        return "weft-chat@" + command.instanceName();
    }

    static Path setup(WeftCommand command) {
        return Path.of("/etc/systemd/system", unit(command) + ".service.d", "setup.conf");
    }

    static boolean isAnnounced(Snapshot snapshot) {
        return snapshot.view().member(snapshot.self()).stream()
                .flatMap(self -> self.services().stream())
                .anyMatch(service -> service.name().equals("chat"));
    }
}
