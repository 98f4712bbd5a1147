package dev.weft.chat.store.sqlite;

import dev.weft.controlplane.feed.SqliteLibrary;
import dev.weft.controlplane.feed.StoreException;
import dev.weft.controlplane.feed.UnreadableException;
import dev.weft.controlplane.identity.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.util.Set;
import org.sqlite.SQLiteConfig;

/** Creates the store's file, and checks it before SQLite opens it. */
final class StoreFile {
    private static final Set<PosixFilePermission> MODE = PosixFilePermissions.fromString("rw-------");

    private static final int HEADER_BYTES = 100;

    private StoreFile() {}

    /** Creates the file if it is missing, and rejects one that was emptied or that others may have read. */
    static void prepare(Path file) {
        try {
            SqliteLibrary.loadFor(file);
            if (Files.notExists(file)) {
                create(file);
            } else if (Files.size(file) < HEADER_BYTES) {
                // SQLite would take it for a new database.
                throw StoreErrors.damaged(file, "it ends before its header does", null);
            }
            Set<PosixFilePermission> mode = Files.getPosixFilePermissions(file);
            if (!MODE.containsAll(mode)) {
                throw new StoreException(file + " has mode " + PosixFilePermissions.toString(mode)
                        + ", so others may read it. If nobody has, run: chmod 600 " + file);
            }
        } catch (UnreadableException e) {
            throw new StoreException(String.valueOf(e.getMessage()), e);
        } catch (IOException | SQLException e) {
            throw new StoreException("cannot make " + file + ": " + e, e);
        }
    }

    /** The file appears with its header or not at all, so that a killed first start does not look like damage. */
    private static void create(Path file) throws IOException, SQLException {
        try (AtomicFile next = AtomicFile.beside(file)) {
            SQLiteConfig config = new SQLiteConfig();
            config.setJournalMode(SQLiteConfig.JournalMode.WAL);
            config.createConnection("jdbc:sqlite:" + next.draft()).close();
            next.replace(file);
        }
    }
}
