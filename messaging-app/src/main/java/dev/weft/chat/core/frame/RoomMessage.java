package dev.weft.chat.core.frame;

import dev.weft.chat.conversation.ChatIdentity;
import dev.weft.chat.conversation.ChatLimits;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Texts;
import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.nio.charset.StandardCharsets;

/**
 * A message to a room, as its author signed it: {@code [id, room, key, number, time, time before, written at, text,
 * signature]}. Any member can pass it on to any other.
 *
 * @param id random, so that an author restored from an old copy never reuses one
 * @param number its sequence number among its author's messages in the room, from 1
 * @param timeBefore the time of the author's previous message in the room, used to detect that it is missing; 0 for the
 *     first
 */
public record RoomMessage(
        MessageId.Direct id,
        NodeId room,
        PublicKey32 key,
        long number,
        long time,
        long timeBefore,
        long writtenAtMillis,
        String text,
        byte[] signature) {
    private static final byte[] DOMAIN = "weft-chat-room-message-1\0".getBytes(StandardCharsets.US_ASCII);
    /** Placeholder signature for a message that is not signed yet. */
    public static final byte[] UNSIGNED = {};

    public RoomMessage signed(Crypto crypto, ChatIdentity identity, NetworkId network) {
        return with(crypto.sign(identity.signing(), signedBytes(network)));
    }

    public boolean isGenuine(Crypto crypto, NetworkId network) {
        return crypto.verify(key, signedBytes(network), signature);
    }

    private byte[] signedBytes(NetworkId network) {
        return SignedBytes.of(DOMAIN, network, with(UNSIGNED).encode());
    }

    private RoomMessage with(byte[] newSignature) {
        return new RoomMessage(id, room, key, number, time, timeBefore, writtenAtMillis, text, newSignature);
    }

    /** The {@link dev.weft.chat.conversation.Stubs stub} of a stored message, with this text field. */
    public static byte[] stub(byte[] wire, String text) {
        RoomMessage whole = ofStored(wire);
        return new RoomMessage(
                        whole.id,
                        whole.room,
                        whole.key,
                        whole.number,
                        whole.time,
                        whole.timeBefore,
                        whole.writtenAtMillis,
                        text,
                        new byte[Crypto.SIGNATURE_BYTES])
                .encode();
    }

    /** Decodes a message that was validated before. */
    public static RoomMessage ofStored(byte[] wire) {
        try {
            return decode(wire);
        } catch (MalformedException e) {
            throw new IllegalStateException("a stored message is malformed despite validation", e);
        }
    }

    public NodeId author() {
        return NodeId.of(key);
    }

    public byte[] encode() {
        return CborWriter.write(writer -> writer.array(9)
                .bytes(id.toBytes())
                .bytes(room.toBytes())
                .bytes(key.toBytes())
                .number(number)
                .number(time)
                .number(timeBefore)
                .number(writtenAtMillis)
                .text(text)
                .bytes(signature)
                .end());
    }

    public static RoomMessage decode(byte[] wire) throws MalformedException {
        return CborReader.read(wire, RoomMessage::read, RoomMessage::encode);
    }

    private static RoomMessage read(CborReader reader) throws MalformedException {
        reader.array(9);
        MessageId.Direct id = MessageId.Direct.fromBytes(reader.bytes(MessageId.Direct.BYTES));
        NodeId room = NodeId.fromBytes(reader.bytes(NodeId.BYTES));
        PublicKey32 key = PublicKey32.fromBytes(reader.bytes(PublicKey32.BYTES));
        long number = reader.number(1, ChatLimits.MAX_SEQUENCE);
        long time = reader.number(1, ChatLimits.MAX_TIME);
        long timeBefore = reader.number(0, time - 1);
        long writtenAtMillis = reader.number(0, ChatLimits.MAX_TIME >> 16);
        String text = reader.text(ChatLimits.MAX_TEXT_BYTES);
        byte[] signature = reader.bytes(Crypto.SIGNATURE_BYTES);
        reader.end();
        if (Texts.isRefused(text)) {
            throw new MalformedException("a text that is empty or too long");
        }
        return new RoomMessage(id, room, key, number, time, timeBefore, writtenAtMillis, text, signature);
    }
}
