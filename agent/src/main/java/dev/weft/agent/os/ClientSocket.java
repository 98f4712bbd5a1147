package dev.weft.agent.os;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;

/**
 * A connected socket that never blocks; {@link SocketWatch} waits for it. It is not one of Java's, because those cannot
 * be bound to an interface, and the routing rules keep the agent's ordinary sockets away from routers and the exit.
 */
public interface ClientSocket extends Closeable {
    int ANY_INTERFACE = 0;

    /** A socket like any other of this process. */
    static ClientSocket ordinary(InetSocketAddress server, boolean isTcp) throws IOException {
        return Host.current().connect(server, isTcp, false, ANY_INTERFACE);
    }

    /** A socket of the {@link UnderlayUser}, whose DNS queries are not redirected to an exit. */
    static ClientSocket besideExit(InetSocketAddress server, boolean isTcp) throws IOException {
        return Host.current().connect(server, isTcp, true, ANY_INTERFACE);
    }

    /** The same, but its packets leave by one interface or not at all. */
    static ClientSocket onInterface(int index, InetSocketAddress server, boolean isTcp) throws IOException {
        if (index < 1) {
            throw new IOException("the interface is missing");
        }
        return Host.current().connect(server, isTcp, true, index);
    }

    /** Whether it is a stream that is ready when it can send, rather than when it can receive. */
    boolean awaitsFirstMessage();

    /** Sends a message that fits into the socket's buffer. A datagram for which the kernel has no room is lost. */
    void send(byte[] message) throws IOException;

    /** The next datagram, or what has arrived of a stream; no bytes if there is nothing. */
    byte[] receive(int maxBytes) throws IOException;

    @Override
    void close();
}
