package dev.weft.agent.cli.machine;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.controlplane.Snapshot;
import dev.weft.program.command.Remedy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Says how to save the machine's chat. That belongs to a user and may hold gigabytes of files, so a backup leaves it
 * out.
 */
final class ChatBackup {
    private static final Pattern FOLDER = Pattern.compile("(?m)^RequiresMountsFor=\"(.*)\"$");

    private ChatBackup() {}

    /** What a backup says; nothing on a machine without a chat. */
    static List<String> toSave(WeftCommand command, Snapshot snapshot, Path archive) throws IOException {
        String unit = "weft-chat@" + command.instanceName();
        Path setup = Path.of("/etc/systemd/system", unit + ".service.d", "setup.conf");
        Optional<Path> ofService = command.paths().instance().isPresent() && Files.isReadable(setup)
                ? FOLDER.matcher(Files.readString(setup))
                        .results()
                        .findFirst()
                        .map(found -> Path.of(found.group(1).replace("%%", "%").replaceAll("\\\\(.)", "$1")))
                : Optional.empty();
        Path folder = ofService.or(() -> ofUser(command.weft().environment())).orElse(null);
        if (folder == null) {
            return isAnnounced(snapshot)
                    ? List.of("The chat is not in it. Stop its daemon, and copy its user's ~/.local/state/weft-chat.")
                    : List.of();
        }
        // It holds keys, and tar keeps the permissions of a file that exists.
        Remedy save = Remedy.here(
                        ofService.isPresent() ? "Then" : "To save it while its daemon is stopped",
                        Remedy.quoted(List.of(
                                "install",
                                "-m",
                                "600",
                                "/dev/null",
                                beside(archive).toString())))
                .and(Remedy.here("Then", Remedy.quoted(tar(folder, beside(archive)))));
        if (ofService.isPresent()) {
            save = Remedy.here("To save it", "systemctl stop " + unit)
                    .and(save)
                    .and(Remedy.here("Then", "systemctl start " + unit));
        }
        return Stream.concat(Stream.of("The chat in " + folder + " is not in it."), command.lines(save).stream())
                .toList();
    }

    private static Optional<Path> ofUser(Map<String, String> environment) {
        Stream<String> homes = Stream.concat(
                Stream.ofNullable(environment.get("SUDO_USER")).map(user -> "/home/" + user),
                Stream.ofNullable(environment.get("HOME")));
        return Stream.concat(
                        Stream.ofNullable(environment.get("WEFT_CHAT_STATE")),
                        homes.map(home -> home + "/.local/state/weft-chat"))
                .map(folder -> Path.of(folder).toAbsolutePath().normalize())
                .filter(Files::isDirectory)
                .findFirst();
    }

    /** Without entries of their own, a user's .local and .local/state would come back as root's. */
    private static List<String> tar(Path folder, Path archive) {
        List<String> words = new ArrayList<>(List.of("tar", "-czf", archive.toString(), "-C", "/", "--no-recursion"));
        for (int depth = 1; depth < folder.getNameCount(); depth++) {
            String above = folder.subpath(0, depth).toString();
            if (above.contains("/.local")) {
                words.add(above);
            }
        }
        words.addAll(List.of("--recursion", folder.toString().substring(1)));
        return words;
    }

    /** What a restore says. */
    static List<String> toRestore(WeftCommand command, Snapshot snapshot, Path archive) {
        if (!Files.exists(beside(archive)) && !isAnnounced(snapshot)) {
            return List.of();
        }
        String start = "weft-chat setup" + command.paths().selection();
        return command.lines(
                Files.exists(beside(archive))
                        ? Remedy.here(
                                        "If the chat was lost too",
                                        Remedy.quoted(List.of(
                                                "tar", "-xf", beside(archive).toString(), "-C", "/")))
                                .and(Remedy.here("Then", start))
                        : Remedy.here("The backup holds no chat. Once its folder is back, or for a new one", start));
    }

    private static Path beside(Path archive) {
        return archive.resolveSibling("chat-" + archive.getFileName());
    }

    private static boolean isAnnounced(Snapshot snapshot) {
        return snapshot.view().member(snapshot.self()).stream()
                .flatMap(self -> self.services().stream())
                .anyMatch(service -> service.name().equals("chat"));
    }
}
