package dev.weft.chat.store.sqlite;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * The search index. A batch costs little more to index than one text, so new texts are buffered. Searches cover the
 * buffered texts too; after a crash they are reloaded from the messages.
 */
final class WordsTable {
    /** Number of texts indexed in one batch. */
    static final int MAX_WAITING = 256;

    /** Selects messages that match a search; the query must be bound twice. */
    static final String MATCHING = "WHERE arrival IN (SELECT rowid FROM words WHERE words MATCH ?"
            + " UNION ALL SELECT rowid FROM temp.newest_words WHERE newest_words MATCH ?) ";

    /** The highest indexed arrival number; SQLite keeps one {@code words_docsize} row per text. */
    static final String LAST_INDEXED = "(SELECT COALESCE(MAX(id), 0) FROM words_docsize)";

    private final Sql sql;
    private List<Text> waiting = new ArrayList<>();

    /** The text of one message. */
    record Text(long arrival, String text) {}

    WordsTable(Sql sql) throws SQLException {
        this.sql = sql;
        sql.execute("CREATE VIRTUAL TABLE temp.newest_words USING " + Schema.WORDS);
        for (String table : List.of("message", "direct")) {
            waiting.addAll(sql.query(
                    "SELECT arrival, text FROM " + table + " WHERE arrival > " + LAST_INDEXED,
                    row -> new Text(row.getLong("arrival"), row.getString("text"))));
        }
    }

    /** A copy of the buffered texts, for {@link #restore} if the transaction fails. */
    List<Text> waiting() {
        return List.copyOf(waiting);
    }

    void restore(List<Text> before) {
        waiting = new ArrayList<>(before);
    }

    void add(long arrival, String text) throws SQLException {
        waiting.add(new Text(arrival, text));
        if (waiting.size() >= MAX_WAITING) {
            index();
        }
    }

    /** Brings the index up to date. Must be called before pruning messages. */
    void index() throws SQLException {
        insert("words");
        waiting.clear();
    }

    /** Indexes another text for a message. The former words stay in the file until {@link #compact}. */
    void replace(long arrival, String text) throws SQLException {
        index();
        sql.update("DELETE FROM words WHERE rowid = ?", arrival);
        sql.update("INSERT INTO words (rowid, text) VALUES (?, ?)", arrival, SearchWords.ofMessage(text));
    }

    /** Writes the index anew, without the words of texts that are gone. */
    void compact() throws SQLException {
        sql.update("INSERT INTO words (words) VALUES ('optimize')");
    }

    /** Must be called before a query that uses {@link #MATCHING}. Writes nothing to the disk, which may be full. */
    void prepareSearch() throws SQLException {
        sql.update("DELETE FROM temp.newest_words");
        insert("temp.newest_words");
    }

    private void insert(String table) throws SQLException {
        for (Text each : waiting) {
            sql.update(
                    "INSERT INTO " + table + " (rowid, text) VALUES (?, ?)",
                    each.arrival(),
                    SearchWords.ofMessage(each.text()));
        }
    }
}
