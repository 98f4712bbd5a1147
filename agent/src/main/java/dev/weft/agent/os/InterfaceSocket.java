package dev.weft.agent.os;

import com.sun.jna.Memory;
import com.sun.jna.NativeLong;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * A client's socket for one short exchange, whose packets leave by one interface or not at all. Java cannot bind a
 * socket to an interface, and the routing rules keep the agent's ordinary sockets away from routers and the exit.
 */
public final class InterfaceSocket implements Closeable {
    private static final int SOCK_STREAM = 1;
    private static final int SOCK_NONBLOCK = 0x800;
    private static final int SOL_SOCKET = 1;
    private static final int SO_BINDTOIFINDEX = 62;
    private static final int POLLOUT = 4;
    private static final int EINPROGRESS = 115;
    private static final int SOCKADDR_IN6_BYTES = 28;

    private final int descriptor;
    private final byte[] peer;
    private final long deadlineMillis;
    private final Clock clock;

    /** @param withinMillis for everything that is done with the socket */
    public InterfaceSocket(int interfaceIndex, InetSocketAddress server, boolean isTcp, int withinMillis, Clock clock)
            throws IOException {
        if (interfaceIndex < 1) {
            throw new IOException("the interface is missing");
        }
        this.clock = clock;
        deadlineMillis = clock.monotonicMillis() + withinMillis;
        int family = server.getAddress() instanceof Inet4Address ? LibC.AF_INET : LibC.AF_INET6;
        peer = struct(SOCKADDR_IN6_BYTES)
                .putShort((short) family)
                .order(ByteOrder.BIG_ENDIAN)
                .putShort((short) server.getPort())
                .put(family == LibC.AF_INET ? 4 : 8, server.getAddress().getAddress())
                .array();
        int type = (isTcp ? SOCK_STREAM : LibC.SOCK_DGRAM) | SOCK_NONBLOCK | LibC.SOCK_CLOEXEC;
        // Other users' DNS queries are redirected to the exit's resolver.
        descriptor = UnderlayUser.open(() -> check(LibC.socket(family, type, 0)));
        byte[] index = struct(Integer.BYTES).putInt(interfaceIndex).array();
        try {
            if (LibC.setsockopt(descriptor, SOL_SOCKET, SO_BINDTOIFINDEX, index, index.length) < 0) {
                throw new IOException("binding a socket to an interface needs Linux 5.7");
            }
            if (LibC.connect(descriptor, peer, peer.length) < 0 && LibC.errorNumber() != EINPROGRESS) {
                throw failure();
            }
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /** Sends a message that fits into the socket's buffer. */
    public void send(byte[] message) throws IOException {
        await(POLLOUT);
        NativeLong sent =
                LibC.sendto(descriptor, message, new NativeLong(message.length), LibC.MSG_NOSIGNAL, peer, peer.length);
        if (check(sent.intValue()) < message.length) {
            throw new IOException("the message is too long");
        }
    }

    /** The next datagram, or what has arrived of a stream. */
    public byte[] receive(int maxBytes) throws IOException {
        await(LibC.POLLIN);
        try (Memory buffer = new Memory(maxBytes)) {
            int length = check(
                    LibC.recv(descriptor, buffer, new NativeLong(maxBytes), 0).intValue());
            if (length == 0) {
                throw new EOFException("the connection was closed");
            }
            return buffer.getByteArray(0, length);
        }
    }

    /** Exactly so many bytes of a stream. */
    public ByteBuffer receiveAll(int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (bytes.hasRemaining()) {
            bytes.put(receive(bytes.remaining()));
        }
        return bytes.flip();
    }

    private void await(int event) throws IOException {
        byte[] poll = struct(8).putInt(descriptor).putShort((short) event).array();
        int ready;
        do {
            ready = LibC.poll(poll, new NativeLong(1), (int) Math.max(0, deadlineMillis - clock.monotonicMillis()));
        } while (ready < 0 && LibC.errorNumber() == LibC.EINTR);
        if (check(ready) == 0) {
            throw new SocketTimeoutException("timed out");
        }
    }

    private static ByteBuffer struct(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.nativeOrder());
    }

    private static int check(int result) throws IOException {
        if (result < 0) {
            throw failure();
        }
        return result;
    }

    private static IOException failure() {
        int error = LibC.errorNumber();
        return new IOException(
                switch (error) {
                    case LibC.ECONNREFUSED -> "the port is closed";
                    case LibC.ENOKEY -> "no tunnel leads there";
                    default -> "system error " + error;
                });
    }

    @Override
    public void close() {
        LibC.close(descriptor);
    }
}
