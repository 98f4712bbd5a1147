package dev.weft.chat.core.frame;

import dev.weft.chat.conversation.ChatIdentity;
import dev.weft.chat.conversation.ChatLimits;
import dev.weft.chat.conversation.Room;
import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Hashes;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * A signed change to a room: {@code [kind, room, key, time, written at, name, [member …], signature]}. The room's id is
 * the hash of the change that creates it.
 *
 * @param key the signer's key, included so that nodes that no longer know the signer can verify the change
 * @param time hybrid time; changes apply in this order
 * @param name the room's name for a creation or rename; the member for a removal; otherwise empty
 * @param members the members that this change adds; empty when the signer leaves
 */
public record RoomChange(
        Room.Kind kind,
        NodeId room,
        PublicKey32 key,
        long time,
        long writtenAtMillis,
        String name,
        List<NodeId> members,
        byte[] signature) {
    public static final int MAX_BYTES = 2_048;

    private static final byte[] DOMAIN = "weft-chat-room-1\0".getBytes(StandardCharsets.US_ASCII);
    /** No room name starts with this prefix. */
    private static final String REMOVED = "\n";

    private static final byte[] NONE = {};
    private static final NodeId UNMADE = new NodeId(0, 0);
    /** A code point takes up to two UTF-16 chars. */
    private static final int MAX_NAME_LENGTH = 2 * ChatLimits.MAX_ROOM_NAME_CHARACTERS;

    public RoomChange {
        members = List.copyOf(members);
    }

    /** @param room the room to change; ignored when creating one */
    public static RoomChange sign(
            Crypto crypto,
            ChatIdentity identity,
            NetworkId network,
            Room.Kind kind,
            NodeId room,
            long time,
            long writtenAtMillis,
            String name,
            List<NodeId> members) {
        RoomChange unsigned =
                new RoomChange(kind, room, identity.key(), time, writtenAtMillis, name, members, NONE).named(network);
        byte[] signature = crypto.sign(identity.signing(), unsigned.signedBytes(network));
        return new RoomChange(kind, unsigned.room, identity.key(), time, writtenAtMillis, name, members, signature);
    }

    /** Whether the change is validly signed for this network and belongs to the room it names. */
    public boolean isGenuine(Crypto crypto, NetworkId network) {
        return named(network).room.equals(room) && crypto.verify(key, signedBytes(network), signature);
    }

    private RoomChange named(NetworkId network) {
        return kind == Room.Kind.MADE
                ? with(NodeId.fromBytes(Hashes.sha256(with(UNMADE).signedBytes(network))))
                : this;
    }

    private RoomChange with(NodeId id) {
        return new RoomChange(kind, id, key, time, writtenAtMillis, name, members, signature);
    }

    private byte[] signedBytes(NetworkId network) {
        return SignedBytes.of(
                DOMAIN, network, new RoomChange(kind, room, key, time, writtenAtMillis, name, members, NONE).encode());
    }

    /** The value of the name field that encodes a member's removal. */
    public static String removal(NodeId member) {
        return REMOVED + member;
    }

    /** The effective kind: an addition with a name but no members encodes a removal or a rename. */
    public Room.Kind effect() {
        return kind != Room.Kind.ADDED || !members.isEmpty() || name.isEmpty()
                ? kind
                : name.startsWith(REMOVED) ? Room.Kind.REMOVED : Room.Kind.RENAMED;
    }

    /** The member that this change removes, if any. */
    public Optional<NodeId> removed() {
        try {
            return effect() == Room.Kind.REMOVED
                    ? Optional.of(NodeId.parse(name.substring(REMOVED.length())))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    public NodeId by() {
        return NodeId.of(key);
    }

    /** Identifies this change within its room. */
    public NodeId hash() {
        return NodeId.fromBytes(Hashes.sha256(encode()));
    }

    public byte[] encode() {
        return CborWriter.write(writer -> {
            writer.array(8).number(kind.number).bytes(room.toBytes()).bytes(key.toBytes());
            writer.number(time).number(writtenAtMillis).text(name);
            CborLists.write(writer, members, NodeId::toBytes).bytes(signature).end();
        });
    }

    public static RoomChange decode(byte[] wire) throws MalformedException {
        return CborReader.read(wire, RoomChange::read, RoomChange::encode);
    }

    private static RoomChange read(CborReader reader) throws MalformedException {
        reader.array(8);
        Room.Kind kind = Room.Kind.of(reader.number(0, Integer.MAX_VALUE))
                .orElseThrow(() -> new MalformedException("an unknown change of a room"));
        NodeId room = NodeId.fromBytes(reader.bytes(NodeId.BYTES));
        PublicKey32 key = PublicKey32.fromBytes(reader.bytes(PublicKey32.BYTES));
        long time = reader.number(1, ChatLimits.MAX_TIME);
        long writtenAtMillis = reader.number(0, ChatLimits.MAX_TIME >> 16);
        String name = reader.text(MAX_NAME_LENGTH);
        List<NodeId> members = CborLists.nodeIds(reader, ChatLimits.MAX_ROOM_MEMBERS);
        byte[] signature = reader.bytes(Crypto.SIGNATURE_BYTES);
        reader.end();
        return new RoomChange(kind, room, key, time, writtenAtMillis, name, members, signature);
    }
}
