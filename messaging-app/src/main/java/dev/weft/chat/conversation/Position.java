package dev.weft.chat.conversation;

import dev.weft.controlplane.identity.NodeId;
import java.nio.ByteBuffer;
import java.util.HexFormat;

/**
 * A position in the conversation. The order is causal, because a message is later than everything its author had seen.
 * It is the same on all nodes, because it does not depend on arrival times.
 *
 * @param time hybrid time, by the author
 * @param author the item's author
 * @param tie breaks ties between one author's items with the same time; for a group message, its sequence number
 */
public record Position(long time, NodeId author, long tie) implements Comparable<Position> {
    private static final int BYTES = 2 * Long.BYTES + NodeId.BYTES;

    @Override
    public int compareTo(Position other) {
        int order = Long.compareUnsigned(time, other.time);
        order = order != 0 ? order : author.compareTo(other.author);
        return order != 0 ? order : Long.compareUnsigned(tie, other.tie);
    }

    /** 64 hexadecimal digits that sort in the same order as the positions. */
    public String text() {
        return HexFormat.of()
                .formatHex(ByteBuffer.allocate(BYTES)
                        .putLong(time)
                        .put(author.toBytes())
                        .putLong(tie)
                        .array());
    }

    /**
     * Parses the output of {@link #text}.
     *
     * @throws IllegalArgumentException when the text is anything else
     */
    public static Position parse(String text) {
        byte[] bytes = HexFormat.of().parseHex(text);
        if (bytes.length != BYTES) {
            throw new IllegalArgumentException("'" + text + "' is not a place in the conversation");
        }
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        return new Position(buffer.getLong(0), new NodeId(buffer.getLong(8), buffer.getLong(16)), buffer.getLong(24));
    }
}
