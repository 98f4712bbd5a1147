package dev.weft.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.ProcessRunner;
import dev.weft.agent.testing.Folders;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.StoreFile;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.SecretFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.SQLiteConfig;

/** {@code weft backup} and {@code weft restore}. */
class BackupCommandsTest {
    private final Path original;
    private final Path successor;
    private final Path archive;

    BackupCommandsTest(@TempDir Path folder) throws IOException {
        original = Files.createDirectory(folder.resolve("original"));
        successor = Files.createDirectory(folder.resolve("successor"));
        archive = folder.resolve("a:b c.tar.gz");
        CommandRun.print(original, "init", "--network", "home", "--no-start");
    }

    private static String identity(Path machine) throws IOException {
        return Files.readString(machine.resolve("state/keys/identity.key"));
    }

    @Test
    void theSuccessorHasTheIdentityAndTheSettingsButNoSession() throws IOException {
        Files.writeString(original.resolve("weft.toml"), "# mine\nname = \"attic\"\n");
        Files.writeString(original.resolve("state/console-sessions"), "ended since");

        assertThat(CommandRun.print(original, "backup", archive.toString())).contains("attic", "recovery phrase");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(archive)))
                .isEqualTo("rw-------");
        assertThat(CommandRun.print(successor, "restore", archive.toString())).contains("attic of the network home");
        assertThat(identity(successor)).isEqualTo(identity(original));
        assertThat(successor.resolve("weft.toml")).hasSameBinaryContentAs(original.resolve("weft.toml"));
        assertThat(successor.resolve("state/console-sessions")).doesNotExist();
        assertThat(successor).isDirectoryNotContaining("glob:**/.backup*");
    }

    @Test
    void nothingIsReplacedUnasked() throws IOException {
        CommandRun.print(original, "backup", archive.toString());
        assertThat(CommandRun.in(original, "backup", archive.toString()).err())
                .contains("weft backup --force '" + archive + "'");
        CommandRun.print(successor, "init", "--no-start");
        String own = identity(successor);

        assertThat(CommandRun.in(successor, "restore", archive.toString()).err())
                .endsWith("' --yes\n");
        assertThat(identity(successor)).isEqualTo(own);
        CommandRun.print(successor, "restore", archive.toString(), "--yes");
        assertThat(identity(successor)).isEqualTo(identity(original));
        assertThat(successor.resolve(".state.old/keys/identity.key")).hasContent(own);
    }

    @Test
    void thePhraseGoesIntoNoBackupAndStaysOnItsMachine() throws IOException {
        Path file = original.resolve("state/recovery-phrase");
        String phrase = Files.readString(file).strip();

        String said = CommandRun.print(original, "backup", archive.toString());

        try (InputStream packed = new GZIPInputStream(Files.newInputStream(archive))) {
            assertThat(new String(packed.readAllBytes(), StandardCharsets.ISO_8859_1).contains(phrase))
                    .isFalse();
        }
        assertThat(said).contains("not hold the recovery phrase", file.toString());
        CommandRun.print(original, "restore", archive.toString(), "--yes");
        assertThat(file).hasContent(phrase);
        assertThat(original.resolve(".state.old/recovery-phrase")).doesNotExist();
    }

    @Test
    void anArchiveThatWasMadeWithTarIsRestoredToo() throws IOException {
        tar();
        CommandRun.print(successor, "restore", archive.toString());

        assertThat(identity(successor)).isEqualTo(identity(original));
        assertThat(successor.resolve("state/recovery-phrase"))
                .as("an archive that has the phrase may have its only copy")
                .hasSameBinaryContentAs(original.resolve("state/recovery-phrase"));
    }

    @Test
    void aDamagedBackupChangesNothing() throws IOException {
        CommandRun.print(successor, "init", "--no-start");
        String own = identity(successor);
        Files.writeString(original.resolve("state/ledger.db"), "x".repeat(8_192));
        assertThat(CommandRun.in(original, "backup", archive.toString()).err()).contains("ledger.db");
        assertThat(archive).doesNotExist();

        tar();
        assertRefused("damaged");
        Files.createSymbolicLink(original.resolve("state/link"), Path.of("elsewhere"));
        tar();
        assertRefused("a link");
        Files.writeString(archive, "a letter");
        assertRefused("is not a backup");
        assertThat(identity(successor)).isEqualTo(own);
    }

    @Test
    void anAlteredEntryWithAFittingHashIsRefused() throws Exception {
        try (Connection ledger = StoreFile.connect(original.resolve("state/ledger.db"), new SQLiteConfig());
                Statement query = ledger.createStatement();
                PreparedStatement insert = ledger.prepareStatement("INSERT INTO entry VALUES (?, 2, ?, ?)")) {
            Entry first =
                    Entry.decode(query.executeQuery("SELECT wire FROM entry").getBytes(1), Entry.MAX_WIRE_BYTES);
            PrivateKey32 wrongKey = IdentityKeys.load(original.resolve("state")).control();
            Entry altered = Entry.sign(
                    new BouncyCastleCrypto(),
                    wrongKey,
                    first.authorKey(),
                    2,
                    first.hash(),
                    first.time() + 1,
                    Entry.MAX_KIND,
                    new byte[1]);
            insert.setBytes(1, altered.author().toBytes());
            insert.setLong(2, altered.shortHash());
            insert.setBytes(3, altered.wire());
            insert.execute();
        }
        tar();
        assertRefused("/2 has a false signature");
        assertThat(successor.resolve("state")).doesNotExist();
    }

    /** No file system takes the long name, so any attempt to unpack it shows. */
    @Test
    void onlyAStateFolderIsEverUnpacked() throws IOException {
        Files.writeString(original.resolve("photo"), "of a holiday");
        String longName = "--transform=s/photo/" + "x".repeat(300) + "/";
        tar(longName, "photo");
        assertRefused("is not a backup: no folder in it has network.json and ledger.db");

        Folders.replace(original.resolve("state"), original.resolve("-ann's [old] state"));
        tar(longName, "photo", "--", "state", "-ann's [old] state");
        assertRefused("holds the state of 2 networks");

        tar(longName, "photo", "--", "-ann's [old] state");
        CommandRun.print(successor, "restore", archive.toString());
        assertThat(identity(successor)).isEqualTo(identity(original));
    }

    @Test
    void anotherNetworkIsNamedWithWhatItsFolderHolds() throws IOException {
        Files.writeString(original.resolve("weft.toml"), "mtu = 1300\n");
        CommandRun.print(original, "backup", archive.toString());
        CommandRun.print(successor, "init", "--network", "office", "--no-start");
        Files.writeString(successor.resolve("weft.toml"), "[rules]\ndeny = [\"till\"]\n");
        String own = identity(successor);

        assertThat(CommandRun.print(successor, "restore", archive.toString(), "--dry-run"))
                .containsSubsequence(
                        "restores",
                        "network home",
                        "as of 2",
                        "replaces",
                        "network office",
                        "only owner: keep the folder",
                        "undoes    [rules] deny");
        assertThat(identity(successor)).isEqualTo(own);
    }

    @ParameterizedTest
    @ValueSource(strings = {"[rules]\ndeny = [\n  \"tv\",\n]", "rules = { deny = [\"tv\"] }", "rules.deny = [\"tv\"]"})
    void rulesThatTheSettingsHaveGainedStay(String saved) throws IOException {
        Path settings = Files.writeString(original.resolve("weft.toml"), "mtu = 1300\n" + saved + "\n# mine\n");
        CommandRun.print(original, "backup", archive.toString());
        Files.writeString(settings, "mtu = 1400\n[rules]\nallow = [\"all port 22\"]\ndeny = [\"till\"]\n");
        String denied = "till " + Samples.node(2);
        SecretFiles.write(
                original.resolve("state/denied-names"),
                ("weft denied names 1\n" + denied + "\nend\n").getBytes(StandardCharsets.UTF_8));
        Files.writeString(original.resolve("state/ledger.db"), "x".repeat(8_192));

        assertThat(CommandRun.in(original, "restore", archive.toString(), "--yes")
                        .err())
                .contains("cannot be read", "undoes    the setting mtu = 1400");
        assertThat(settings)
                .hasContent("mtu = 1300\n# mine\n[rules]\nallow = [\"all port 22\"]\ndeny = [\"tv\", \"till\"]\n");
        assertThat(original.resolve("state/denied-names")).content().contains(denied);
    }

    @Test
    void aChatThatWasSavedBesideTheBackupIsNamed() throws IOException {
        Path key = Files.createDirectories(original.resolve("ann's chat")).resolve("identity.key");
        Files.writeString(key, "secret");
        CommandRun.print(original, "backup", archive.toString());
        Path beside = archive.resolveSibling("chat-" + archive.getFileName());
        ProcessRunner.local()
                .run(List.of(
                        "tar",
                        "-czf",
                        beside.toString(),
                        "-C",
                        "/",
                        key.toString().substring(1)));
        Files.delete(key);

        String printed = CommandRun.print(successor, "restore", archive.toString());
        assertThat(printed).contains(" --user " + Files.getOwner(original).getName());
        paste("If the chat.*", printed);
        assertThat(key).hasContent("secret");
    }

    private static void paste(String purpose, String printed) {
        printed.lines()
                .filter(line -> line.matches(purpose))
                .forEach(step ->
                        ProcessRunner.local().run(List.of("sh", "-c", step.replaceFirst(".*run here: (sudo )?", ""))));
    }

    private void assertRefused(String reason) {
        CommandRun run = CommandRun.in(successor, "restore", archive.toString(), "--yes");
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains(reason);
    }

    private void tar() {
        tar("state");
    }

    private void tar(String... members) {
        Stream<String> command = Stream.of("tar", "-czf", archive.toString(), "--directory", original.toString());
        ProcessRunner.local().run(Stream.concat(command, Stream.of(members)).toList());
    }
}
