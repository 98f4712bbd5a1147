package dev.weft.chat.store.sqlite;

import java.sql.SQLException;
import java.util.concurrent.TimeUnit;

/**
 * How much of its history a store keeps. It stands in the store, so that a start without options deletes nothing.
 *
 * @param messages of each author; 0 if not said
 * @param days 0 if not said
 */
public record StoredRetention(int messages, int days) {
    public static final StoredRetention DEFAULT = new StoredRetention(10_000, 30);

    private static final String MESSAGES = "kept_messages";
    private static final String DAYS = "kept_days";

    /** The default lets a tenth more gather before it deletes. */
    private static final int MOST_BY_DEFAULT = DEFAULT.messages + DEFAULT.messages / 10;

    static StoredRetention read(Sql sql) throws SQLException {
        int days = (int) Schema.metaNumber(sql, DAYS);
        return days > 0 ? new StoredRetention((int) Schema.metaNumber(sql, MESSAGES), days) : enoughFor(sql);
    }

    /** Stores the parts that are said, and keeps the others. */
    void write(Sql sql) throws SQLException {
        StoredRetention former = read(sql);
        sql.transaction(() -> {
            Schema.metaNumber(sql, MESSAGES, messages > 0 ? messages : former.messages);
            Schema.metaNumber(sql, DAYS, days > 0 ? days : former.days);
        });
    }

    /**
     * A store from before version 0.9 does not say which options it ran with, so nothing that it has may be too much.
     */
    private static StoredRetention enoughFor(Sql sql) throws SQLException {
        long most = sql.number("SELECT coalesce(max(n), 0) FROM (SELECT count(*) AS n FROM message GROUP BY author)");
        // Each author's newest message stays in any case.
        long span = sql.number("SELECT coalesce((SELECT max(stored_at) FROM (SELECT stored_at FROM message"
                + " UNION ALL SELECT stored_at FROM direct)) - min(stored_at), 0) FROM (SELECT stored_at FROM direct"
                + " UNION ALL SELECT stored_at FROM message AS m"
                + " WHERE sequence < (SELECT max(sequence) FROM message WHERE author = m.author))");
        return new StoredRetention(most > MOST_BY_DEFAULT ? (int) most : DEFAULT.messages, (int)
                Math.max(DEFAULT.days, TimeUnit.MILLISECONDS.toDays(span) + 1));
    }
}
