package dev.weft.controlplane.feed;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteOpenMode;

/** SQLite file handling shared by all stores. */
public final class StoreFile {
    private static final int HEADER_BYTES = 100;
    private static final int BUSY_MILLIS = 10_000;

    private static final int PRIMARY_CODE = 0xff;

    /** What SQLite says of a file that it has read. A query fails as a plain error if its table or column is gone. */
    private static final Set<SQLiteErrorCode> DAMAGE = Set.of(
            SQLiteErrorCode.SQLITE_CORRUPT,
            SQLiteErrorCode.SQLITE_NOTADB,
            SQLiteErrorCode.SQLITE_ERROR,
            SQLiteErrorCode.SQLITE_MISMATCH);

    private StoreFile() {}

    /** Opens the file with SQLite. */
    public static Connection connect(Path file, SQLiteConfig config) throws SQLException {
        SqliteLibrary.loadFor(file);
        return config.createConnection("jdbc:sqlite:" + file);
    }

    /** What a transaction does. */
    public interface Statements {
        void run() throws SQLException;
    }

    /**
     * Controls the transaction with plain SQL: once SQLite has ended a failed transaction itself, the driver's
     * transaction methods would fail too.
     */
    public static void transaction(Connection connection, Statements statements) throws SQLException {
        execute(connection, "BEGIN IMMEDIATE");
        try {
            statements.run();
            execute(connection, "COMMIT");
        } catch (SQLException e) {
            try {
                execute(connection, "ROLLBACK");
            } catch (SQLException ended) {
                e.addSuppressed(ended);
            }
            throw e;
        }
    }

    public static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Runs a statement once, with these values for its parameters. */
    public static void update(Connection connection, String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            statement.executeUpdate();
        }
    }

    /** The first value that the query gives, or 0. */
    public static int number(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            return rows.next() ? rows.getInt(1) : 0;
        }
    }

    public static StoreException cannotWrite(Path file, Exception e) {
        return new UnwritableException(
                "cannot write to " + file + ": " + e.getMessage() + ". Is the disk full or read-only?", e);
    }

    /** Explains a failed read. It gives the remedy only for damage, since the user will then replace the file. */
    public static StoreException notRead(Path file, String remedy, SQLException e) {
        return isDamage(e) ? damaged(file, remedy, String.valueOf(e.getMessage()), e) : unreadable(file, e);
    }

    private static boolean isDamage(SQLException e) {
        return DAMAGE.contains(code(e));
    }

    /** The primary result code, without the extended bits. */
    static SQLiteErrorCode code(SQLException e) {
        return SQLiteErrorCode.getErrorCode(e.getErrorCode() & PRIMARY_CODE);
    }

    private static StoreException unreadable(Path file, SQLException e) {
        return new UnreadableException(
                "cannot read " + file + ": " + e.getMessage() + ". Nothing was changed. Check the disk, the file's"
                        + " owner and mode, and whether another program uses it.",
                e);
    }

    public static void close(Connection connection, Path file) {
        try {
            connection.close();
        } catch (SQLException e) {
            throw new StoreException("cannot close " + file + ": " + e.getMessage(), e);
        }
    }

    /** Refuses a file that is too short to be a database, which SQLite would take for a new one and overwrite. */
    public static void requireHeader(Path file, String remedy) {
        long bytes = file.toFile().length();
        if (Files.isRegularFile(file) && bytes < HEADER_BYTES) {
            throw damaged(file, remedy, bytes == 0 ? "it is empty" : "it ends within its header", null);
        }
    }

    public static StoreException damaged(Path file, String remedy, String detail, @Nullable Throwable cause) {
        String message = file + " is damaged (" + detail + "). Nothing was changed. " + remedy;
        return cause == null ? new StoreException(message) : new StoreException(message, cause);
    }

    /** Copies a store as of one moment, also while another process writes to it. */
    public static void copy(Path file, Path copy, String remedy) {
        requireHeader(file, remedy);
        SQLiteConfig config = new SQLiteConfig();
        config.resetOpenMode(SQLiteOpenMode.CREATE);
        config.setBusyTimeout(BUSY_MILLIS);
        try (Connection connection = connect(file, config);
                PreparedStatement vacuum = connection.prepareStatement("VACUUM INTO ?")) {
            vacuum.setString(1, copy.toString());
            vacuum.execute();
        } catch (SQLException e) {
            throw new StoreException("cannot copy " + file + ": " + e.getMessage(), e);
        }
    }

    /** Whether the file is a store with more than the one entry that an interrupted enrolment leaves behind. */
    public static boolean hasHistory(Path file) {
        if (Files.notExists(file)) {
            return false;
        }
        try (Connection connection = connect(file, new SQLiteConfig())) {
            return number(connection, "SELECT count(*) FROM entry") > 1;
        } catch (SQLException e) {
            if (!isDamage(e)) {
                throw unreadable(file, e);
            }
            // The enrolment was interrupted even earlier.
            return false;
        }
    }
}
