package dev.weft.chat.core.frame;

import dev.weft.chat.conversation.ChatLimits;
import dev.weft.chat.conversation.FileId;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Ranges;
import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.AgeClock;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * Frames as bytes: one byte with the type, then {@code [start number of the sender, …]}.
 *
 * <table>
 * <caption>types</caption>
 * <tr><td>16</td><td>have</td><td>is complete, [[author, base, [[first, last] …]] …]</td></tr>
 * <tr><td>17</td><td>pull</td><td>request, author, first, last</td></tr>
 * <tr><td>18</td><td>entries</td><td>request, base, covered to, [entry …]</td></tr>
 * <tr><td>19</td><td>live</td><td>entry</td></tr>
 * <tr><td>20</td><td>direct</td><td>direct message</td></tr>
 * <tr><td>21</td><td>receipt</td><td>receipt</td></tr>
 * <tr><td>22</td><td>receipt asked</td><td>id</td></tr>
 * <tr><td>23</td><td>outdated</td><td>highest start number</td></tr>
 * <tr><td>24</td><td>files</td><td>[hash …]</td></tr>
 * <tr><td>25</td><td>piece asked</td><td>hash, offset, length</td></tr>
 * <tr><td>26</td><td>piece</td><td>hash, offset, bytes</td></tr>
 * <tr><td>27</td><td>sealed</td><td>sealed frame</td></tr>
 * <tr><td>28</td><td>claims</td><td>digest of all, [claim …]</td></tr>
 * <tr><td>29</td><td>files gone</td><td>[hash …]</td></tr>
 * <tr><td>30</td><td>stored</td><td>first, last, first 8 bytes of the last one's hash</td></tr>
 * <tr><td>31</td><td>time</td><td>wall clock, time without a leap, whether it is an answer</td></tr>
 * </table>
 */
public final class FrameCodec {
    private static final int MAX_RECEIPT_BYTES = 256;
    private static final long MAX_FILE_BYTES = 1L << 50;

    private FrameCodec() {}

    /** A frame and the start number of its sender. */
    public record Received(long start, Frame frame) {}

    public static byte[] encode(long start, Frame frame) {
        return typed(frame.kind().type, CborWriter.write(writer -> write(start, frame, writer)));
    }

    /** Puts the byte that says its type before a body. */
    static byte[] typed(int type, byte[] body) {
        byte[] bytes = new byte[1 + body.length];
        bytes[0] = (byte) type;
        System.arraycopy(body, 0, bytes, 1, body.length);
        return bytes;
    }

    /** Decodes a frame. The body of an unknown type is not parsed. */
    public static Received decode(byte[] bytes) throws MalformedException {
        if (bytes.length == 0 || bytes.length > ChatLimits.MAX_FRAME_BYTES) {
            throw new MalformedException("frame of " + bytes.length + " bytes");
        }
        int type = bytes[0] & 0xff;
        Frame.Kind kind = Frame.Kind.of(type);
        if (kind == Frame.Kind.UNKNOWN) {
            return new Received(0, new Frame.Unknown(type));
        }
        return CborReader.read(
                Arrays.copyOfRange(bytes, 1, bytes.length),
                reader -> read(kind, reader),
                received -> CborWriter.write(writer -> write(received.start, received.frame, writer)));
    }

    private static void write(long start, Frame frame, CborWriter writer) {
        writer.array(fields(frame.kind())).number(start);
        switch (frame) {
            case Frame.Have have -> {
                writer.bool(have.isComplete()).array(have.feeds().size());
                have.feeds().forEach(held -> writeHeld(held, writer));
                writer.end();
            }
            case Frame.Pull pull -> {
                writer.number(pull.request()).bytes(pull.author().toBytes());
                writer.number(pull.first()).number(pull.last());
            }
            case Frame.Entries entries -> {
                writer.number(entries.request()).number(entries.base()).number(entries.coveredTo());
                CborLists.write(writer, entries.wires());
            }
            case Frame.Stored stored -> {
                writer.number(stored.first()).number(stored.last());
                writer.bytes(ByteBuffer.allocate(Long.BYTES)
                        .putLong(stored.lastShortHash())
                        .array());
            }
            case Frame.Time time -> {
                writer.number(Math.max(0, time.reading().wallMillis()))
                        .number(time.reading().steadyMillis());
                writer.bool(time.isAnswer());
            }
            case Frame.Live live -> writer.bytes(live.wire());
            case Frame.Direct direct -> writer.bytes(direct.wire());
            case Frame.ReceiptGiven receipt -> writer.bytes(receipt.wire());
            case Frame.ReceiptAsked asked -> writer.bytes(asked.id().toBytes());
            case Frame.Outdated outdated -> writer.number(outdated.highestStart());
            case Frame.Files files -> CborLists.write(writer, files.files(), FileId::toBytes);
            case Frame.FilesGone gone -> CborLists.write(writer, gone.files(), FileId::toBytes);
            case Frame.PieceAsked asked ->
                writer.bytes(asked.file().toBytes()).number(asked.offset()).number(asked.length());
            case Frame.Piece piece ->
                writer.bytes(piece.file().toBytes()).number(piece.offset()).bytes(piece.bytes());
            case Frame.Sealed sealed -> writer.bytes(sealed.bytes());
            case Frame.Claims claims -> CborLists.write(writer.number(claims.digest()), claims.wires());
            case Frame.Unknown _ -> throw new IllegalArgumentException("nobody sends " + frame);
        }
        writer.end();
    }

