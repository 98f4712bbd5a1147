package dev.weft.agent.tcp;

import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;

/** Reads what an open WebSocket carries: records of channel (1 byte), length (2 bytes) and a datagram. */
final class Records {
    /** Sent when there is nothing else to send. Channels that are not named here are skipped like this one. */
    static final int KEEPALIVE = 0;

    static final int CONTROL = 1;
    static final int WIREGUARD = 2;
    static final int HEADER_BYTES = 3;

    /** Enough for the largest MTU and what WireGuard adds. */
    static final int MAX_DATAGRAM_BYTES = 9_216;

    private final WebSocket socket;
    private final ByteBuffer buffer = ByteBuffer.allocate(MAX_DATAGRAM_BYTES);

    Records(WebSocket socket) {
        this.socket = socket;
    }

    /** Waits for the next record, and returns its channel. */
    int next() throws IOException {
        socket.read(buffer.clear().array(), HEADER_BYTES);
        int channel = Byte.toUnsignedInt(buffer.get(0));
        int length = Short.toUnsignedInt(buffer.getShort(1));
        if (length > MAX_DATAGRAM_BYTES) {
            throw new ProtocolException("a datagram is longer than " + MAX_DATAGRAM_BYTES + " bytes");
        }
        socket.read(buffer.array(), length);
        buffer.limit(length);
        return channel;
    }

    /** The datagram of the last record; valid until the next is read. */
    ByteBuffer datagram() {
        return buffer;
    }
}
