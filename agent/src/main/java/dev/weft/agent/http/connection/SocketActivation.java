package dev.weft.agent.http.connection;

import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Loops;
import java.io.IOException;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the HTTP server on the first connection, because loading it takes a fifth of the agent's startup time and
 * holds memory for the agent's lifetime. Until then connections queue in the kernel; the server takes over the open
 * sockets.
 */
public final class SocketActivation implements AutoCloseable {
    /** Connected clients keep waiting and are served once a retry succeeds. */
    static final long RETRY_MILLIS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(SocketActivation.class);

    private final List<ServerSocketChannel> sockets = new CopyOnWriteArrayList<>();
    private final Runnable server;
    private final Loops.Loop loop = Loops.ofProcess().open("http-start");
    private volatile CompletableFuture<Void> thread = CompletableFuture.completedFuture(null);
    private volatile @Nullable Selector selector;
    private volatile boolean closed;

    /** @param server starts the server; retried on failure */
    public SocketActivation(Runnable server) {
        this.server = server;
    }

    /** Starts waiting for a connection. */
    public void start() {
        thread = loop.start("http-activation", this::run);
    }

    /** Adds a socket to watch; may be called from any thread. */
    public void watch(ServerSocketChannel socket) {
        sockets.add(socket);
        wakeUp();
    }

    /** Closes a watched socket. The kernel keeps listening until the selector has noticed that. */
    void close(ServerSocketChannel socket) throws IOException {
        sockets.remove(socket);
        socket.close();
        wakeUp();
    }

    private void wakeUp() {
        Selector current = selector;
        if (current != null) {
            current.wakeup();
        }
    }

    private void run() {
        while (!closed && !startsOnConnection()) {
            Surroundings.current().pause(RETRY_MILLIS);
        }
    }

    /**
     * The server cannot take over a socket that is still registered with a selector, so the selector is closed first.
     */
    private void awaitConnection() throws IOException {
        try (Selector current = Surroundings.current().sockets().openSelector()) {
            selector = current;
            int ready = 0;
            while (!closed && ready == 0) {
                for (ServerSocketChannel socket : sockets) {
                    try {
                        socket.configureBlocking(false);
                        socket.register(current, SelectionKey.OP_ACCEPT);
                    } catch (ClosedChannelException | CancelledKeyException e) {
                        LOG.debug("a port was closed before its first connection", e);
                    }
                }
                ready = current.select();
            }
        }
    }

    /** The wait is no part of the turn, which would count as stuck. */
    private boolean startsOnConnection() {
        try {
            awaitConnection();
        } catch (IOException e) {
            loop.failed(e);
            return false;
        }
        return closed || loop.run(server);
    }

    /** Stops waiting for connections; blocks until any server start in progress has finished. */
    @Override
    public void close() {
        closed = true;
        wakeUp();
        Surroundings.current().awaitUnlessInterrupted(thread, Surroundings.FOREVER);
    }
}
