package dev.weft.chat.store.sqlite;

import dev.weft.chat.conversation.Evidence;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Ranges;
import dev.weft.chat.store.StoreWrite.HeldElsewhere;
import dev.weft.controlplane.identity.NodeId;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The history of each message, and which of this chat's messages peers report holding. */
final class EvidenceTable {
    private static final String COLUMNS = "SELECT what, at, peer, connection, detail FROM evidence ";

    /** Limits the batch size, since each size needs its own cached statement. */
    private static final int MAX_AT_ONCE = 16;

    /** The ranges of a peer do not overlap, so one row of each peer is read, however many messages there are. */
    private static final String HOLDERS = """
            WITH RECURSIVE peers(id) AS (SELECT MIN(peer) FROM held
                UNION ALL SELECT (SELECT MIN(peer) FROM held WHERE peer > id) FROM peers WHERE id IS NOT NULL)
            SELECT peer, first, last, at, connection FROM peers CROSS JOIN held ON peer = id
                AND first = (SELECT MAX(first) FROM held WHERE peer = id AND first <= ?)
            WHERE last >= ? ORDER BY at, peer""";

    private final Sql sql;

    /** The highest sequence number that any peer reports holding. Saves a query for a newly written message. */
    private long highestHeld;

    EvidenceTable(Sql sql) throws SQLException {
        this.sql = sql;
        this.highestHeld = sql.number("SELECT MAX(last) FROM held");
    }

    /** Inserts lines in batches, since each group message has one line per connection. */
    void add(List<Evidence> lines) throws SQLException {
        for (int first = 0; first < lines.size(); first += MAX_AT_ONCE) {
            List<Evidence> some = lines.subList(first, Math.min(lines.size(), first + MAX_AT_ONCE));
            List<@Nullable Object> values = new ArrayList<>();
            some.forEach(line -> values.addAll(values(line)));
            sql.update(
                    "INSERT INTO evidence (author, sequence, direct, what, at, peer, connection, detail) VALUES "
                            + String.join(", ", Collections.nCopies(some.size(), "(?, ?, ?, ?, ?, ?, ?, ?)")),
                    values.toArray());
        }
    }

    private static List<@Nullable Object> values(Evidence line) {
        boolean isGroup = line.message() instanceof MessageId.Group;
        return Arrays.asList(
                isGroup ? ((MessageId.Group) line.message()).author().toBytes() : null,
                isGroup ? ((MessageId.Group) line.message()).sequence() : null,
                isGroup ? null : ((MessageId.Direct) line.message()).toBytes(),
                Columns.word(line.what()),
                line.atMillis(),
                Columns.bytes(line.peer()),
                line.connection(),
                line.detail());
    }

    void drop(NodeId author, long base) throws SQLException {
        sql.update("DELETE FROM evidence WHERE author = ? AND sequence < ?", author.toBytes(), base);
    }

    /** These lines have the hashes of the message's files. */
    void dropFiles(MessageId message) throws SQLException {
        String lines = "DELETE FROM evidence WHERE what IN ('file_stored', 'file_removed') AND ";
        if (message instanceof MessageId.Group group) {
            sql.update(lines + "author = ? AND sequence = ?", group.author().toBytes(), group.sequence());
        } else {
            sql.update(lines + "direct = ?", (Object) ((MessageId.Direct) message).toBytes());
        }
    }

    List<Evidence> of(MessageId message) throws SQLException {
        Sql.Row<Evidence> read = row -> new Evidence(
                message,
                Columns.word(Evidence.What.class, row, "what"),
                row.getLong("at"),
                Columns.idOrNull(row, "peer"),
                row.getLong("connection"),
                row.getString("detail"));
        if (message instanceof MessageId.Group group) {
            return sql.query(
                    COLUMNS + "WHERE author = ? AND sequence = ? ORDER BY number",
                    read,
                    group.author().toBytes(),
                    group.sequence());
        }
        return sql.query(
                COLUMNS + "WHERE direct = ? ORDER BY number", read, (Object) ((MessageId.Direct) message).toBytes());
    }

    void add(HeldElsewhere held) throws SQLException {
        highestHeld = Math.max(highestHeld, held.last());
        sql.update(
                "INSERT OR IGNORE INTO held (peer, first, last, at, connection) VALUES (?, ?, ?, ?, ?)",
                held.peer().toBytes(),
                held.first(),
                held.last(),
                held.atMillis(),
                held.connection());
    }

    /** Deletes ranges below {@code base} after this chat's own feed was pruned. */
    void dropHeld(long base) throws SQLException {
        sql.update("DELETE FROM held WHERE last < ?", base);
    }

    Map<NodeId, Ranges> heldElsewhere() throws SQLException {
        Map<NodeId, Ranges> held = new TreeMap<>();
        sql.query("SELECT peer, first, last FROM held ORDER BY peer, first", row -> {
            held.computeIfAbsent(Columns.id(row, "peer"), peer -> new Ranges())
                    .add(row.getLong("first"), row.getLong("last"));
            return true;
        });
        return held;
    }

    List<HeldElsewhere> heldElsewhere(long sequence) throws SQLException {
        if (sequence > highestHeld) {
            return List.of();
        }
        return sql.query(
                HOLDERS,
                row -> new HeldElsewhere(
                        Columns.id(row, "peer"),
                        row.getLong("first"),
                        row.getLong("last"),
                        row.getLong("at"),
                        row.getLong("connection")),
                sequence,
                sequence);
    }
}
