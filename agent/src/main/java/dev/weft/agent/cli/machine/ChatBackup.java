package dev.weft.agent.cli.machine;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.controlplane.Snapshot;
import dev.weft.program.command.Remedy;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/**
 * Says how to save the machine's chat. That belongs to a user and may hold gigabytes of files, so a backup leaves it
 * out.
 */
final class ChatBackup {
    private static final Pattern FOLDER = Pattern.compile("(?m)^RequiresMountsFor=\"(.*)\"$");

    private ChatBackup() {}

    /** What a backup says; nothing on a machine without a chat. */
    static List<String> toSave(WeftCommand command, Snapshot snapshot, Path archive) throws IOException {
        String unit = unit(command);
        Path setup = setup(command);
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
                .and(Remedy.here("Then", Remedy.quoted(tar(ofService.map(same -> setup), folder, beside(archive)))));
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
    private static List<String> tar(Optional<Path> setup, Path folder, Path archive) {
        List<String> words = new ArrayList<>(List.of("tar", "-czf", archive.toString(), "-C", "/", "--no-recursion"));
        // It has the user, the folder and the options. With a shorter retention than before, messages would be deleted.
        setup.ifPresent(file -> words.add(file.toString().substring(1)));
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
        String start = "weft-chat setup" + command.paths().selection();
        Optional<FirstFile> first = FirstFile.in(beside(archive));
        if (first.isEmpty()) {
            return isAnnounced(snapshot)
                    ? command.lines(
                            Remedy.here("The backup holds no chat. Once its folder is back, or for a new one", start))
                    : List.of();
        }
        Remedy unpack = Remedy.here(
                "If the chat was lost too, and its user exists again",
                Remedy.quoted(List.of("tar", "-xf", beside(archive).toString(), "-C", "/")));
        return command.lines(
                setup(command).toString().equals("/" + first.get().name())
                        ? unpack.and(Remedy.here("Then", "systemctl add-wants multi-user.target " + unit(command)))
                                .and(Remedy.here("Then", "systemctl restart " + unit(command)))
                        : unpack.and(Remedy.here(
                                "Then",
                                start
                                        + (first.get().owner().matches("\\w[\\w.@-]*")
                                                ? " --user " + first.get().owner()
                                                : ""))));
    }

    /** From the header at the start of a chat's archive. */
    private record FirstFile(String name, String owner) {
        private static final int OWNER_OFFSET = 265;
        private static final int HEADER_BYTES = 512;

        static Optional<FirstFile> in(Path archive) {
            try (InputStream file = Files.newInputStream(archive);
                    InputStream tar = new GZIPInputStream(file)) {
                String header = new String(
                        Arrays.copyOf(tar.readNBytes(HEADER_BYTES), HEADER_BYTES), StandardCharsets.ISO_8859_1);
                return Optional.of(new FirstFile(
                        header.split("\0", 2)[0], header.substring(OWNER_OFFSET).split("\0", 2)[0]));
            } catch (IOException absentOrEmpty) {
                return Optional.empty();
            }
        }
    }

    private static String unit(WeftCommand command) {
        return "weft-chat@" + command.instanceName();
    }

    private static Path setup(WeftCommand command) {
        return Path.of("/etc/systemd/system", unit(command) + ".service.d", "setup.conf");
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
