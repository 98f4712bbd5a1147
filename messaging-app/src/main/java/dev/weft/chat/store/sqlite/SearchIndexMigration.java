package dev.weft.chat.store.sqlite;

import java.sql.SQLException;
import java.util.List;

/** Migrates a search index written by an earlier version to the form that {@link SearchWords} expects. */
final class SearchIndexMigration {
    private static final String FORM = "words_form";
    private static final int AT_ONCE = 1_000;

    private record Text(long arrival, String text) {}

    private SearchIndexMigration() {}

    /** Earlier versions can still read the result, so the store's version does not change. */
    static void renew(Sql sql) throws SQLException {
        if (Schema.metaNumber(sql, FORM) == SearchWords.FORM) {
            return;
        }
        sql.transaction(() -> {
            for (String table : List.of("message", "direct")) {
                renew(
                        sql,
                        "SELECT arrival, text FROM " + table + " WHERE arrival > ? AND arrival <= "
                                + WordsTable.LAST_INDEXED + " ORDER BY arrival LIMIT " + AT_ONCE);
            }
            Schema.metaNumber(sql, FORM, SearchWords.FORM);
        });
    }

    private static void renew(Sql sql, String query) throws SQLException {
        long last = 0;
        List<Text> some;
        do {
            some = sql.query(query, row -> new Text(row.getLong("arrival"), row.getString("text")), last);
            for (Text each : some) {
                last = each.arrival();
                String words = SearchWords.ofMessage(each.text());
                if (!words.equals(each.text())) {
                    sql.update("DELETE FROM words WHERE rowid = ?", each.arrival());
                    sql.update("INSERT INTO words (rowid, text) VALUES (?, ?)", each.arrival(), words);
                }
            }
        } while (some.size() == AT_ONCE);
    }
}
