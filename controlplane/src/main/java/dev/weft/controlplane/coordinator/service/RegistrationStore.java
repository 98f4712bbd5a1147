package dev.weft.controlplane.coordinator.service;

import dev.weft.controlplane.coordinator.service.core.Effects.Saved;
import dev.weft.controlplane.feed.StoreException;
import dev.weft.controlplane.feed.StoreFile;
import dev.weft.controlplane.identity.NodeId;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConfig.JournalMode;
import org.sqlite.SQLiteConfig.SynchronousMode;

/**
 * Stores the registered machines in one SQLite file, so that a restarted coordinator knows which machines to expect and
 * can open their reports. A machine whose record is lost registers again automatically.
 */
final class RegistrationStore implements AutoCloseable {
    /** Marks a file as ours: "weco". */
    private static final int APPLICATION_ID = 0x7765636f;

    private static final int VERSION = 1;
    private static final String REMEDY = "Move it away: the machines register again by themselves.";

    private final Path file;
    private final Connection connection;

    private RegistrationStore(Path file, Connection connection) {
        this.file = file;
        this.connection = connection;
    }

    static RegistrationStore open(Path file) {
        StoreFile.requireHeader(file, REMEDY);
        SQLiteConfig config = new SQLiteConfig();
        config.setJournalMode(JournalMode.WAL);
        config.setSynchronous(SynchronousMode.NORMAL);
        config.setBusyTimeout(2_000);
        try {
            RegistrationStore store = new RegistrationStore(file, StoreFile.connect(file, config));
            store.prepare();
            return store;
        } catch (SQLException e) {
            throw StoreFile.notRead(file, REMEDY, e);
        }
    }

    private void prepare() throws SQLException {
        try (Statement statement = connection.createStatement()) {
            int application = StoreFile.number(connection, "PRAGMA application_id");
            int version = StoreFile.number(connection, "PRAGMA user_version");
            if (application == 0 && version == 0) {
                statement.execute("PRAGMA application_id = " + APPLICATION_ID);
                statement.execute("PRAGMA user_version = " + VERSION);
                statement.execute("CREATE TABLE machine (node BLOB PRIMARY KEY, session INTEGER NOT NULL,"
                        + " registration INTEGER NOT NULL) WITHOUT ROWID");
            } else if (application != APPLICATION_ID || version != VERSION) {
                throw new StoreException(
                        file + " is not a list of registered machines of this version. Move it away, or"
                                + " use the version of Weft that wrote it.");
            }
        }
    }

    Map<NodeId, Saved> load() {
        Map<NodeId, Saved> machines = new HashMap<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT node, session, registration FROM machine")) {
            while (rows.next()) {
                machines.put(NodeId.fromBytes(rows.getBytes(1)), new Saved(rows.getLong(2), rows.getLong(3)));
            }
            return machines;
        } catch (SQLException e) {
            throw StoreFile.notRead(file, REMEDY, e);
        } catch (RuntimeException e) {
            throw StoreFile.damaged(file, REMEDY, String.valueOf(e.getMessage()), e);
        }
    }

    /** Writes the changes atomically. */
    void write(Map<NodeId, Saved> changes) {
        if (changes.isEmpty()) {
            return;
        }
        try (PreparedStatement put = connection.prepareStatement("INSERT OR REPLACE INTO machine VALUES (?, ?, ?)");
                PreparedStatement remove = connection.prepareStatement("DELETE FROM machine WHERE node = ?")) {
            StoreFile.transaction(connection, () -> {
                for (Map.Entry<NodeId, Saved> each : changes.entrySet()) {
                    boolean isForgotten = each.getValue().session() == 0;
                    PreparedStatement statement = isForgotten ? remove : put;
                    statement.setBytes(1, each.getKey().toBytes());
                    if (!isForgotten) {
                        statement.setLong(2, each.getValue().session());
                        statement.setLong(3, each.getValue().registration());
                    }
                    statement.executeUpdate();
                }
            });
        } catch (SQLException e) {
            throw StoreFile.cannotWrite(file, e);
        }
    }

    @Override
    public void close() {
        StoreFile.close(connection, file);
    }
}
