package dev.weft.agent.cli.machine;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.daemon.AgentPaths;
import dev.weft.agent.os.CommandException;
import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.ProcessRunner;
import dev.weft.controlplane.feed.StoreException;
import dev.weft.program.command.CliException;
import dev.weft.program.command.Remedy;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Brings the chat of an unpacked backup back to its user. */
final class RestoredChat {
    /** What makes one chat. Its folder also holds the folders of the user's other networks. */
    private static final List<String> PARTS = Stream.concat(
                    ChatBackup.KEYS.stream(),
                    Stream.of(ChatBackup.STORE, ChatBackup.STORE + "-wal", ChatBackup.STORE + "-shm", ChatBackup.FILES))
            .toList();

    private final WeftCommand command;
    private final ChatBackup saved;
    private final Path unpacked;
    private final Login user;
    private final Path folder;
    private final boolean isKept;
    private final boolean isService;
    private final CommandRunner runner = ProcessRunner.local().withTimeLimit(Backup.COPY_WITHIN_MILLIS);

    /** Checks everything, and changes nothing. */
    RestoredChat(WeftCommand command, ChatBackup saved, Login user, Path unpacked, boolean keepsNewer)
            throws IOException {
        this.command = command;
        this.saved = saved;
        this.unpacked = unpacked;
        this.user = user;
        Path former = Path.of(saved.folder()).toAbsolutePath().normalize();
        String instance = command.instanceName();
        folder = user.owns(former)
                ? former
                : user.home()
                        .resolve(ChatBackup.IN_HOME)
                        .resolve(instance.equals(AgentPaths.DEFAULT_INSTANCE) ? "" : instance);
        if (!user.owns(folder)) {
            throw refusal(
                    "the chat of " + user.name() + " belongs in " + folder + ", which is not theirs", Remedy.PERSON);
        }
        Path identity = folder.resolve(ChatBackup.IDENTITY);
        try {
            requireWhole(unpacked);
            isKept = keepsNewer
                    && Files.isRegularFile(identity)
                    && Files.mismatch(identity, unpacked.resolve(ChatBackup.IDENTITY)) < 0
                    && damagedPart(folder, unpacked).isEmpty();
        } catch (ChatBackup.UnusableException e) {
            throw refusal("cannot restore the backup's chat: " + e.getMessage(), Remedy.PERSON);
        }
        isService = ChatBackup.isService(command);
    }

    private CliException refusal(String cause, Remedy remedy) {
        return new CliException(
                cause + ", so nothing was changed",
                remedy.and(Remedy.here(
                        "To do without the chat", command.again().steps().get(0).command() + " --no-chat")));
    }

    /** @throws ChatBackup.UnusableException unless the chat of an unpacked archive can be restored */
    static void requireWhole(Path unpacked) throws IOException {
        Optional<String> damaged;
        try (Stream<Path> files = Files.walk(unpacked)) {
            damaged = files.skip(1)
                    .map(file -> unpacked.relativize(file).toString())
                    .filter(name -> !PARTS.contains(name) && !name.matches(ChatBackup.ATTACHMENT))
                    .findFirst()
                    .map(foreign -> "folder");
        }
        if (damaged.isEmpty()) {
            damaged = damagedPart(unpacked, unpacked);
        }
        if (damaged.isPresent()) {
            throw new ChatBackup.UnusableException("its " + damaged.get() + " is damaged");
        }
    }

    /** @param beside the store is tried in a folder beside this one */
    private static Optional<String> damagedPart(Path chat, Path beside) throws IOException {
        for (String name : ChatBackup.KEYS) {
            if (!ChatBackup.isReadable(chat, name)) {
                return Optional.of("file " + name);
            }
        }
        Path trial =
                Files.createTempDirectory(beside.resolveSibling(""), "trial").resolve(ChatBackup.STORE);
        if (trial.resolveSibling("").toFile().getUsableSpace()
                < 2 * chat.resolve(ChatBackup.STORE).toFile().length()) {
            throw new ChatBackup.UnusableException("the disk has no room to check it");
        }
        try {
            Backup.copyStore(chat.resolve(ChatBackup.STORE), trial, "");
            return Optional.empty();
        } catch (StoreException e) {
            return Optional.of("file " + ChatBackup.STORE);
        } finally {
            Files.deleteIfExists(trial);
        }
    }

