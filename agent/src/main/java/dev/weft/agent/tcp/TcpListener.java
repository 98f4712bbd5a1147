package dev.weft.agent.tcp;

import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.nodeplane.TcpAddresses;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.time.Loops;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import javax.net.ssl.SSLSocketFactory;
import org.apache.commons.io.IOUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts the WebSockets of members whose UDP is blocked. A node that has proved its key but is no member reaches only
 * the control plane, and only briefly: long enough to be admitted, or to be told why not.
 */
final class TcpListener implements Closeable {
    /** Each has two threads and about 150 kB of buffers. */
    static final int MAX_MEMBERS = 128;

    /** Connections that are not known to be a member's. They cannot displace a member's. */
    static final int MAX_PENDING = 32;

    /** The time from connecting to being a member, however slowly the bytes come. */
    static final long PENDING_MILLIS = 20_000;

    private static final Logger LOG = LoggerFactory.getLogger(TcpListener.class);
    private static final int ACCEPT_PAUSE_MILLIS = 100;

    private final ServerSocket server;
    private final SSLSocketFactory tls;
    private final Handshake handshake;
    private final Bridge.Ports ports;
    private final Predicate<NodeId> isMember;
    private final Clock clock;

    /** A displaced connection's thread takes a moment to end, and a flood must not outrun that. */
    private final Semaphore threads = new Semaphore(MAX_MEMBERS + 2 * MAX_PENDING);

    /** The oldest first. */
    private final List<Connection> pending = new ArrayList<>();

    private final Map<NodeId, Connection> members = new HashMap<>();

    private static final class Connection {
        /** The TCP socket. Closing the TLS socket above it would wait for a blocked write. */
        private final Socket socket;

        private final long sinceMillis;
        private volatile @Nullable NodeId node;
        private volatile @Nullable Bridge bridge;
        private volatile boolean isAdmitted;

        private Connection(Socket socket, long sinceMillis) {
            this.socket = socket;
            this.sinceMillis = sinceMillis;
        }
    }

    /** Binds the port and starts to accept. */
    TcpListener(
            InetSocketAddress address,
            SSLSocketFactory tls,
            Handshake handshake,
            Bridge.Ports ports,
            Predicate<NodeId> isMember,
            Clock clock)
            throws IOException {
        this.tls = tls;
        this.handshake = handshake;
        this.ports = ports;
        this.isMember = isMember;
        this.clock = clock;
        this.server = Surroundings.current().tcpListener();
        try {
            server.bind(address, MAX_MEMBERS);
        } catch (IOException e) {
            server.close();
            throw e;
        }
        Loops.ofProcess().open("tcp-port").start("tcp-accept", this::acceptAll);
    }

    int port() {
        return server.getLocalPort();
    }

    private void acceptAll() {
        try {
            while (!server.isClosed()) {
                threads.acquire();
                try {
                    Connection connection = new Connection(server.accept(), clock.monotonicMillis());
                    add(connection);
                    Surroundings.current().threads("tcp-receive").execute(() -> serve(connection));
                } catch (IOException e) {
                    // The port was closed, or the process has no file descriptor left for now.
                    threads.release();
                    Surroundings.current().pause(ACCEPT_PAUSE_MILLIS);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Makes room at the cost of the address with the most pending connections, so that one host cannot fill it. */
    private synchronized void add(Connection connection) {
        if (pending.size() >= MAX_PENDING) {
            Map<InetAddress, Integer> counts = new HashMap<>();
            pending.forEach(other -> counts.merge(other.socket.getInetAddress(), 1, Integer::sum));
            pending.stream()
                    .max(Comparator.comparing(other -> counts.getOrDefault(other.socket.getInetAddress(), 0)))
                    .ifPresent(this::drop);
        }
        pending.add(connection);
        if (server.isClosed()) {
            drop(connection);
        }
    }

    private void serve(Connection connection) {
        Socket socket = connection.socket;
        try {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(Bridge.SILENCE_MILLIS);
            Socket secure = CipherSuites.fastestFirst(tls.createSocket(socket, null, false));
            Handshake.Client client =
                    handshake.accept(new BufferedInputStream(secure.getInputStream()), secure.getOutputStream());
            connection.node = client.node();
            admit(connection);
            try (Bridge bridge = Bridge.open(TcpAddresses.INCOMING, ports)) {
                connection.bridge = bridge;
                bridge.carry(client.socket(), socket, () -> connection.isAdmitted || admit(connection));
            }
        } catch (IOException e) {
            // Strangers must not be able to fill the log.
            (connection.isAdmitted ? LOG.atInfo() : LOG.atDebug())
                    .addKeyValue("from", socket.getInetAddress().getHostAddress())
                    .addKeyValue("reason", TcpLink.reason(e))
                    .log("tcp.client-gone");
        } finally {
            connection.bridge = null;
            drop(connection);
            threads.release();
        }
    }

    /** A member's new connection replaces its old one, which may be dead without anybody knowing yet. */
    private synchronized boolean admit(Connection connection) {
        NodeId node = connection.node;
        boolean hasRoom = members.size() < MAX_MEMBERS || members.containsKey(node);
        if (node != null && hasRoom && isMember.test(node) && pending.remove(connection)) {
            Connection former = members.put(node, connection);
            if (former != null) {
                drop(former);
            }
            connection.isAdmitted = true;
            LOG.atInfo()
                    .addKeyValue("node", node.shortText())
                    .addKeyValue("from", connection.socket.getInetAddress().getHostAddress())
                    .log("tcp.client");
        }
        return connection.isAdmitted;
    }

    /** Admits the nodes that have become members, and ends the connections of non-members. */
    synchronized void reviewConnections() {
        for (Connection connection : List.copyOf(pending)) {
            if (!admit(connection) && clock.monotonicMillis() - connection.sinceMillis >= PENDING_MILLIS) {
                drop(connection);
            }
        }
        Map.copyOf(members).forEach((node, connection) -> {
            if (!isMember.test(node)) {
                drop(connection);
            }
        });
    }

    synchronized boolean isFull() {
        return members.size() >= MAX_MEMBERS;
    }

    private synchronized void drop(Connection connection) {
        pending.remove(connection);
        members.remove(connection.node, connection);
        Bridge bridge = connection.bridge;
        if (bridge == null) {
            IOUtils.closeQuietly(connection.socket);
        } else {
            bridge.hangUp(connection.socket);
        }
    }

    @Override
    public synchronized void close() {
        IOUtils.closeQuietly(server);
        List.copyOf(pending).forEach(this::drop);
        List.copyOf(members.values()).forEach(this::drop);
    }
}
