package dev.weft.agent.tcp;

import dev.weft.controlplane.identity.Hashes;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The binary frames of RFC 6455, as a stream of bytes in each direction. A proxy may therefore split and join frames,
 * and no length that the other end claims is ever allocated. One thread reads, and another writes.
 */
final class WebSocket {
    static final int MAX_WRITE_BYTES = 32_768;

    private static final String GUID = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
    private static final int CONTINUATION = 0;
    private static final int BINARY = 2;
    private static final int CLOSE = 8;
    private static final int PING = 9;
    private static final int PONG = 10;
    private static final short GOING_AWAY = 1001;
    private static final int FINAL = 0x80;
    private static final int MASKED = 0x80;
    private static final int MAX_SHORT_LENGTH = 125;
    private static final int TWO_BYTE_LENGTH = 126;
    private static final int MAX_HEADER_BYTES = 8;

    private final DataInputStream in;
    private final OutputStream out;
    private final @Nullable RandomGenerator masks;
    private final ByteBuffer frame = ByteBuffer.allocate(MAX_HEADER_BYTES + MAX_WRITE_BYTES);
    private final byte[] mask = new byte[4];

    /** Left to the writing thread, so that reading never waits for the other end to read. */
    private final AtomicReference<byte @Nullable []> owedPong = new AtomicReference<>();

    /** The status for this end's Close frame, which echoes the other end's if that came first. */
    private volatile ByteBuffer closeStatus = ByteBuffer.allocate(Short.BYTES).putShort(GOING_AWAY);

    /** The unread bytes of the current frame. */
    private long left;

    private int maskIndex;

    private WebSocket(InputStream in, OutputStream out, @Nullable RandomGenerator masks) {
        this.in = new DataInputStream(in);
        this.out = out;
        this.masks = masks;
    }

    static WebSocket ofClient(InputStream in, OutputStream out, RandomGenerator masks) {
        return new WebSocket(in, out, masks);
    }

    static WebSocket ofServer(InputStream in, OutputStream out) {
        return new WebSocket(in, out, null);
    }

    /** The {@code Sec-WebSocket-Accept} for a {@code Sec-WebSocket-Key}. */
    static String accept(String key) {
        byte[] text = (key + GUID).getBytes(StandardCharsets.ISO_8859_1);
        return Base64.getEncoder().encodeToString(Hashes.digest("SHA-1").digest(text));
    }

    byte[] read(int length) throws IOException {
        byte[] bytes = new byte[length];
        read(bytes, length);
        return bytes;
    }

    /** Fills the start of the array. */
    void read(byte[] into, int length) throws IOException {
        int done = 0;
        while (done < length) {
            while (left == 0) {
                nextFrame();
            }
            int part = (int) Math.min(left, length - done);
            readPayload(into, done, part);
            done += part;
        }
    }

    private void readPayload(byte[] into, int from, int length) throws IOException {
        in.readFully(into, from, length);
        left -= length;
        if (masks == null) {
            maskIndex = toggleMask(into, from, length, mask, maskIndex);
        }
    }

    /** Returns the index into the mask for the next byte. */
    private static int toggleMask(byte[] bytes, int from, int length, byte[] mask, int index) {
        for (int i = 0; i < length; i++) {
            bytes[from + i] ^= mask[(index + i) & 3];
        }
        return (index + length) & 3;
    }

    private void nextFrame() throws IOException {
        int first = in.readUnsignedByte();
        int second = in.readUnsignedByte();
        int length = second & ~MASKED;
        left = length <= MAX_SHORT_LENGTH ? length : length == TWO_BYTE_LENGTH ? in.readUnsignedShort() : in.readLong();
        if (left < 0 || ((second & MASKED) != 0) != (masks == null)) {
            throw new ProtocolException("a WebSocket frame has a wrong length or mask");
        }
        if (masks == null) {
            in.readFully(mask);
            maskIndex = 0;
        }
        switch (first) {
            case BINARY, CONTINUATION, FINAL | BINARY, FINAL | CONTINUATION -> {}
            case FINAL | PING -> owedPong.set(readControl());
            case FINAL | PONG -> readControl();
            case FINAL | CLOSE -> {
                byte[] payload = readControl();
                closeStatus = ByteBuffer.wrap(Arrays.copyOf(payload, payload.length < Short.BYTES ? 0 : Short.BYTES));
                throw new EOFException("the connection was closed");
            }
            default -> throw new ProtocolException("a WebSocket frame is of an unexpected kind");
        }
    }

    private byte[] readControl() throws IOException {
        if (left > MAX_SHORT_LENGTH) {
            throw new ProtocolException("a WebSocket control frame is too long");
        }
        byte[] payload = new byte[(int) left];
        readPayload(payload, 0, payload.length);
        return payload;
    }

    /** Sends the start of the array, at most {@link #MAX_WRITE_BYTES}, as one frame. */
    void write(byte[] bytes, int length) throws IOException {
        byte[] pong = owedPong.getAndSet(null);
        if (pong != null) {
            writeFrame(PONG, pong, pong.length);
        }
        writeFrame(BINARY, bytes, length);
    }

    /** Sends the Close frame, after which nothing may be written. */
    void writeClose() throws IOException {
        byte[] status = closeStatus.array();
        writeFrame(CLOSE, status, status.length);
    }

    private void writeFrame(int opcode, byte[] payload, int length) throws IOException {
        int masked = masks == null ? 0 : MASKED;
        frame.clear().put((byte) (FINAL | opcode));
        if (length <= MAX_SHORT_LENGTH) {
            frame.put((byte) (masked | length));
        } else {
            frame.put((byte) (masked | TWO_BYTE_LENGTH)).putShort((short) length);
        }
        if (masks == null) {
            frame.put(payload, 0, length);
        } else {
            byte[] fresh = new byte[4];
            masks.nextBytes(fresh);
            frame.put(fresh).put(payload, 0, length);
            toggleMask(frame.array(), frame.position() - length, length, fresh, 0);
        }
        out.write(frame.array(), 0, frame.position());
        out.flush();
    }
}