    void addTo(RestorePreview preview) {
        String chat = "the chat of " + user.name() + " in " + folder;
        preview.add(isKept ? "keeps" : "restores", chat + (isKept ? "; --exact takes the backup's" : ""));
        if (!isKept && !partsIn(folder).isEmpty()) {
            preview.add("replaces", chat);
        }
        if (startsService()) {
            preview.add("restores", "the chat's service, by " + Remedy.quoted(setup()));
        }
    }

    private static List<Path> partsIn(Path chat) {
        return PARTS.stream()
                .map(chat::resolve)
                .filter(part -> Files.exists(part, LinkOption.NOFOLLOW_LINKS))
                .toList();
    }

    /** @param aside is told where the former chat is now */
    void putInPlace(Consumer<Path> aside) throws IOException {
        if (isKept) {
            return;
        } else if (isService) {
            runner.run(List.of("systemctl", "stop", ChatBackup.unit(command)));
        }
        if (isInUse()) {
            throw refusal("the daemon of the chat in " + folder + " has to be stopped first", Remedy.PERSON);
        }
        String mark = String.valueOf(unpacked.resolveSibling("").getFileName()).replaceAll("\\D", "");
        Path arrived = folder.resolve(".restored-" + mark);
        user.run(List.of("mkdir", "-p"), List.of(folder));
        user.run(List.of("chmod", "700"), List.of(folder));
        runner.run(List.of("chown", "-R", user.name() + ":", unpacked.toString()));
        try {
            runner.run(List.of("mv", "-T", unpacked.toString(), arrived.toString()));
            runner.run(List.of("sync", "-f", arrived.toString()));
            if (!partsIn(folder).isEmpty()) {
                Path former = folder.resolve(".old-" + mark);
                user.run(List.of("mkdir", "-m", "700"), List.of(former));
                aside.accept(former);
                user.run(List.of("mv", "-t", former.toString()), partsIn(folder));
            }
            user.run(List.of("mv", "-t", folder.toString()), partsIn(arrived));
        } finally {
            runner.run(List.of("rm", "-rf", arrived.toString()));
        }
    }

    private boolean isInUse() throws IOException {
        Path lock = folder.resolve("lock");
        if (!Files.isRegularFile(lock)) {
            return false;
        }
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.READ)) {
            return channel.tryLock(0, Long.MAX_VALUE, true) == null;
        } catch (OverlappingFileLockException e) {
            return true;
        }
    }

    /** A service that is kept has its own options, which are newer. */
    private boolean startsService() {
        return isService ? !isKept : saved.options() != null;
    }

    private List<String> setup() {
        List<String> options = Objects.requireNonNullElse(saved.options(), List.of());
        return Stream.concat(
                        Stream.of(
                                "weft-chat",
                                "setup",
                                "--instance",
                                command.instanceName(),
                                "--user",
                                user.name(),
                                "--state",
                                folder.toString()),
                        options.isEmpty() ? Stream.empty() : Stream.concat(Stream.of("--"), options.stream()))
                .toList();
    }

    /** Starts the chat if it was a service and the agent runs, and otherwise says how to. */
    void start(boolean hasAgent, Consumer<String> print) {
        boolean isInstalled = runner.has("weft-chat");
        Remedy later =
                Remedy.here(isInstalled ? "To start the chat" : "Once weft-chat is installed", Remedy.quoted(setup()));
        if (startsService() && hasAgent && isInstalled) {
            try {
                command.waiting("for the chat", () -> runner.run(setup()))
                        .lines()
                        .forEach(print);
            } catch (CommandException e) {
                throw new CliException(
                        "everything is restored, but the chat has not started: " + e.errorOutput(), later);
            }
        } else if (startsService() || !isKept) {
            command.lines(later).forEach(print);
        }
    }
}
