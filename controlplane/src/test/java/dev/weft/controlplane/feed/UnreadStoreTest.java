package dev.weft.controlplane.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.controlplane.identity.NetworkId;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whoever is told that a store is damaged replaces it, so that is said only of one that was read. */
@Tag("slow")
class UnreadStoreTest {
    private static final NetworkId NETWORK = new NetworkId(1, 2);
    private static final int MAX_ENTRY_BYTES = 1_024;

    @TempDir
    private Path folder;

    /** Runs in a process of its own, since a process loads SQLite once. */
    static final class WithoutSqlite {
        private WithoutSqlite() {}

        public static void main(String[] arguments) {
            Path file = Path.of(arguments[0]);
            for (Runnable use : List.<Runnable>of(
                    () -> SqliteFeedStore.open(file, NETWORK, MAX_ENTRY_BYTES).close(),
                    () -> SqliteFeedStore.read(file, NETWORK, MAX_ENTRY_BYTES),
                    () -> System.out.println(StoreFile.hasHistory(file)))) {
                try {
                    use.run();
                } catch (StoreException e) {
                    System.out.println("refused: " + e.getMessage());
                }
            }
        }
    }

    private Path store() {
        Path file = folder.resolve("ledger.db");
        SqliteFeedStore.open(file, NETWORK, MAX_ENTRY_BYTES).close();
        return file;
    }

    @Test
    void aNativeLibraryThatDoesNotLoadIsNamedEachTime() throws Exception {
        Path file = store();
        byte[] before = Files.readAllBytes(file);
        Process process = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-XX:TieredStopAtLevel=1",
                        "-Dos.name=Mac OS X",
                        "-Dorg.sqlite.tmpdir=" + folder,
                        "-cp",
                        System.getProperty("java.class.path"),
                        WithoutSqlite.class.getName(),
                        file.toString())
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(said.lines().filter(line -> line.startsWith("refused: ")))
                .as(said)
                .hasSize(3)
                .allSatisfy(line -> assertThat(line)
                        .contains("SQLite's native library", "Mac OS X")
                        .doesNotContain("damaged", "Restore"));
        assertThat(file).hasBinaryContent(before);
    }

    @Test
    void aStoreThatAnotherProgramHasLockedIsNeitherDamagedNorUnused() throws Exception {
        Path file = store();
        try (Connection other = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = other.createStatement()) {
            statement.execute("PRAGMA locking_mode = EXCLUSIVE");
            statement.execute("BEGIN EXCLUSIVE");

            assertThatThrownBy(() -> SqliteFeedStore.open(file, NETWORK, MAX_ENTRY_BYTES))
                    .hasMessageContainingAll("cannot read", "locked")
                    .hasMessageNotContaining("Restore");
            assertThatThrownBy(() -> StoreFile.hasHistory(file)).hasMessageContaining("cannot read");
        }
    }

    @Test
    void aStoreThatCannotBeMadeIsNotDamaged() {
        assertThatThrownBy(() -> SqliteFeedStore.open(folder.resolve("missing/ledger.db"), NETWORK, MAX_ENTRY_BYTES))
                .hasMessageContaining("cannot write")
                .hasMessageNotContaining("damaged");
    }
}
