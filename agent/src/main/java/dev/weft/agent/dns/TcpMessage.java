package dev.weft.agent.dns;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Collects the DNS messages of a TCP connection, each of which comes after its length. */
final class TcpMessage {
    static final int MAX_BYTES = 65_535;

    /** Adds what has arrived, without waiting. */
    interface Source {
        void fill(ByteBuffer space) throws IOException;
    }

    private final int maxBytes;
    private final ByteBuffer length = ByteBuffer.allocate(Short.BYTES);
    private ByteBuffer space = length;

    TcpMessage(int maxBytes) {
        this.maxBytes = maxBytes;
    }

    static byte[] framed(byte[] message) {
        return ByteBuffer.allocate(Short.BYTES + message.length)
                .putShort((short) message.length)
                .put(message)
                .array();
    }

    /** Empty while the next message is incomplete. */
    Optional<byte[]> read(Source source) throws IOException {
        if (length.hasRemaining()) {
            source.fill(length);
            if (length.hasRemaining()) {
                return Optional.empty();
            }
            int bytes = Short.toUnsignedInt(length.getShort(0));
            if (bytes == 0 || bytes > maxBytes) {
                throw new IOException("a message cannot have " + bytes + " bytes");
            }
            space = ByteBuffer.allocate(bytes);
        }
        source.fill(space);
        if (space.hasRemaining()) {
            return Optional.empty();
        }
        length.clear();
        return Optional.of(space.array());
    }
}
