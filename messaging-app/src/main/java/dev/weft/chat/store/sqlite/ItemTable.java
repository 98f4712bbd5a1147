package dev.weft.chat.store.sqlite;

import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.Position;
import dev.weft.controlplane.identity.NodeId;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The queries that are the same for the tables of all kinds of item. Only direct messages have a peer; where it is
 * null, a query covers the whole table.
 */
abstract class ItemTable<T extends ConversationItem> {
    final Sql sql;
    private final String table;
    private final String select;

    /** @param select the start of a query whose rows {@link #read} can convert */
    ItemTable(Sql sql, String table, String select) {
        this.sql = sql;
        this.table = table;
        this.select = select;
    }

    abstract T read(ResultSet row) throws SQLException;

    /** The items nearest to a position on one side of it, the nearest first. */
    final List<T> beside(@Nullable NodeId peer, byte[] position, boolean isAfter, int limit) throws SQLException {
        String rest =
                isAfter ? "position > ? ORDER BY position LIMIT ?" : "position < ? ORDER BY position DESC LIMIT ?";
        return peer == null
                ? sql.query(select + "WHERE " + rest, this::read, position, limit)
                : sql.query(select + "WHERE peer = ? AND " + rest, this::read, peer.toBytes(), position, limit);
    }

    final List<T> arrivedAfter(long arrival, int limit) throws SQLException {
        return sql.query(select + "WHERE arrival > ? ORDER BY arrival LIMIT ?", this::read, arrival, limit);
    }

    /** A single scan of all texts is cheaper than one per part. */
    final List<T> containing(List<String> parts, int limit) throws SQLException {
        String any = String.join(" OR ", Collections.nCopies(parts.size(), "instr(text, ?) > 0"));
        return sql.query(
                select + "WHERE (" + any + ") ORDER BY position DESC LIMIT ?",
                this::read,
                Stream.concat(parts.stream(), Stream.of(limit)).toArray());
    }

    final List<T> search(String match, byte[] before, int limit) throws SQLException {
        String query = select + WordsTable.MATCHING + "AND position < ? ORDER BY position DESC LIMIT ?";
        return sql.query(query, this::read, match, match, before, limit);
    }

    final Optional<Position> firstUnread(@Nullable NodeId peer) throws SQLException {
        String first = "SELECT position FROM " + table + " WHERE unread = 1";
        Sql.Row<Position> position = row -> Columns.position(row, "position");
        return peer == null
                ? sql.first(first + " ORDER BY position LIMIT 1", position)
                : sql.first(first + " AND peer = ? ORDER BY position LIMIT 1", position, (Object) peer.toBytes());
    }

    final void markRead(@Nullable NodeId peer, Position upTo) throws SQLException {
        String update = "UPDATE " + table + " SET unread = 0 WHERE unread = 1 AND position <= ?";
        if (peer == null) {
            sql.update(update, (Object) Columns.position(upTo));
        } else {
            sql.update(update + " AND peer = ?", Columns.position(upTo), peer.toBytes());
        }
    }
}
