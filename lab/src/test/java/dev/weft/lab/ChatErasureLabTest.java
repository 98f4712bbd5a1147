package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What real daemons leave of a deleted message, in their state folders and in later backups. */
@WithLab(nodes = 2)
class ChatErasureLabTest {
    private static final String SECRET = "swordfish";
    private static final Duration SOON = Duration.ofSeconds(45);

    @FromLab
    private static Lab lab;

    @TempDir
    private Path folder;

    private String run(int node, String... command) {
        LabTool.Outcome outcome = lab.attempt(node, List.of(command));
        assertThat(outcome.exitCode()).as(outcome.errors()).isZero();
        return outcome.output();
    }

    private static List<String> filesWith(String words, Path path) {
        return lab.attempt(1, List.of("grep", "-rlF", words, path.toString()))
                .output()
                .lines()
                .toList();
    }

    private Path unpackedBackup(int node) throws IOException {
        String archive = folder.resolve("backup" + node + ".tar").toString();
        Path unpacked = Files.createDirectory(folder.resolve("backup" + node));
        run(node, "env", "WEFT_CHAT_STATE=" + folder.resolve("chat" + node), "weft", "backup", archive);
        run(node, "tar", "-xf", archive, "-C", unpacked.toString());
        return unpacked;
    }

    @Test
    void aDeletedTextIsInNoFileOfEitherStateFolderAndInNoLaterBackup() throws IOException {
        String file = Files.writeString(folder.resolve(SECRET + ".txt"), SECRET).toString();
        try (LabChat sender = LabChat.start(lab, 1, folder);
                LabChat receiver = LabChat.start(lab, 2, folder)) {
            sender.run("send", "this one stays");
            assertThat(Deadline.of(SOON).until(() -> receiver.run("log").contains("this one stays")))
                    .isTrue();
            List<String> ids = new ArrayList<>();
            ids.add(sender.run("send", "--file", file, "the password is " + SECRET)
                    .strip());
            ids.add(sender.run("dm", lab.node(2).name(), "the password is " + SECRET)
                    .strip());
            sender.run("send", "--edit", ids.get(0), "the password is now " + SECRET);
            assertThat(Deadline.of(SOON)
                            .until(() -> !filesWith(SECRET, folder.resolve("chat2/files"))
                                            .isEmpty()
                                    && !filesWith("now " + SECRET, folder.resolve("chat2"))
                                            .isEmpty()))
                    .isTrue();

            ids.forEach(id -> sender.run("send", "--delete", id));

            for (int node : List.of(1, 2)) {
                Path state = folder.resolve("chat" + node);
                assertThat(Deadline.of(SOON)
                                .until(() -> filesWith(SECRET, state).isEmpty()))
                        .as(() -> "the text is in " + filesWith(SECRET, state))
                        .isTrue();
                Path backup = unpackedBackup(node);
                assertThat(filesWith("this one stays", backup)).isNotEmpty();
                assertThat(filesWith(SECRET, backup)).isEmpty();
            }
        }
    }
}
