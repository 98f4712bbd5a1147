package dev.weft.chat.core.frame;

import dev.weft.chat.conversation.ChatLimits;
import dev.weft.chat.conversation.MessageId;
import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.NodeId;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Frames about rooms as bytes: one byte with the kind, then an array.
 *
 * <table>
 * <caption>kinds</caption>
 * <tr><td>0</td><td>state</td><td>room, [hash of a change …], hash of messages, is it an answer?</td></tr>
 * <tr><td>1</td><td>changes</td><td>[change …]</td></tr>
 * <tr><td>2</td><td>has</td><td>room, [id …]</td></tr>
 * <tr><td>3</td><td>asked</td><td>[id …]</td></tr>
 * <tr><td>4</td><td>messages</td><td>[message …]</td></tr>
 * <tr><td>5</td><td>holds</td><td>room, hybrid time, [[author, first, last] …]</td></tr>
 * <tr><td>6</td><td>offer</td><td>room, [id …]</td></tr>
 * </table>
 */
public final class RoomFrameCodec {
    /** The most changes or messages in one frame. */
    public static final int MAX_WIRES = 16;

    /** The most runs in one {@link RoomFrame.Holds}. */
    public static final int MAX_RUNS = 2_000;

    /** The most ids in one {@link RoomFrame.Offer}. */
    public static final int MAX_OFFERED = 1_000;

    private RoomFrameCodec() {}

    public static byte[] encode(RoomFrame frame) {
        return FrameCodec.typed(frame.kind().number, CborWriter.write(writer -> write(frame, writer)));
    }

    /** Decodes a frame; empty for a kind that this version does not know. */
    public static Optional<RoomFrame> decode(byte[] bytes) throws MalformedException {
        RoomFrame.Kind kind =
                bytes.length == 0 ? null : RoomFrame.Kind.of(bytes[0]).orElse(null);
        return kind == null
                ? Optional.empty()
                : Optional.of(CborReader.read(
                        Arrays.copyOfRange(bytes, 1, bytes.length),
                        reader -> read(kind, reader),
                        frame -> CborWriter.write(writer -> write(frame, writer))));
    }

    private static void write(RoomFrame frame, CborWriter writer) {
        switch (frame) {
            case RoomFrame.State state -> {
                writer.array(4).bytes(state.room().toBytes());
                CborLists.write(writer, state.changes(), NodeId::toBytes);
                writer.number(state.messages()).bool(state.isAnswer());
            }
            case RoomFrame.Changes changes -> CborLists.write(writer.array(1), changes.wires());
            case RoomFrame.Has has ->
                CborLists.write(writer.array(2).bytes(has.room().toBytes()), has.ids(), MessageId.Direct::toBytes);
            case RoomFrame.Asked asked -> CborLists.write(writer.array(1), asked.ids(), MessageId.Direct::toBytes);
            case RoomFrame.Messages messages -> CborLists.write(writer.array(1), messages.wires());
            case RoomFrame.Holds holds -> {
                writer.array(3).bytes(holds.room().toBytes()).number(holds.afterTime());
                writer.array(holds.runs().size());
                for (RoomFrame.Run run : holds.runs()) {
                    writer.array(3).bytes(run.author().toBytes());
                    writer.number(run.first()).number(run.last()).end();
                }
                writer.end();
            }
            case RoomFrame.Offer offer ->
                CborLists.write(writer.array(2).bytes(offer.room().toBytes()), offer.ids(), MessageId.Direct::toBytes);
        }
        writer.end();
    }

    private static RoomFrame read(RoomFrame.Kind kind, CborReader reader) throws MalformedException {
        reader.array(
                switch (kind) {
                    case STATE -> 4;
                    case HOLDS -> 3;
                    case HAS, OFFER -> 2;
                    case CHANGES, ASKED, MESSAGES -> 1;
                });
        RoomFrame frame = switch (kind) {
            case STATE ->
                new RoomFrame.State(
                        room(reader),
                        CborLists.nodeIds(reader, ChatLimits.MAX_ROOM_CHANGES),
                        reader.number(0, Long.MAX_VALUE),
                        reader.bool());
            case CHANGES -> new RoomFrame.Changes(CborLists.wires(reader, MAX_WIRES, RoomChange.MAX_BYTES));
            case HAS -> new RoomFrame.Has(room(reader), ids(reader, ChatLimits.MAX_ROOM_MESSAGES_COMPARED));
            case ASKED -> new RoomFrame.Asked(ids(reader, MAX_WIRES));
            case MESSAGES -> new RoomFrame.Messages(CborLists.wires(reader, MAX_WIRES, ChatLimits.MAX_DIRECT_BYTES));
            case HOLDS ->
                new RoomFrame.Holds(
                        room(reader), reader.number(0, Long.MAX_VALUE), reader.list(0, MAX_RUNS, RoomFrameCodec::run));
            case OFFER -> new RoomFrame.Offer(room(reader), ids(reader, MAX_OFFERED));
        };
        reader.end();
        return frame;
    }

    private static RoomFrame.Run run(CborReader reader) throws MalformedException {
        reader.array(3);
        NodeId author = NodeId.fromBytes(reader.bytes(NodeId.BYTES));
        long first = reader.number(1, Long.MAX_VALUE - 1);
        long last = reader.number(first, Long.MAX_VALUE - 1);
        reader.end();
        return new RoomFrame.Run(author, first, last);
    }

    private static NodeId room(CborReader reader) throws MalformedException {
        return NodeId.fromBytes(reader.bytes(NodeId.BYTES));
    }

    private static List<MessageId.Direct> ids(CborReader reader, int maximum) throws MalformedException {
        return reader.list(0, maximum, each -> MessageId.Direct.fromBytes(each.bytes(MessageId.Direct.BYTES)));
    }
}
