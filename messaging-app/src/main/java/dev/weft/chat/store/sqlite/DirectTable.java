package dev.weft.chat.store.sqlite;

import dev.weft.chat.conversation.ConversationItem.Direct;
import dev.weft.chat.conversation.DirectState;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.StoredDirect;
import dev.weft.chat.store.StoreWrite;
import dev.weft.chat.store.StoredState;
import dev.weft.controlplane.identity.NodeId;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Direct messages, room messages, and the tombstones of pruned ones. */
final class DirectTable extends ItemTable<Direct> {
    private static final String KEPT =
            "id, from_chat, to_chat, outgoing, time, written_at, stored_at, expires_at, text,"
                    + " wire, state, reason, receipt, number";
    static final String COLUMNS = "SELECT arrival, unread, " + KEPT + " FROM direct ";
    /** The columns of a pruned message, with its text and sealed form emptied. */
    private static final String EMPTIED = KEPT.replace("text, wire", "'', x''");

    private static final String OLD = "stored_at < ? AND state NOT IN ('queued', 'sent', 'unknown')";

    DirectTable(Sql sql) {
        super(sql, "direct", COLUMNS);
    }

    void add(Direct item) throws SQLException {
        StoredDirect message = item.message();
        if (isGone(message.id())) {
            throw new SQLException("direct message " + message.id() + " is stored already");
        }
        sql.update(
                "INSERT INTO direct (arrival, unread, position, peer, " + KEPT
                        + ") VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                item.arrival(),
                item.isUnread(),
                Columns.position(item.position()),
                message.peer().toBytes(),
                message.id().toBytes(),
                message.from().toBytes(),
                message.to().toBytes(),
                message.isOutgoing(),
                message.time(),
                message.writtenAtMillis(),
                message.storedAtMillis(),
                message.expiresAtMillis(),
                message.text(),
                message.wire(),
                Columns.word(message.state()),
                message.reason(),
                message.receipt(),
                message.number());
    }

    private boolean isGone(MessageId.Direct id) throws SQLException {
        return sql.number("SELECT COUNT(*) FROM direct_gone WHERE id = ?", (Object) id.toBytes()) > 0;
    }

    void move(StoreWrite.DirectMoved moved) throws SQLException {
        // An outgoing message becomes unread only on expiry; normal progress needs no attention from its author.
        sql.update(
                "UPDATE direct SET state = ?, reason = ?, receipt = COALESCE(?, receipt),"
                        + " unread = CASE outgoing WHEN 1 THEN ? ELSE unread END WHERE id = ?",
                Columns.word(moved.state()),
                moved.reason(),
                moved.receipt(),
                moved.state() == DirectState.EXPIRED,
                moved.id().toBytes());
    }

    /**
     * Replaces messages that arrived before {@code itemsBeforeMillis} and are no longer pending with tombstones for
     * duplicate detection. Deletes tombstones from before {@code idsBeforeMillis}.
     */
    void dropOld(long itemsBeforeMillis, long idsBeforeMillis) throws SQLException {
        sql.update(
                "DELETE FROM words WHERE rowid IN (SELECT arrival FROM direct WHERE " + OLD + ")", itemsBeforeMillis);
        sql.update("DELETE FROM evidence WHERE direct IN (SELECT id FROM direct WHERE " + OLD + ")", itemsBeforeMillis);
        sql.update(
                "INSERT INTO direct_gone (" + KEPT + ") SELECT " + EMPTIED + " FROM direct WHERE " + OLD,
                itemsBeforeMillis);
        sql.update("DELETE FROM direct WHERE " + OLD, itemsBeforeMillis);
        sql.update("DELETE FROM direct_gone WHERE stored_at < ?", idsBeforeMillis);
    }

    void erase(MessageId.Direct id, String text, byte[] wire) throws SQLException {
        sql.update("UPDATE direct SET text = ?, wire = ? WHERE id = ?", text, wire, id.toBytes());
    }

    void flag(MessageId.Direct id, boolean isUnread) throws SQLException {
        sql.update("UPDATE direct SET unread = ? WHERE id = ?", isUnread, id.toBytes());
    }

    List<Direct> newestUnread(int limit) throws SQLException {
        return sql.query(
                COLUMNS + "WHERE unread = 1 AND outgoing = 0 ORDER BY position DESC LIMIT ?", this::read, limit);
    }

    @Override
    Direct read(ResultSet row) throws SQLException {
        return new Direct(row.getLong("arrival"), message(row), row.getBoolean("unread"));
    }

    static StoredDirect message(ResultSet row) throws SQLException {
        return new StoredDirect(
                MessageId.Direct.fromBytes(row.getBytes("id")),
                Columns.id(row, "from_chat"),
                Columns.id(row, "to_chat"),
                row.getBoolean("outgoing"),
                row.getLong("time"),
                row.getLong("written_at"),
                row.getLong("stored_at"),
                row.getLong("expires_at"),
                row.getString("text"),
                row.getBytes("wire"),
                Columns.word(DirectState.class, row, "state"),
                row.getString("reason"),
                row.getBytes("receipt"),
                row.getLong("number"));
    }

    /** Outgoing messages that are still being retried, in the order they were written. */
    List<StoredDirect> open() throws SQLException {
        return sql.query(
                COLUMNS + "WHERE outgoing = 1 AND state IN ('queued', 'sent', 'unknown') ORDER BY arrival",
                DirectTable::message);
    }

    /** The newest expired outgoing messages, sorted oldest first. */
    List<StoredDirect> askable() throws SQLException {
        return sql.query(
                        COLUMNS + "WHERE outgoing = 1 AND state = 'expired' ORDER BY arrival DESC LIMIT ?",
                        DirectTable::message,
                        StoredState.MAX_ASKABLE)
                .reversed();
    }

    Optional<Direct> find(MessageId.Direct id) throws SQLException {
        return sql.first(COLUMNS + "WHERE id = ?", this::read, (Object) id.toBytes());
    }

    List<Direct> between(MessageId.Direct low, MessageId.Direct high, int limit) throws SQLException {
        return sql.query(
                COLUMNS + "WHERE id BETWEEN ? AND ? ORDER BY id LIMIT ?",
                this::read,
                low.toBytes(),
                high.toBytes(),
                limit);
    }

    /** Also finds the tombstones of pruned messages. */
    Optional<StoredDirect> findAny(MessageId.Direct id) throws SQLException {
        Optional<StoredDirect> whole = find(id).map(Direct::message);
        return whole.isPresent()
                ? whole
                : sql.first("SELECT " + KEPT + " FROM direct_gone WHERE id = ?", DirectTable::message, (Object)
                        id.toBytes());
    }

    /** Unread counts by peer; with {@code givenUp}, counts only expired outgoing messages. */
    Map<NodeId, Long> unread(boolean givenUp) throws SQLException {
        Map<NodeId, Long> unread = new TreeMap<>();
        sql.query(
                "SELECT peer, COUNT(*) AS count FROM direct WHERE unread = 1 AND outgoing >= ? GROUP BY peer",
                row -> unread.put(Columns.id(row, "peer"), row.getLong("count")),
                givenUp);
        return unread;
    }
}
