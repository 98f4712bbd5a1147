package dev.weft.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.weft.agent.instance.FolderOwner;
import dev.weft.agent.os.ProcessRunner;
import dev.weft.agent.testing.Folders;
import dev.weft.controlplane.feed.StoreFile;
import dev.weft.controlplane.nodeplane.Enrolment;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.sqlite.SQLiteConfig;

/** One archive for a machine and its chat. {@code src/test/systemd/backup} does it with the services. */
class ChatBackupTest {
    private static final String ATTACHMENT = "files/" + "ab".repeat(32);

    private final Path folder;
    private final Path original;
    private final Path successor;
    private final Path chat;
    private final Path archive;

    ChatBackupTest(@TempDir Path folder) throws Exception {
        this.folder = folder;
        original = Files.createDirectory(folder.resolve("original"));
        successor = Files.createDirectory(folder.resolve("successor"));
        archive = folder.resolve("home.tar.gz");
        chat = folder.resolve("ann's home/.local/state/weft-chat");
        CommandRun.print(original, "init", "--no-start");
        Files.createDirectories(chat.resolve("files"));
        Files.createDirectory(chat.resolve("office"));
        for (String name : List.of("token", "lock", "office/identity.key", ATTACHMENT)) {
            Files.writeString(chat.resolve(name), "my " + name);
        }
        Files.writeString(chat.resolve("identity.key"), "i".repeat(42) + "A=\n");
        Files.writeString(chat.resolve("seal.key"), "s".repeat(42) + "A=\n");
        Files.writeString(
                chat.resolve("network"),
                Enrolment.network(original.resolve("state")).orElseThrow() + "\n");
        write("CREATE TABLE message (text)").close();
    }

    private Connection write(String sql) throws SQLException {
        SQLiteConfig config = new SQLiteConfig();
        config.setJournalMode(SQLiteConfig.JournalMode.WAL);
        Connection store = StoreFile.connect(chat.resolve("chat.db"), config);
        try (Statement statement = store.createStatement()) {
            statement.execute(sql);
        }
        return store;
    }

    private String stored() throws IOException {
        return Files.readString(chat.resolve("chat.db"), StandardCharsets.ISO_8859_1);
    }

    private CommandRun backUp(String option) {
        Map<String, String> sudo =
                Map.of("HOME", folder.resolve("ann's home").toString(), "SUDO_UID", "65534", "SUDO_GID", "65534");
        return CommandRun.with(sudo, "", original, "backup", archive.toString(), option);
    }

    private CommandRun restore(String option) {
        return CommandRun.in(successor, "restore", archive.toString(), "--yes", option);
    }

    @Test
    void aRunningChatComesBackWithItsNewestMessage() throws Exception {
        Connection daemon = write("INSERT INTO message VALUES ('only in the log')");
        assertThat(backUp("--force").out()).contains("and the chat of");
        daemon.close();
        Folders.delete(chat);

        assertThat(restore("--dry-run").out()).contains("restores  the chat of");
        assertThat(restore("--no-chat").exitCode()).isZero();
        assertThat(chat).doesNotExist();

        assertThat(restore("--no-start").out()).contains("weft-chat setup");
        assertThat(stored()).contains("only in the log");
        assertThat(chat.resolve(ATTACHMENT)).hasContent("my " + ATTACHMENT);
        assertThat(chat.toFile().list()).containsOnly("identity.key", "seal.key", "network", "chat.db", "files");
    }

    @Test
    void aNewerChatIsKeptUnlessItIsDamaged() throws Exception {
        backUp("--force");
        write("INSERT INTO message VALUES ('since the backup')").close();
        assertThat(restore("--no-start").exitCode()).isZero();
        try (FileChannel daemon = FileChannel.open(chat.resolve("lock"), StandardOpenOption.WRITE)) {
            daemon.lock();
            assertThat(restore("--exact").err()).contains("has to be stopped first");
        }
        assertThat(stored()).contains("since the backup");

        Files.writeString(chat.resolve("chat.db"), "x".repeat(4_096));
        assertThat(backUp("--force").err()).contains("cannot save the chat", "--no-chat");
        assertThat(restore("--no-start").out()).contains("put aside   " + chat);
        assertThat(stored()).contains("CREATE TABLE message");
        assertThat(chat.resolve("office/identity.key")).exists();
    }

    @ParameterizedTest
    @CsvSource({"identity.key, 0", "identity.key, 45", "seal.key, 45", "network, 0", "network, 27"})
    void aChatThatCouldNotBeRestoredReplacesNoArchive(String file, int zeros) throws IOException {
        backUp("--force");
        byte[] good = Files.readAllBytes(archive);
        byte[] intact = Files.readAllBytes(chat.resolve(file));
        Files.write(chat.resolve(file), new byte[zeros]);

        CommandRun refused = backUp("--force");

        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.err()).contains(file, "--no-chat");
        assertThat(archive).hasBinaryContent(good);
        assertThat(folder).isDirectoryNotContaining("glob:**/.*");
        assertThat(restore("--no-start").exitCode()).isZero();
        assertThat(chat.resolve(file)).hasBinaryContent(intact);
    }

    @Test
    void theChatOfAnotherNetworkOrAnUnwantedOneStaysOut() throws IOException {
        assertThat(backUp("--no-chat").out()).startsWith("Wrote").doesNotContain("the chat");
        Files.writeString(chat.resolve("network"), "a".repeat(26));
        assertThat(backUp("--force").out()).startsWith("Wrote").doesNotContain("the chat");
    }

    @Test
    void theArchiveAndTheChatBelongToTheirUser() throws IOException {
        assumeTrue(FolderOwner.isRoot());
        ProcessRunner.local().run(List.of("chown", "-R", "654321", chat.toString()));
        backUp("--force");
        assertThat(restore("--no-start").err()).contains("To get the chat back too", "useradd");
        assertThat(successor).isNotEmptyDirectory();

        ProcessRunner.local().run(List.of("chown", "-R", "nobody", folder.toString()));
        backUp("--force");
        Folders.delete(folder.resolve("ann's home/.local"));
        assertThat(restore("--no-start").exitCode()).isZero();
        for (Path file : List.of(archive, chat.resolveSibling(""), chat.resolve("chat.db"), chat.resolve(ATTACHMENT))) {
            assertThat(Files.getOwner(file).getName()).as("%s", file).isEqualTo("nobody");
        }

        Files.delete(chat.resolve("seal.key"));
        Files.createSymbolicLink(chat.resolve("seal.key"), Files.writeString(folder.resolve("other"), "root's"));
        assertThat(backUp("--force").err()).contains("does not belong to nobody");
    }
}
