package dev.weft.chat.conversation;

import dev.weft.controlplane.identity.NodeId;
import java.nio.ByteBuffer;
import java.util.HexFormat;

/** Identifies one message. */
public sealed interface MessageId {
    /** A short form for use in running text. */
    default String shortText() {
        return toString();
    }

    /**
     * A message to everyone: an entry of its author's feed, written {@code CHATID/SEQUENCE}.
     *
     * @param author its chat id
     * @param sequence from 1
     */
    record Group(NodeId author, long sequence) implements MessageId {
        @Override
        public String shortText() {
            return author.shortText() + "/" + sequence;
        }

        @Override
        public String toString() {
            return author + "/" + sequence;
        }
    }

    /**
     * A direct message: 16 random bytes, written as 32 hexadecimal digits.
     *
     * @param high the first 8 bytes
     * @param low the last 8 bytes
     */
    record Direct(long high, long low) implements MessageId {
        public static final int BYTES = 16;

        public static Direct fromBytes(byte[] bytes) {
            ByteBuffer buffer = ByteBuffer.wrap(bytes);
            return new Direct(buffer.getLong(0), buffer.getLong(8));
        }

        public byte[] toBytes() {
            return ByteBuffer.allocate(BYTES).putLong(high).putLong(low).array();
        }

        @Override
        public String toString() {
            return HexFormat.of().formatHex(toBytes());
        }
    }

    /**
     * Parses the output of {@code toString}.
     *
     * @throws IllegalArgumentException when the text is not an id in canonical form
     */
    static MessageId parse(String text) {
        int slash = text.indexOf('/');
        MessageId id;
        try {
            id = slash < 0
                    ? Direct.fromBytes(HexFormat.of().parseHex(text))
                    : new Group(NodeId.parse(text.substring(0, slash)), Long.parseLong(text.substring(slash + 1)));
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("'" + text + "' is not the id of a message", e);
        }
        if (!id.toString().equals(text)) {
            throw new IllegalArgumentException("'" + text + "' is not the id of a message");
        }
        return id;
    }
}
