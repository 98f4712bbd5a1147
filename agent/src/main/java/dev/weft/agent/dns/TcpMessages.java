package dev.weft.agent.dns;

import dev.weft.agent.os.Clock;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;

/** DNS messages on a TCP connection, each after its length. */
final class TcpMessages {
    private TcpMessages() {}

    static void write(Socket socket, byte[] message) throws IOException {
        socket.getOutputStream().write(framed(message));
    }

    static byte[] framed(byte[] message) {
        return ByteBuffer.allocate(Short.BYTES + message.length)
                .putShort((short) message.length)
                .put(message)
                .array();
    }

    /** @param withinMillis for the whole message, so that sending it byte by byte does not gain time */
    static byte[] read(Socket socket, int maxBytes, int withinMillis, Clock clock) throws IOException {
        long deadline = clock.monotonicMillis() + withinMillis;
        int length = Short.toUnsignedInt(
                ByteBuffer.wrap(fill(socket, Short.BYTES, deadline, clock)).getShort());
        if (length > maxBytes) {
            throw new IOException("a message of " + length + " bytes is too long");
        }
        return fill(socket, length, deadline, clock);
    }

    private static byte[] fill(Socket socket, int length, long deadline, Clock clock) throws IOException {
        byte[] bytes = new byte[length];
        for (int filled = 0; filled < length; ) {
            long left = deadline - clock.monotonicMillis();
            if (left <= 0) {
                throw new SocketTimeoutException();
            }
            socket.setSoTimeout((int) left);
            int count = socket.getInputStream().read(bytes, filled, length - filled);
            if (count < 0) {
                throw new EOFException();
            }
            filled += count;
        }
        return bytes;
    }
}
