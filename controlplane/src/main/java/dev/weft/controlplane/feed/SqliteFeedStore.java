package dev.weft.controlplane.feed;

import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConfig.JournalMode;
import org.sqlite.SQLiteConfig.SynchronousMode;
import org.sqlite.SQLiteErrorCode;

/**
 * Keeps entries in one SQLite file with a write-ahead log. A store that cannot be read back exactly is rejected, never
 * repaired or reset. Loading compares every entry with the hash that is stored beside it, and follows every chain, so
 * even a single flipped byte is detected. Signatures were verified before the entries were stored.
 */
public final class SqliteFeedStore implements FeedStore {
    /** Marks a file as ours (SQLite's application_id): "weft". */
    static final int APPLICATION_ID = 0x77656674;

    static final int SCHEMA_VERSION = 3;

    /**
     * The write-ahead log is reused after this many pages, because it must fit into the space reserved for a full disk.
     */
    private static final int CHECKPOINT_PAGES = 128;

    /** What to do about a damaged store of a member. */
    public static final String MEMBERS_REMEDY =
            "Restore it from a backup with 'weft restore FILE', or move the state folder away and join again with a new invite.";

    private final Path file;
    private final String remedy;
    private final int maxEntryBytes;
    private final Connection connection;
    private final DiskReserve reserve;
    private boolean fullSync = true;

    private SqliteFeedStore(Path file, String remedy, int maxEntryBytes, Connection connection, DiskReserve reserve) {
        this.remedy = remedy;
        this.file = file;
        this.maxEntryBytes = maxEntryBytes;
        this.connection = connection;
        this.reserve = reserve;
    }

    /**
     * Opens a network's store, creating the file if it does not exist.
     *
     * @throws StoreException if the file is damaged or belongs to another program, version or network
     */
    public static SqliteFeedStore open(Path file, NetworkId network, int maxEntryBytes) {
        return open(file, MEMBERS_REMEDY, network, maxEntryBytes, new SQLiteConfig());
    }

    /** The same, with a sentence that says what to do if the file is damaged. */
    public static SqliteFeedStore open(Path file, String remedy, NetworkId network, int maxEntryBytes) {
        return open(file, remedy, network, maxEntryBytes, new SQLiteConfig());
    }

    static SqliteFeedStore open(Path file, String remedy, NetworkId network, int maxEntryBytes, SQLiteConfig config) {
        StoreFile.requireHeader(file, remedy);
        DiskReserve reserve = new DiskReserve(file);
        boolean fresh = Files.notExists(file);
        config.setJournalMode(JournalMode.WAL);
        config.setSynchronous(SynchronousMode.FULL);
        config.setBusyTimeout(2_000);
        config.setGetGeneratedKeys(false); // otherwise the driver runs a query after every insert
        while (true) {
            Connection connection = null;
            try {
                syncLog(file);
                connection = StoreFile.connect(file, config);
                if (fresh) {
                    create(connection, network);
                } else {
                    check(file, remedy, connection, network);
                }
                StoreFile.execute(connection, "PRAGMA wal_autocheckpoint = " + CHECKPOINT_PAGES);
                reserve.keep();
                return new SqliteFeedStore(file, remedy, maxEntryBytes, connection, reserve);
            } catch (StoreException e) {
                closeQuietly(connection, e);
                throw e;
            } catch (SQLException e) {
                closeQuietly(connection, e);
                if (!fresh && !isUnwritable(e)) {
                    throw StoreFile.notRead(file, remedy, e);
                } else if (fresh || !isDiskFull(e) || !reserve.release()) {
                    throw StoreFile.cannotWrite(file, e);
                }
            }
        }
    }

    /**
     * Loads a member's store without writing a byte. No other process may be writing to it.
     *
     * @throws StoreException as {@link #open} and {@link #load} do
     */
    static List<Entry> read(Path file, NetworkId network, int maxEntryBytes) {
        StoreFile.requireHeader(file, MEMBERS_REMEDY);
        SqliteLibrary.loadFor(file);
        SQLiteConfig config = new SQLiteConfig();
        config.setReadOnly(true);
        // The last commits are in the log. Without locks, SQLite keeps its index in memory instead of in a file.
        String options = logOf(file).toFile().length() > 0 ? "?vfs=unix-none" : "?immutable=1";
        config.setLockingMode(SQLiteConfig.LockingMode.EXCLUSIVE);
        try (Connection connection = config.createConnection("jdbc:sqlite:" + file.toUri() + options)) {
            check(file, MEMBERS_REMEDY, connection, network);
            return new SqliteFeedStore(file, MEMBERS_REMEDY, maxEntryBytes, connection, new DiskReserve(file)).load();
        } catch (SQLException e) {
            throw StoreFile.notRead(file, MEMBERS_REMEDY, e);
        }
    }

