package dev.weft.chat.net;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.GatheringByteChannel;
import java.util.ArrayDeque;
import java.util.Deque;

/** Frames waiting to be written to a connection. */
final class SendQueue {
    /** Queue limit per connection; a connection that exceeds it is closed. */
    static final int MAX_QUEUED_BYTES = 4 * 1024 * 1024;

    /** Maximum number of frames per write. */
    private static final int MAX_AT_ONCE = 64;

    private final Deque<ByteBuffer> waiting = new ArrayDeque<>();
    private int bytes;

    /** Queues a frame; returns false if it does not fit. */
    boolean offer(byte[] frame) {
        int whole = FrameReader.LENGTH_BYTES + frame.length;
        if (bytes + whole > MAX_QUEUED_BYTES) {
            return false;
        }
        waiting.add(ByteBuffer.allocate(whole).putInt(frame.length).put(frame).flip());
        bytes += whole;
        return true;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Writes as much as the channel accepts, batching small frames; returns the number of bytes written. */
    int writeTo(GatheringByteChannel channel) throws IOException {
        int written = 0;
        while (!waiting.isEmpty()) {
            ByteBuffer[] next = waiting.stream().limit(MAX_AT_ONCE).toArray(ByteBuffer[]::new);
            int count = (int) channel.write(next);
            written += count;
            bytes -= count;
            for (ByteBuffer frame : next) {
                if (frame.hasRemaining()) {
                    return written;
                }
                waiting.remove();
            }
        }
        return written;
    }
}
