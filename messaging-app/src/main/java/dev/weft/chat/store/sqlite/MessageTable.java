package dev.weft.chat.store.sqlite;

import dev.weft.chat.conversation.ConversationItem.Group;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Origin;
import dev.weft.chat.conversation.Ranges;
import dev.weft.chat.store.StoreWrite;
import dev.weft.chat.store.StoredState.FeedState;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Group messages, and the pruning and fork state of each author's feed. */
final class MessageTable extends ItemTable<Group> {
    private static final String COLUMNS =
            "SELECT arrival, wire, text, written_at, stored_at, origin, from_peer, connection, unread FROM message ";

    MessageTable(Sql sql) {
        super(sql, "message", COLUMNS);
    }

    void add(Group item) throws SQLException {
        Entry entry = item.entry();
        sql.update(
                "INSERT INTO message (arrival, position, author, sequence, wire, text, written_at, stored_at, origin,"
                        + " from_peer, connection, unread) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                item.arrival(),
                Columns.position(item.position()),
                entry.author().toBytes(),
                entry.sequence(),
                entry.wire(),
                item.text(),
                item.writtenAtMillis(),
                item.storedAtMillis(),
                Columns.word(item.origin()),
                item.from().toBytes(),
                item.connection(),
                item.isUnread());
    }

    @Override
    Group read(ResultSet row) throws SQLException {
        return new Group(
                row.getLong("arrival"),
                entry(row),
                row.getString("text"),
                row.getLong("written_at"),
                row.getLong("stored_at"),
                Columns.word(Origin.class, row, "origin"),
                Columns.id(row, "from_peer"),
                row.getLong("connection"),
                row.getBoolean("unread"));
    }

    private static Entry entry(ResultSet row) throws SQLException {
        try {
            return Entry.decode(row.getBytes("wire"), Entry.MAX_WIRE_BYTES);
        } catch (MalformedException e) {
            throw new SQLException("message " + row.getLong("arrival") + " is damaged: " + e.getMessage(), e);
        }
    }

    /** Prunes the author's messages below {@code base}. Their search index rows must be deleted first. */
    void drop(NodeId author, long base) throws SQLException {
        byte[] id = author.toBytes();
        sql.update(
                "DELETE FROM words WHERE rowid IN (SELECT arrival FROM message WHERE author = ? AND sequence < ?)",
                id,
                base);
        sql.update("DELETE FROM message WHERE author = ? AND sequence < ?", id, base);
        sql.update(
                "INSERT INTO feed (author, base) VALUES (?, ?) ON CONFLICT DO UPDATE SET base = excluded.base",
                id,
                base);
    }

    void forked(StoreWrite.Forked forked) throws SQLException {
        sql.update(
                "INSERT INTO feed (author, fork_sequence, fork_wire) VALUES (?, ?, ?) ON CONFLICT DO UPDATE SET"
                        + " fork_sequence = excluded.fork_sequence, fork_wire = excluded.fork_wire"
                        + " WHERE fork_wire IS NULL",
                forked.author().toBytes(),
                forked.sequence(),
                forked.otherHash());
    }

    void named(StoreWrite.HeadNamed head) throws SQLException {
        sql.update(
                "INSERT INTO feed (author, named, named_at) VALUES (?, ?, ?) ON CONFLICT DO UPDATE SET"
                        + " named = excluded.named, named_at = excluded.named_at",
                head.author().toBytes(),
                head.sequence(),
                Columns.position(head.at()));
    }

    void erase(MessageId.Group id, String text, byte[] wire) throws SQLException {
        byte[] author = id.author().toBytes();
        sql.update(
                "UPDATE message SET text = ?, wire = ? WHERE author = ? AND sequence = ?",
                text,
                wire,
                author,
                id.sequence());
        // Earlier versions kept a whole entry there, which may be a copy of this one.
        sql.update(
                "UPDATE feed SET fork_wire = x'' WHERE author = ? AND length(fork_wire) > ?", author, Entry.HASH_BYTES);
    }

    void flag(MessageId.Group id, boolean isUnread) throws SQLException {
        sql.update(
                "UPDATE message SET unread = ? WHERE author = ? AND sequence = ?",
                isUnread,
                id.author().toBytes(),
                id.sequence());
    }

    /** The feed state of every author whose entries are or were stored. */
    List<FeedState> feeds() throws SQLException {
        Map<NodeId, Ranges> held = new TreeMap<>();
        // Consecutive sequence numbers all have the same offset from their row number.
        sql.query(
                "SELECT author, MIN(sequence) AS first, MAX(sequence) AS last FROM (SELECT author, sequence,"
                        + " sequence - ROW_NUMBER() OVER (PARTITION BY author ORDER BY sequence) AS island"
                        + " FROM message) GROUP BY author, island",
                row -> {
                    held.computeIfAbsent(Columns.id(row, "author"), author -> new Ranges())
                            .add(row.getLong("first"), row.getLong("last"));
                    return true;
                });
        Map<NodeId, FeedState> states = new TreeMap<>();
        sql.query("SELECT author, base, fork_wire IS NOT NULL AS forked, named, named_at FROM feed", row -> {
            NodeId author = Columns.id(row, "author");
            Ranges ranges = held.getOrDefault(author, new Ranges());
            return states.put(
                    author,
                    new FeedState(
                            author,
                            row.getLong("base"),
                            ranges,
                            row.getBoolean("forked"),
                            row.getLong("named"),
                            row.getBytes("named_at") == null ? null : Columns.position(row, "named_at")));
        });
        held.forEach((author, ranges) -> states.putIfAbsent(author, new FeedState(author, 1, ranges, false, 0, null)));
        return List.copyOf(states.values());
    }

    Optional<Group> find(MessageId.Group id) throws SQLException {
        return sql.first(
                COLUMNS + "WHERE author = ? AND sequence = ?",
                this::read,
                id.author().toBytes(),
                id.sequence());
    }

    List<Entry> entries(NodeId author, long first, long last, int maximum) throws SQLException {
        return sql.query(
                "SELECT arrival, wire FROM message WHERE author = ? AND sequence BETWEEN ? AND ? ORDER BY sequence LIMIT ?",
                MessageTable::entry,
                author.toBytes(),
                first,
                last,
                maximum);
    }

    OptionalLong firstStoredSince(NodeId author, long wallMillis) throws SQLException {
        Optional<Long> found = sql.first(
                "SELECT sequence FROM message WHERE author = ? AND stored_at >= ? ORDER BY sequence LIMIT 1",
                row -> row.getLong(1),
                author.toBytes(),
                wallMillis);
        return found.isPresent() ? OptionalLong.of(found.get()) : OptionalLong.empty();
    }

    List<Group> newestUnread(int limit) throws SQLException {
        return sql.query(COLUMNS + "WHERE unread = 1 ORDER BY position DESC LIMIT ?", this::read, limit);
    }

    long unread() throws SQLException {
        return sql.number("SELECT COUNT(*) FROM message WHERE unread = 1");
    }
}
