package dev.weft.chat.store.sqlite;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConnection;

/** One connection with a cache of prepared statements. There are few of them, all constant strings in this package. */
final class Sql implements AutoCloseable {
    private final Connection connection;
    private final Map<String, PreparedStatement> prepared = new HashMap<>();
    private boolean isSyncing = true;
    private boolean isBehind;

    Sql(Connection connection) throws SQLException {
        this.connection = connection;
        // This class manages transactions. Otherwise the driver would try one of its own after every statement.
        connection.unwrap(SQLiteConnection.class).getConnectionConfig().setAutoCommit(false);
    }

    /** Converts the cursor's current row to a value. */
    @FunctionalInterface
    interface Row<T> {
        T read(ResultSet row) throws SQLException;
    }

    /** A block of statements to run. */
    @FunctionalInterface
    interface Changes {
        void run() throws SQLException;
    }

    void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Returns the number of rows changed. */
    int update(String sql, @Nullable Object... arguments) throws SQLException {
        try {
            return bind(sql, arguments).executeUpdate();
        } catch (SQLException e) {
            evict(sql, e);
            throw e;
        }
    }

    /** The driver closes a statement that has failed, so it must be prepared again. */
    private void evict(String sql, SQLException reason) {
        PreparedStatement failed = prepared.remove(sql);
        if (failed != null) {
            afterFailure(failed::close, reason);
        }
    }

    <T> List<T> query(String sql, Row<T> row, @Nullable Object... arguments) throws SQLException {
        List<T> found = new ArrayList<>();
        try (ResultSet rows = bind(sql, arguments).executeQuery()) {
            while (rows.next()) {
                found.add(row.read(rows));
            }
        } catch (SQLException e) {
            evict(sql, e);
            throw e;
        }
        return found;
    }

    <T> Optional<T> first(String sql, Row<T> row, @Nullable Object... arguments) throws SQLException {
        return query(sql, row, arguments).stream().findFirst();
    }

    long number(String sql, @Nullable Object... arguments) throws SQLException {
        return first(sql, row -> row.getLong(1), arguments).orElse(0L);
    }

    /** Whether the last transactions may not be on the disk yet. */
    boolean isBehind() {
        return isBehind;
    }

    /** SQLite syncs its whole log, so a synced transaction also makes all earlier ones durable. */
    void transaction(boolean isSynced, Changes changes) throws SQLException {
        if (isSynced != isSyncing) {
            execute("PRAGMA synchronous = " + (isSynced ? "FULL" : "NORMAL"));
            isSyncing = isSynced;
        }
        isBehind |= !isSynced;
        transaction(changes);
        isBehind = !isSynced;
    }

    /** Runs the changes atomically. */
    void transaction(Changes changes) throws SQLException {
        update("BEGIN");
        try {
            changes.run();
            update("COMMIT");
        } catch (SQLException | RuntimeException e) {
            afterFailure(() -> execute("ROLLBACK"), e);
            throw e;
        }
    }

    /**
     * Runs cleanup without masking the original error. After a full disk, for example, there is no transaction left to
     * roll back.
     */
    private static void afterFailure(Changes step, Exception reason) {
        try {
            step.run();
        } catch (SQLException e) {
            reason.addSuppressed(e);
        }
    }

    private PreparedStatement bind(String sql, @Nullable Object... arguments) throws SQLException {
        PreparedStatement statement = prepared.get(sql);
        if (statement == null) {
            statement = connection.prepareStatement(sql);
            prepared.put(sql, statement);
        }
        for (int i = 0; i < arguments.length; i++) {
            statement.setObject(i + 1, arguments[i]);
        }
        return statement;
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }

    static void closeQuietly(@Nullable Sql sql, Exception reason) {
        if (sql != null) {
            afterFailure(sql::close, reason);
        }
    }
}