    private static Path logOf(Path file) {
        return file.resolveSibling(file.getFileName() + "-wal");
    }

    /**
     * A killed process may leave its last commits only in the page cache. Later entries build on them and are sent to
     * peers, so those commits must reach the disk first.
     */
    private static void syncLog(Path file) {
        Path log = logOf(file);
        if (Files.exists(log)) {
            try (FileChannel channel = FileChannel.open(log, StandardOpenOption.WRITE)) {
                channel.force(true);
            } catch (IOException e) {
                throw StoreFile.cannotWrite(log, e);
            }
        }
    }

    private static void create(Connection connection, NetworkId network) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("CREATE TABLE meta (key TEXT PRIMARY KEY, value TEXT NOT NULL) WITHOUT ROWID");
            statement.execute("CREATE TABLE base (author BLOB PRIMARY KEY, sequence INTEGER NOT NULL) WITHOUT ROWID");
            statement.execute("CREATE TABLE entry (author BLOB NOT NULL, sequence INTEGER NOT NULL,"
                    + " hash INTEGER NOT NULL, wire BLOB NOT NULL,"
                    + " PRIMARY KEY (author, sequence, hash)) WITHOUT ROWID");
            statement.execute("INSERT INTO meta VALUES ('network', '" + network + "')");
            statement.execute("PRAGMA application_id = " + APPLICATION_ID);
            statement.execute("PRAGMA user_version = " + SCHEMA_VERSION);
            connection.commit();
            connection.setAutoCommit(true);
        }
    }

    private static void check(Path file, String remedy, Connection connection, NetworkId network) throws SQLException {
        if (StoreFile.number(connection, "PRAGMA application_id") != APPLICATION_ID) {
            throw new StoreException(file + " is not a Weft store. Move it away, or name another folder.");
        }
        int version = StoreFile.number(connection, "PRAGMA user_version");
        if (version != SCHEMA_VERSION) {
            throw new StoreException(file + " has format version " + version + ", this program reads version "
                    + SCHEMA_VERSION + ". Use the Weft version that wrote it.");
        }
        String verdict = queryText(connection, "PRAGMA integrity_check(1)");
        if (!"ok".equals(verdict)) {
            throw StoreFile.damaged(file, remedy, String.valueOf(verdict), null);
        }
        String stored = queryText(connection, "SELECT value FROM meta WHERE key = 'network'");
        if (!network.toString().equals(stored)) {
            throw new StoreException(file + " belongs to network " + stored + ", not to " + network
                    + ". Name another folder, or move the file away.");
        }
    }

    private static @Nullable String queryText(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            return rows.next() ? rows.getString(1) : null;
        }
    }

    @Override
    public List<Entry> load() {
        List<Entry> entries = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows =
                        statement.executeQuery("SELECT author, sequence, hash, wire FROM entry ORDER BY 1, 2, 3")) {
            ChainCheck check = new ChainCheck(loadBases());
            while (rows.next()) {
                Entry entry = decode(rows.getBytes(4), entries.isEmpty() ? null : entries.getLast());
                if (!java.util.Arrays.equals(entry.author().toBytes(), rows.getBytes(1))
                        || entry.sequence() != rows.getLong(2)
                        || entry.shortHash() != rows.getLong(3)) {
                    throw StoreFile.damaged(file, remedy, entry + " is altered, or stored under the wrong key", null);
                }
                if (!check.fits(entry)) {
                    throw StoreFile.damaged(file, remedy, entry + " does not follow an entry before it", null);
                }
                entries.add(entry);
            }
        } catch (SQLException e) {
            throw StoreFile.notRead(file, remedy, e);
        }
        return entries;
    }

    private Map<NodeId, Long> loadBases() throws SQLException {
        Map<NodeId, Long> bases = new HashMap<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT author, sequence FROM base")) {
            while (rows.next()) {
                bases.put(NodeId.fromBytes(rows.getBytes(1)), rows.getLong(2));
            }
        }
        return bases;
    }

    private Entry decode(byte[] wire, @Nullable Entry neighbour) {
        try {
            return Entry.stored(wire, maxEntryBytes, neighbour);
        } catch (MalformedException e) {
            throw StoreFile.damaged(file, remedy, String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public void write(List<Entry> entries, List<Pruning> prunings, boolean sync) {
        if (entries.isEmpty() && prunings.isEmpty()) {
            return;
        }
        commit(sync, () -> {
            for (Pruning pruning : prunings) {
                delete(pruning.dropped());
            }
            insert(entries);
            for (Pruning pruning : prunings) {
                prune(pruning);
            }
        });
    }

    @Override
    public void tryWrite() {
        commit(true, () -> StoreFile.execute(connection, "PRAGMA user_version = " + SCHEMA_VERSION));
    }

    private void commit(boolean sync, StoreFile.Statements statements) {
        while (true) {
            try {
                setSync(sync);
                StoreFile.transaction(connection, statements);
                return;
            } catch (SQLException e) {
                if (!isDiskFull(e) || !reserve.release()) {
                    throw StoreFile.cannotWrite(file, e);
                }
            }
        }
    }

    private static boolean isUnwritable(SQLException e) {
        SQLiteErrorCode code = StoreFile.code(e);
        return isDiskFull(e) || code == SQLiteErrorCode.SQLITE_READONLY || code == SQLiteErrorCode.SQLITE_CANTOPEN;
    }

    private static boolean isDiskFull(SQLException e) {
        SQLiteErrorCode code = StoreFile.code(e);
        return code == SQLiteErrorCode.SQLITE_FULL || code == SQLiteErrorCode.SQLITE_IOERR;
    }

    private void insert(List<Entry> entries) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement(
                "INSERT OR IGNORE INTO entry (author, sequence, hash, wire) VALUES (?, ?, ?, ?)")) {
            for (Entry entry : entries) {
                // An entry that was overruled before it was loaded is already stored when it arrives again.
                insert.setBytes(1, entry.author().toBytes());
                insert.setLong(2, entry.sequence());
                insert.setLong(3, entry.shortHash());
                insert.setBytes(4, entry.wire());
                insert.addBatch();
            }
            insert.executeBatch();
        }
    }

    @Override
    public String maintain() {
        if (!reserve.isHeld()) {
            reserve.keep();
        }
        return reserve.isHeld()
                ? ""
                : "%,d KiB are left on the disk of %s: free some space. Once the disk is full, nothing more can be stored."
                        .formatted(reserve.usableBytes() / 1_024, file);
    }

    private void delete(List<Entry> entries) throws SQLException {
        String sql = "DELETE FROM entry WHERE author = ? AND sequence = ? AND hash = ?";
        for (Entry entry : entries) {
            StoreFile.update(connection, sql, entry.author().toBytes(), entry.sequence(), entry.shortHash());
        }
    }

    private void prune(Pruning pruning) throws SQLException {
        byte[] author = pruning.author().toBytes();
        if (pruning.isAll()) {
            StoreFile.update(connection, "DELETE FROM entry WHERE author = ?", author);
            StoreFile.update(connection, "DELETE FROM base WHERE author = ?", author);
            return;
        }
        String kept = pruning.kept().stream().map(String::valueOf).collect(Collectors.joining(", "));
        StoreFile.update(
                connection,
                "DELETE FROM entry WHERE author = ? AND sequence > 1 AND sequence < ? AND sequence NOT IN (" + kept
                        + ")",
                author,
                pruning.base());
        StoreFile.update(connection, "INSERT OR REPLACE INTO base VALUES (?, ?)", author, pruning.base());
    }

    private void setSync(boolean full) throws SQLException {
        if (full != fullSync) {
            StoreFile.execute(connection, "PRAGMA synchronous = " + (full ? "FULL" : "NORMAL"));
            fullSync = full;
        }
    }

    @Override
    public void close() {
        StoreFile.close(connection, file);
    }

    private static void closeQuietly(@Nullable Connection connection, Exception reason) {
        if (connection != null) {
            try {
                connection.close();
            } catch (SQLException e) {
                reason.addSuppressed(e);
            }
        }
    }
}
