package dev.weft.chat.store.sqlite;

import dev.weft.chat.conversation.ConversationItem.Change;
import dev.weft.chat.conversation.ConversationItem.Membership;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/** Membership changes, as shown in the conversation. */
final class MembershipTable extends ItemTable<Membership> {
    private static final String COLUMNS =
            "SELECT arrival, position, at, member, name, change, reason, entry FROM membership ";

    MembershipTable(Sql sql) {
        super(sql, "membership", COLUMNS);
    }

    void add(Membership item) throws SQLException {
        sql.update(
                "INSERT INTO membership VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
                item.arrival(),
                Columns.position(item.position()),
                item.atMillis(),
                item.member().toBytes(),
                item.name(),
                Columns.word(item.change()),
                item.reason(),
                item.entry());
    }

    void dropOld(long beforeMillis) throws SQLException {
        sql.update("DELETE FROM membership WHERE at < ?", beforeMillis);
    }

    @Override
    Membership read(ResultSet row) throws SQLException {
        return new Membership(
                Columns.position(row, "position"),
                row.getLong("arrival"),
                row.getLong("at"),
                Columns.id(row, "member"),
                row.getString("name"),
                Columns.word(Change.class, row, "change"),
                row.getString("reason"),
                row.getString("entry"));
    }

    List<Membership> between(long fromMillis, long toMillis, int limit) throws SQLException {
        return sql.query(
                COLUMNS + "WHERE at BETWEEN ? AND ? ORDER BY arrival LIMIT ?", this::read, fromMillis, toMillis, limit);
    }
}
