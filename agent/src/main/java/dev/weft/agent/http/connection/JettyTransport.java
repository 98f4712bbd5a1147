package dev.weft.agent.http.connection;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import org.eclipse.jetty.server.AbstractConnector;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.util.thread.ThreadPool;

/** Few threads, on the kernel's sockets. */
final class JettyTransport implements Transport {
    private static final int MIN_THREADS = 3;
    private static final int THREAD_IDLE_MILLIS = 30_000;

    /** Unread data is buffered in the kernel up to this size, then in bounded queues. */
    private static final int SEND_BUFFER_BYTES = 64 * 1024;

    @Override
    public ThreadPool threads(int maxThreads) {
        // Its queue is bounded by the number of connections.
        QueuedThreadPool threads = new QueuedThreadPool(maxThreads, MIN_THREADS, THREAD_IDLE_MILLIS);
        threads.setReservedThreads(0);
        threads.setName("http");
        threads.setDaemon(true);
        return threads;
    }

    @Override
    public AbstractConnector unix(
            Server server, HttpConnectionFactory http, ServerSocketChannel listening, Path socket) {
        OpenSocketConnector connector = new OpenSocketConnector(server, http, listening, aside(socket));
        connector.setAcceptedSendBufferSize(SEND_BUFFER_BYTES);
        return connector;
    }

    /** A sibling path of the same length, since socket paths have a tight length limit. */
    private static Path aside(Path socket) {
        String name = String.valueOf(socket.getFileName());
        return socket.resolveSibling(name.substring(0, name.length() - 1) + (name.endsWith("~") ? "-" : "~"));
    }

    @Override
    public AbstractConnector tcp(Server server, HttpConnectionFactory http, ServerSocketChannel listening)
            throws IOException {
        InetSocketAddress address = (InetSocketAddress) listening.getLocalAddress();
        ServerConnector connector = new ServerConnector(server, 0, 1, http);
        connector.setHost(address.getAddress().getHostAddress());
        connector.setPort(address.getPort());
        connector.setAcceptedSendBufferSize(SEND_BUFFER_BYTES);
        connector.open(listening);
        return connector;
    }
}
