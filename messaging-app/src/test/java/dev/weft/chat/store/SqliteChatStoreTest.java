package dev.weft.chat.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.DirectState;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.conversation.Stubs;
import dev.weft.chat.store.sqlite.SqliteChatStore;
import dev.weft.controlplane.feed.StoreException;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SqliteChatStoreTest {
    private final Samples samples = new Samples(3, 2);
    private final NodeId self = samples.authors.get(0).id;

    @TempDir
    private Path folder;

    private Path file;

    @BeforeEach
    void name() {
        file = folder.resolve("chat.db");
    }

    private SqliteChatStore open() {
        return SqliteChatStore.open(file, Samples.NETWORK, self);
    }

    private StoreWrite message() {
        return new StoreWrite.ItemAdded(samples.group(samples.author(), (samples.arrival + 1) << 16));
    }

    @Test
    void storeIsReadableOnlyByItsOwner() throws IOException {
        try (SqliteChatStore store = open()) {
            store.write(List.of(message()));
            for (String name : List.of("chat.db", "chat.db-wal", "chat.db-shm")) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(name))))
                        .as(name)
                        .isEqualTo("rw-------");
            }
        }
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertThatThrownBy(this::open).isInstanceOf(StoreException.class).hasMessageContaining("chmod 600");
    }

    @Test
    void deferredWriteIsSyncedEvenByAnEmptyWrite() throws IOException {
        try (SqliteChatStore store = open()) {
            Path log = folder.resolve("chat.db-wal");
            store.write(List.of(message()));
            long synced = Files.size(log);
            store.write(List.of());
            assertThat(Files.size(log)).isEqualTo(synced);
            store.writeSoon(List.of(message()));
            long waiting = Files.size(log);
            assertThat(waiting).isGreaterThan(synced);
            store.write(List.of());
            assertThat(Files.size(log))
                    .as("SQLite syncs its log with a transaction alone")
                    .isGreaterThan(waiting);
            assertThat(store.conversation(Scope.ALL, null, null, 9).items()).hasSize(2);
        }
    }

    @Test
    void searchFindsWordsAndPrefixesAndToleratesAnyQuery() {
        try (SqliteChatStore store = open()) {
            for (int i = 0; i < 60; i++) {
                store.write(List.of(message()));
            }
            store.write(List.of(
                    new StoreWrite.ItemAdded(samples.direct(self, (samples.arrival + 1) << 16, DirectState.QUEUED))));
            assertThat(store.search("alp", 100))
                    .isNotEmpty()
                    .allSatisfy(item -> assertThat(item.toString()).contains("alpha"));
            assertThat(store.search("UBER", 100)).isNotEmpty();
            assertThat(store.search("alpha 1", 3)).hasSizeLessThanOrEqualTo(3);
            assertThat(store.search("alpha nowhere", 100)).isEmpty();
            for (String typed :
                    List.of("", " ", "\"", "-", "a AND", "NEAR(", "*", "a\"b", "text:", "x ".repeat(5_000))) {
                assertThat(store.search(typed, 5)).as(typed).hasSizeLessThanOrEqualTo(5);
            }
        }
    }

    private void says(SqliteChatStore store, String text) {
        store.write(
                List.of(new StoreWrite.ItemAdded(samples.group(samples.author(), (samples.arrival + 1) << 16, text))));
    }

    @Test
    void searchFindsEmojiAndWordsInScriptsWithoutSpaces() {
        try (SqliteChatStore store = open()) {
            List<String> texts = List.of(
                    "明日は東京で会議があります",
                    "我们明天在北京开会",
                    "내일서울회의",
                    "พรุ่งนี้มีประชุม",
                    "deploy done 👍🏽 at last",
                    "rocket 👩\u200d🚀!",
                    "newer than this Java: \ud83e\udee9");
            texts.forEach(text -> says(store, text));
            String[][] found = {
                {"東京", "0"},
                {"会議", "0"},
                {"京で会", "0"},
                {"北京", "1"},
                {"北京 开会", "1"},
                {"서울", "2"},
                {"ประชุม", "3"},
                {"👍", "4"},
                {"done 👍", "4"},
                {"🚀", "5"},
                {"\ud83e\udee9", "6"},
                {"dep", "4"},
                {"DEPLOY", "4"},
            };
            for (String[] one : found) {
                assertThat(store.search(one[0], 9))
                        .as(one[0])
                        .extracting(item -> ((ConversationItem.Group) item).text())
                        .containsExactly(texts.get(Integer.parseInt(one[1])));
            }
            assertThat(store.search("京東", 9)).isEmpty();
        }
    }

    /** Texts are indexed in batches, so some are still buffered when the store closes. */
    @Test
    void searchFindsTextsThatAreNotIndexedYet() {
        int count = 300;
        try (SqliteChatStore store = open()) {
            for (int number = 1; number <= count; number++) {
                says(store, "soup number" + number);
            }
            assertThat(store.search("soup", 999)).hasSize(count);
            assertThat(store.search("number1", 999)).hasSize(111);
        }
        try (SqliteChatStore store = open()) {
            assertThat(store.search("soup", 999)).hasSize(count);
            assertThat(store.search("number" + count, 9)).hasSize(1);
            says(store, "more soup");
            assertThat(store.search("soup", 999)).hasSize(count + 1);
        }
    }

    @Test
    void controlCharactersInAQueryAreNotReportedAsDamage() {
        try (SqliteChatStore store = open()) {
            says(store, "hello\0there");
            assertThat(store.search("hel\0", 9)).hasSize(1);
            for (String typed : List.of("\0", "a\0b", "\ud800", "\u0001\u001f", "\"\0\"")) {
                assertThat(store.search(typed, 9)).as(typed).hasSizeLessThanOrEqualTo(1);
            }
        }
    }

    @Test
    void indexFromAnEarlierVersionIsRebuilt() throws Exception {
        try (SqliteChatStore store = open()) {
            says(store, "明日は東京で会議");
            says(store, "plain words");
        }
        sql("DELETE FROM words WHERE rowid = 1");
        sql("INSERT INTO words (rowid, text) VALUES (1, '明日は東京で会議')");
        sql("DELETE FROM meta WHERE key = 'words_form'");
        try (SqliteChatStore store = open()) {
            assertThat(store.search("東京", 9)).hasSize(1);
            assertThat(store.search("明日", 9)).hasSize(1);
            assertThat(store.search("plain", 9)).hasSize(1);
        }
    }

    @Test
    void anotherNetworkAndAnotherNodeAreRefused() {
        open().close();
        assertThatThrownBy(() -> SqliteChatStore.open(file, new NetworkId(9, 9), self))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("belongs to network");
        assertThatThrownBy(() -> SqliteChatStore.open(file, Samples.NETWORK, samples.authors.get(1).id))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("belongs to the chat id");
    }

    @Test
    void anotherVersionAndAnotherProgramAreRefused() throws Exception {
        open().close();
        sql("PRAGMA user_version = 99");
        assertThatThrownBy(this::open).hasMessageContaining("format version 99");
        sql("PRAGMA application_id = 1");
        assertThatThrownBy(this::open).hasMessageContaining("not a store of weft-chat");
    }

    @Test
    void version1StoreIsMigrated() throws Exception {
        long arrival;
        try (SqliteChatStore store = open()) {
            store.write(List.of(message()));
            arrival = samples.arrival;
        }
        takeRoomsAway();
        sql("ALTER TABLE message DROP COLUMN connection");
        sql("ALTER TABLE held DROP COLUMN connection");
        sql("PRAGMA user_version = 1");
        try (SqliteChatStore store = open()) {
            store.write(List.of(message(), new StoreWrite.HeldElsewhere(samples.authors.get(1).id, 1, 2, 3, 4)));
            assertThat(store.arrivedAfter(0, 10))
                    .extracting(ConversationItem::arrival)
                    .contains(arrival);
            assertThat(((ConversationItem.Group) store.arrivedAfter(0, 1).get(0)).connection())
                    .isZero();
            assertThat(store.heldElsewhere(1))
                    .extracting(StoreWrite.HeldElsewhere::connection)
                    .containsExactly(4L);
        }
        open().close();
    }

    @Test
    void anErasureDuringABackupLeavesNoTraceOnceOldMessagesAreDropped() throws Exception {
        ConversationItem.Direct direct = samples.direct(self, 1L << 40, DirectState.DELIVERED);
        ConversationItem.Direct secret = new ConversationItem.Direct(
                direct.arrival(), direct.message().erased("swordfish", new byte[] {1}), false);
        try (SqliteChatStore store = open()) {
            store.write(List.of(new StoreWrite.ItemAdded(secret)));
            try (Connection backup = DriverManager.getConnection("jdbc:sqlite:" + file);
                    Statement reading = backup.createStatement()) {
                reading.execute("BEGIN");
                reading.execute("SELECT COUNT(*) FROM direct");
                store.write(List.of(new StoreWrite.Erased(secret.id(), Stubs.textFor("swordfish"), new byte[] {2})));
            }
            assertThat(bytesOnDisk()).contains("swordfish");
            store.write(List.of(new StoreWrite.OldDropped(0, 0)));
            assertThat(bytesOnDisk()).doesNotContain("swordfish");
        }
    }

    private String bytesOnDisk() throws Exception {
        return Files.readString(file, StandardCharsets.ISO_8859_1)
                + Files.readString(Path.of(file + "-wal"), StandardCharsets.ISO_8859_1);
    }

    /** As version 2 was. */
    private void takeRoomsAway() throws Exception {
        sql("DROP INDEX direct_room");
        sql("DROP TABLE room_change");
        sql("ALTER TABLE direct DROP COLUMN number");
        sql("ALTER TABLE direct_gone DROP COLUMN number");
    }

    @Test
    void aStoreOfVersion2GetsRooms() throws Exception {
        ConversationItem.Direct before = samples.direct(self, 1L << 40, DirectState.DELIVERED);
        try (SqliteChatStore store = open()) {
            store.write(List.of(new StoreWrite.ItemAdded(before)));
        }
        takeRoomsAway();
        sql("PRAGMA user_version = 2");
        ConversationItem.Direct toRoom = samples.toRoom(self, 1L << 41);
        NodeId room = toRoom.message().to();
        try (SqliteChatStore store = open()) {
            assertThat(store.arrivedAfter(0, 10))
                    .singleElement()
                    .satisfies(item -> assertThat(item.key()).isEqualTo(before.key()));
            store.write(List.of(
                    new StoreWrite.ItemAdded(toRoom),
                    new StoreWrite.RoomChanged(room, new byte[] {3}),
                    new StoreWrite.OldDropped(0, 0)));
        }
        try (SqliteChatStore store = open()) {
            assertThat(store.conversation(Scope.with(room), null, null, 10).items())
                    .singleElement()
                    .satisfies(item -> assertThat(item.position()).isEqualTo(toRoom.position()));
            assertThat(store.rooms().changes()).containsExactly(new byte[] {3});
        }
    }

    private void sql(String text) throws Exception {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = connection.createStatement()) {
            statement.execute(text);
        }
    }

    @Test
    void anEmptiedFileIsNotTakenForANewStore() throws IOException {
        open().close();
        Files.write(file, new byte[0]);

        assertThatThrownBy(this::open).hasMessageContaining(file + " is damaged");
        assertThat(file).isEmptyFile();
    }

    @Test
    void damagedFileIsRefusedOrReadCorrectly() throws IOException {
        try (SqliteChatStore store = open()) {
            for (int i = 0; i < 200; i++) {
                store.write(List.of(message()));
            }
        }
        byte[] good = Files.readAllBytes(file);
        Random random = new Random(8);
        int refused = 0;
        for (int i = 0; i < 40; i++) {
            Files.write(file, good);
            try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
                bytes.seek(random.nextInt(good.length));
                bytes.write(new byte[64]);
            }
            try (SqliteChatStore store = open()) {
                int held = store.arrivedAfter(0, 1_000).size();
                assertThat(held).isEqualTo(200);
            } catch (StoreException e) {
                assertThat(e.getMessage()).contains(file.toString());
                refused++;
            }
        }
        assertThat(refused).isPositive();
        Files.write(
                file,
                "this is no database, whatever it is called"
                        .repeat(200)
                        .getBytes(java.nio.charset.StandardCharsets.UTF_8));
        assertThatThrownBy(this::open).isInstanceOf(StoreException.class).hasMessageContaining("damaged");
    }

    @Test
    void aFullDiskRefusesTheStepAndLosesNothing() throws Exception {
        try (SqliteChatStore store = open()) {
            store.write(List.of(message(), new StoreWrite.StartNumber(4)));
        }
        long pages = Files.size(file) / 4_096 + 8;
        try (SqliteChatStore store = open()) {
            store.limitPages(pages);
            long before = store.load().lastArrival();
            long refusedAt = 0;
            while (refusedAt == 0 && samples.arrival < 10_000) {
                try {
                    store.write(List.of(message()));
                    before = samples.arrival;
                } catch (StoreException e) {
                    assertThat(e).hasMessageContaining("full");
                    refusedAt = samples.arrival;
                }
            }
            assertThat(refusedAt).isPositive();
            assertThat(store.load().lastArrival()).isEqualTo(before);
            assertThat(store.load().startNumber()).isEqualTo(4);
            store.limitPages(pages * 2);
            samples.arrival = before;
            store.write(List.of(new StoreWrite.ItemAdded(samples.membership(self, 1))));
            List<ConversationItem> all = store.arrivedAfter(0, 100_000);
            assertThat(all).hasSize((int) before + 1);
        }
        try (SqliteChatStore store = open()) {
            assertThat(store.load().lastArrival()).isEqualTo(samples.arrival);
        }
    }
}
