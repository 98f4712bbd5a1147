package dev.weft.chat.store.sqlite;

import dev.weft.controlplane.feed.StoreException;
import java.nio.file.Path;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/**
 * Explains to the user why a store could not be read. Reports damage only if SQLite does, or for a value that Weft
 * cannot have written, because the user will respond by moving the store away.
 */
final class StoreErrors {
    private static final int PRIMARY_CODE = 0xff;

    private StoreErrors() {}

    /** For errors while opening. Missing tables or columns count as damage, since they once existed. */
    static StoreException toOpen(Path file, Exception e) {
        return isBadQuery(e) || isDamage(e) ? damaged(file, String.valueOf(e.getMessage()), e) : unable(file, e);
    }

    /** For errors in later queries. A query that SQLite does not understand is no sign of damage. */
    static RuntimeException toAnswer(Path file, Exception e) {
        if (isBadQuery(e)) {
            return new IllegalStateException("the store rejected a query: " + e.getMessage(), e);
        }
        return isDamage(e) ? damaged(file, String.valueOf(e.getMessage()), e) : unable(file, e);
    }

    static StoreException toWrite(Path file, Exception e) {
        return new StoreException(
                "cannot write to " + file + ": "
                        + (code(e) == SQLiteErrorCode.SQLITE_FULL
                                ? "the disk is full. Free some space, and the chat goes on by itself."
                                : e.getMessage() + ". Is the disk full or read-only?"),
                e);
    }

    private static boolean isBadQuery(Exception e) {
        return Set.of(SQLiteErrorCode.SQLITE_ERROR, SQLiteErrorCode.SQLITE_MISMATCH, SQLiteErrorCode.SQLITE_MISUSE)
                .contains(code(e));
    }

    /** Includes invalid values, which unlike SQLite's own errors carry no result code. */
    private static boolean isDamage(Exception e) {
        return !(e instanceof SQLiteException)
                || Set.of(SQLiteErrorCode.SQLITE_CORRUPT, SQLiteErrorCode.SQLITE_NOTADB)
                        .contains(code(e));
    }

    /** The primary result code, without the extended bits. */
    private static SQLiteErrorCode code(Exception e) {
        return e instanceof SQLiteException refused
                ? SQLiteErrorCode.getErrorCode(refused.getResultCode().code & PRIMARY_CODE)
                : SQLiteErrorCode.UNKNOWN_ERROR;
    }

    private static StoreException unable(Path file, Exception e) {
        return new StoreException(
                "cannot read " + file + ": " + e.getMessage() + ". This does not mean that it is damaged: check whether"
                        + " the disk is full or read-only, and whether another program uses the file.",
                e);
    }

    static StoreException damaged(Path file, String detail, @Nullable Throwable cause) {
        String message =
                file + " is damaged (" + detail + "). Nothing was changed. Restore it from a backup, or move it"
                        + " away: the chat then starts empty, and recovers what the others still have.";
        return cause == null ? new StoreException(message) : new StoreException(message, cause);
    }
}
