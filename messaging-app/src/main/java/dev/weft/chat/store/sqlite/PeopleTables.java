package dev.weft.chat.store.sqlite;

import dev.weft.chat.store.StoreWrite.MemberKnown;
import dev.weft.chat.store.StoreWrite.PeerKnown;
import dev.weft.chat.store.StoreWrite.PersonClaimed;
import dev.weft.chat.store.StoreWrite.Revoked;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.sql.SQLException;
import java.util.Base64;
import java.util.List;

/** Known chat nodes and members, their revocations, and the claims about who uses their machines. */
final class PeopleTables {
    private static final String CLAIM = "person.";
    private static final String REVOKED = "revoked.";
    private static final String ERASES = "erases.";

    private final Sql sql;

    PeopleTables(Sql sql) {
        this.sql = sql;
    }

    void put(PeerKnown peer) throws SQLException {
        sql.update(
                "INSERT OR REPLACE INTO peer VALUES (?, ?, ?, ?, ?, ?, ?)",
                peer.chatId().toBytes(),
                peer.key().toBytes(),
                peer.seal().toBytes(),
                peer.member().toBytes(),
                peer.name(),
                peer.isReplaced(),
                peer.highestStart());
        Schema.metaNumber(sql, ERASES + peer.chatId(), peer.erases() ? 1 : 0);
    }

    List<PeerKnown> peers() throws SQLException {
        return sql.query(
                "SELECT * FROM peer ORDER BY chat_id",
                row -> new PeerKnown(
                        Columns.id(row, "chat_id"),
                        PublicKey32.fromBytes(row.getBytes("key")),
                        PublicKey32.fromBytes(row.getBytes("seal")),
                        Columns.id(row, "member"),
                        row.getString("name"),
                        row.getBoolean("replaced"),
                        row.getLong("highest_start"),
                        Schema.metaNumber(sql, ERASES + Columns.id(row, "chat_id")) == 1));
    }

    void put(MemberKnown member) throws SQLException {
        sql.update(
                "INSERT OR REPLACE INTO member VALUES (?, ?, ?, ?, ?, ?)",
                member.member().toBytes(),
                member.name(),
                Columns.word(member.status()),
                member.reason(),
                member.entry(),
                Columns.bytes(member.chatId()));
    }

    List<MemberKnown> members() throws SQLException {
        return sql.query(
                "SELECT * FROM member ORDER BY id",
                row -> new MemberKnown(
                        Columns.id(row, "id"),
                        row.getString("name"),
                        Columns.word(MemberStatus.class, row, "status"),
                        row.getString("reason"),
                        row.getString("entry"),
                        Columns.idOrNull(row, "chat_id")));
    }

    /** Stores the claim in the {@code meta} table, so that earlier versions can still open the file. */
    void put(PersonClaimed claim) throws SQLException {
        Schema.meta(sql, CLAIM + claim.chatId(), Base64.getEncoder().encodeToString(claim.wire()));
    }

    List<byte[]> claims() throws SQLException {
        return sql.query(
                "SELECT value FROM meta WHERE key LIKE ? ORDER BY key",
                row -> Base64.getDecoder().decode(row.getString("value")),
                CLAIM + "%");
    }

    /** In the {@code meta} table, for the same reason. */
    void put(Revoked revoked) throws SQLException {
        Schema.meta(sql, REVOKED + revoked.chatId(), revoked.at() + " " + revoked.until());
    }

    List<Revoked> revoked() throws SQLException {
        return sql.query(
                "SELECT key, value FROM meta WHERE key LIKE ? ORDER BY key",
                row -> {
                    String[] times = row.getString("value").split(" ", 2);
                    return new Revoked(
                            NodeId.parse(row.getString("key").substring(REVOKED.length())),
                            Long.parseLong(times[0]),
                            Long.parseLong(times[times.length - 1]));
                },
                REVOKED + "%");
    }
}