    /** The number of fields, including the sender's start number. */
    private static int fields(Frame.Kind kind) {
        return switch (kind) {
            case HAVE, CLAIMS -> 3;
            case PULL, ENTRIES -> 5;
            case PIECE_ASKED, PIECE, STORED, TIME -> 4;
            case LIVE, DIRECT, RECEIPT, RECEIPT_ASKED, OUTDATED, FILES, FILES_GONE, SEALED, UNKNOWN -> 2;
        };
    }

    private static void writeHeld(Frame.Held held, CborWriter writer) {
        List<Ranges.Range> ranges = held.held().list();
        writer.array(3).bytes(held.author().toBytes()).number(held.base()).array(ranges.size());
        ranges.forEach(range ->
                writer.array(2).number(range.first()).number(range.last()).end());
        writer.end().end();
    }

    private static Received read(Frame.Kind kind, CborReader reader) throws MalformedException {
        reader.array(fields(kind));
        long start = reader.number(0, ChatLimits.MAX_START_NUMBER);
        Frame frame = switch (kind) {
            case HAVE -> new Frame.Have(reader.bool(), reader.list(0, ChatLimits.MAX_AUTHORS, FrameCodec::readHeld));
            case TIME ->
                new Frame.Time(
                        new AgeClock.Reading(reader.number(0, Long.MAX_VALUE), reader.number(0, Long.MAX_VALUE)),
                        reader.bool());
            case PULL ->
                new Frame.Pull(
                        reader.number(0, Long.MAX_VALUE),
                        NodeId.fromBytes(reader.bytes(NodeId.BYTES)),
                        reader.number(1, ChatLimits.MAX_SEQUENCE),
                        reader.number(1, ChatLimits.MAX_SEQUENCE));
            case ENTRIES -> readEntries(reader);
            case STORED ->
                new Frame.Stored(
                        reader.number(1, ChatLimits.MAX_SEQUENCE),
                        reader.number(1, ChatLimits.MAX_SEQUENCE),
                        ByteBuffer.wrap(reader.bytes(Long.BYTES)).getLong());
            case LIVE -> new Frame.Live(reader.bytes(1, ChatLimits.MAX_ENTRY_BYTES));
            case DIRECT -> new Frame.Direct(reader.bytes(1, ChatLimits.MAX_DIRECT_BYTES));
            case RECEIPT -> new Frame.ReceiptGiven(reader.bytes(1, MAX_RECEIPT_BYTES));
            case RECEIPT_ASKED ->
                new Frame.ReceiptAsked(MessageId.Direct.fromBytes(reader.bytes(MessageId.Direct.BYTES)));
            case OUTDATED -> new Frame.Outdated(reader.number(0, ChatLimits.MAX_START_NUMBER));
            case FILES -> new Frame.Files(readFiles(reader));
            case FILES_GONE -> new Frame.FilesGone(readFiles(reader));
            case PIECE_ASKED ->
                new Frame.PieceAsked(
                        FileId.fromBytes(reader.bytes(FileId.BYTES)), reader.number(0, MAX_FILE_BYTES), (int)
                                reader.number(1, ChatLimits.MAX_PIECE_BYTES));
            case PIECE ->
                new Frame.Piece(
                        FileId.fromBytes(reader.bytes(FileId.BYTES)),
                        reader.number(0, MAX_FILE_BYTES),
                        reader.bytes(0, ChatLimits.MAX_PIECE_BYTES));
            case SEALED -> new Frame.Sealed(reader.bytes(PairSealing.OVERHEAD_BYTES, ChatLimits.MAX_FRAME_BYTES));
            case CLAIMS ->
                new Frame.Claims(
                        reader.number(0, Long.MAX_VALUE),
                        CborLists.wires(reader, ChatLimits.MAX_CLAIMS_PER_FRAME, PersonClaim.MAX_BYTES));
            case UNKNOWN -> throw new MalformedException("a frame of an unknown type");
        };
        reader.end();
        return new Received(start, frame);
    }

    private static List<FileId> readFiles(CborReader reader) throws MalformedException {
        return reader.list(0, ChatLimits.MAX_FILES_PER_FRAME, each -> FileId.fromBytes(each.bytes(FileId.BYTES)));
    }

    private static Frame.Held readHeld(CborReader reader) throws MalformedException {
        reader.array(3);
        NodeId author = NodeId.fromBytes(reader.bytes(NodeId.BYTES));
        long base = reader.number(1, ChatLimits.MAX_SEQUENCE);
        Ranges held = new Ranges();
        int ranges = reader.array(0, ChatLimits.MAX_RANGES_PER_AUTHOR);
        for (int j = 0; j < ranges; j++) {
            reader.array(2);
            long first = reader.number(base, ChatLimits.MAX_SEQUENCE);
            // Overlapping or unordered ranges re-encode differently, so the frame is rejected.
            held.add(first, reader.number(first, ChatLimits.MAX_SEQUENCE));
            reader.end();
        }
        reader.end();
        reader.end();
        return new Frame.Held(author, base, held);
    }

    private static Frame.Entries readEntries(CborReader reader) throws MalformedException {
        long request = reader.number(0, Long.MAX_VALUE);
        long base = reader.number(1, ChatLimits.MAX_SEQUENCE);
        long coveredTo = reader.number(0, ChatLimits.MAX_SEQUENCE);
        List<byte[]> wires = CborLists.wires(reader, ChatLimits.MAX_ENTRIES_PER_ANSWER, ChatLimits.MAX_ENTRY_BYTES);
        return new Frame.Entries(request, base, coveredTo, wires);
    }
}
