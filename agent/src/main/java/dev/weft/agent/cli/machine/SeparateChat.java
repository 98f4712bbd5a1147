package dev.weft.agent.cli.machine;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.controlplane.Snapshot;
import dev.weft.program.command.Remedy;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/** The chat of a backup that holds none. Version 0.7 had its user save it in a second archive. */
final class SeparateChat {
    private SeparateChat() {}

    /** What a restore says. */
    static List<String> toRestore(WeftCommand command, Snapshot snapshot, Path archive) {
        String start = "weft-chat setup" + command.paths().selection();
        Optional<FirstFile> first = FirstFile.in(beside(archive));
        if (first.isEmpty()) {
            return ChatBackup.isAnnounced(snapshot)
                    ? command.lines(
                            Remedy.here("The backup holds no chat. Once its folder is back, or for a new one", start))
                    : List.of();
        }
        Remedy unpack = Remedy.here(
                "If the chat was lost too, and its user exists again",
                Remedy.quoted(List.of("tar", "-xf", beside(archive).toString(), "-C", "/")));
        return command.lines(
                ChatBackup.setup(command).toString().equals("/" + first.get().name())
                        ? unpack.and(Remedy.here(
                                        "Then", "systemctl add-wants multi-user.target " + ChatBackup.unit(command)))
                                .and(Remedy.here("Then", "systemctl restart " + ChatBackup.unit(command)))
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

    private static Path beside(Path archive) {
        return archive.resolveSibling("chat-" + archive.getFileName());
    }
}
