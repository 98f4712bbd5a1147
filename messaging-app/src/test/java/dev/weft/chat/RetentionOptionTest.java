package dev.weft.chat;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Only an option shortens the history. */
@Tag("slow")
@Timeout(300)
class RetentionOptionTest {
    private static final int NOT_SAID = 0;
    private static final int MESSAGES = 11_500;
    private static final int BATCH = 500;
    private static final long DAY_MILLIS = 86_400_000;

    @TempDir
    Path folder;

    @Test
    void aStartWithoutTheOptionsDeletesNothing() throws Exception {
        try (FakeMesh mesh = new FakeMesh(folder);
                TestDaemon alpha = TestDaemon.on(mesh.join("alpha"), folder)) {
            alpha.restartKeeping(20_000, 365);
            for (int sent = 0; sent < MESSAGES; sent += BATCH) {
                alpha.ask(chat -> {
                    for (int each = 0; each < BATCH; each++) {
                        chat.core().sendGroup("hello", chat.now());
                    }
                    return true;
                });
            }

            alpha.restartKeeping(NOT_SAID, NOT_SAID);
            assertThat(heldAfterOneMore(alpha)).isEqualTo(MESSAGES + 1);

            alpha.stop();
            makeStoreOfEarlierVersion(alpha);
            alpha.restartKeeping(NOT_SAID, NOT_SAID);
            assertThat(heldAfterOneMore(alpha)).isEqualTo(MESSAGES + 2);
            long keptMillis = alpha.ask(chat -> chat.core().config().keptMillis());
            assertThat(keptMillis).isEqualTo(201 * DAY_MILLIS);

            alpha.restartKeeping(100, NOT_SAID);
            assertThat(heldAfterOneMore(alpha)).isEqualTo(100);
        }
    }

    /** It does not say its retention, and has messages that are 200 days old. */
    private static void makeStoreOfEarlierVersion(TestDaemon daemon) throws SQLException {
        try (Connection store = DriverManager.getConnection("jdbc:sqlite:" + daemon.state.resolve("chat.db"));
                Statement sql = store.createStatement()) {
            sql.execute("DELETE FROM meta WHERE key LIKE 'kept%'");
            sql.execute("UPDATE message SET stored_at = stored_at - " + 200 * DAY_MILLIS + " WHERE sequence < 100");
        }
    }

    private static int heldAfterOneMore(TestDaemon daemon) {
        daemon.send("one more");
        return daemon.ask(chat -> chat.store()
                .entries(daemon.chatId(), 1, Long.MAX_VALUE, 2 * MESSAGES)
                .size());
    }
}
