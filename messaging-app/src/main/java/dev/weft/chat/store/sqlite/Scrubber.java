package dev.weft.chat.store.sqlite;

import java.sql.SQLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes what erased texts have left in the store's files. SQLite keeps earlier pages in its log, and leaves copies of
 * rows behind when it moves them between pages, so the file is written anew and the log is emptied.
 */
final class Scrubber {
    private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);
    private static final String DUE = "scrub_due";

    private Scrubber() {}

    /** Call it in the transaction that erases, so that a crash does not spare the traces. */
    static void plan(Sql sql) throws SQLException {
        Schema.metaNumber(sql, DUE, 1);
    }

    /** A full disk or a backup in progress leaves it due, and fails nothing that has been stored. */
    static void runIfDue(Sql sql) {
        try {
            if (Schema.metaNumber(sql, DUE) == 1 && emptyLog(sql)) {
                boolean isEmpty;
                try {
                    sql.execute("VACUUM");
                } finally {
                    // Also gives back the room that a failed attempt has taken.
                    isEmpty = emptyLog(sql);
                }
                if (isEmpty) {
                    Schema.metaNumber(sql, DUE, 0);
                }
            }
        } catch (SQLException e) {
            LOG.atWarn()
                    .setMessage("store.not-scrubbed")
                    .addKeyValue("reason", e.getMessage())
                    .log();
        }
    }

    private static boolean emptyLog(Sql sql) throws SQLException {
        return sql.number("PRAGMA wal_checkpoint(TRUNCATE)") == 0;
    }
}
