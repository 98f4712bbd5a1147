package dev.weft.chat.net;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import org.jspecify.annotations.Nullable;

/** Splits a stream into frames, each with a four-byte length prefix. */
final class FrameReader {
    static final int LENGTH_BYTES = Integer.BYTES;
    /** Maximum size of any frame. */
    static final int MAX_FRAME_BYTES = 128 * 1024;

    private static final int FIRST_CAPACITY = 4 * 1024;

    /** Holds the received but unconsumed bytes, from 0 to its position. */
    private ByteBuffer buffer = ByteBuffer.allocate(FIRST_CAPACITY);

    private int maxFrameBytes;

    FrameReader(int maxFrameBytes) {
        this.maxFrameBytes = maxFrameBytes;
    }

    void allow(int newMaxFrameBytes) {
        maxFrameBytes = newMaxFrameBytes;
    }

    /** Reads as many available bytes as fit; like a channel, returns -1 at end of stream. */
    int readFrom(ReadableByteChannel channel) throws IOException {
        return channel.read(buffer);
    }

    /**
     * Returns the next frame; null if it is still incomplete.
     *
     * @throws ClosedException if its length exceeds the limit
     */
    byte @Nullable [] next() throws ClosedException {
        if (buffer.position() < LENGTH_BYTES) {
            return null;
        }
        int length = buffer.getInt(0);
        if (length < 0 || length > maxFrameBytes) {
            throw new ClosedException(CloseReason.OVERSIZE);
        }
        int whole = LENGTH_BYTES + length;
        if (buffer.position() < whole) {
            makeRoomFor(whole);
            return null;
        }
        byte[] frame = new byte[length];
        buffer.flip().position(LENGTH_BYTES);
        buffer.get(frame).compact();
        if (buffer.position() == 0 && buffer.capacity() > FIRST_CAPACITY) {
            // Large frames are rare; a thousand connections should not each keep a buffer for one.
            buffer = ByteBuffer.allocate(FIRST_CAPACITY);
        }
        return frame;
    }

    private void makeRoomFor(int whole) {
        if (buffer.capacity() < whole) {
            buffer = ByteBuffer.allocate(whole).put(buffer.flip());
        }
    }
}
