package dev.weft.agent.http.connection;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.program.http.Problem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.commons.io.IOUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The TCP ports. If a port is unavailable (another program holds it, or there is no mesh address yet), the failure is
 * logged once and retried; the machine's network does not wait for it.
 */
public final class TcpListeners {
    private static final Logger LOG = LoggerFactory.getLogger(TcpListeners.class);

    private final ListenAddresses listen;
    private final Map<InetSocketAddress, Port> open = new ConcurrentHashMap<>();
    private final Map<String, String> failures = new TreeMap<>();
    private final Map<InetSocketAddress, AutoCloseable> closers = new HashMap<>();
    private volatile Set<InetAddress> devices = Set.of();
    private Use use;

    /** A port on which this process listens. */
    record Port(InetSocketAddress address, AccessPoint accessPoint, ServerSocketChannel socket) {}

    /** Receives an open port. */
    interface Use {
        /** Returns what closes the port again. */
        AutoCloseable take(Port port) throws Exception;
    }

    /** @param activation watches each port until the server has started */
    public TcpListeners(ListenAddresses listen, SocketActivation activation) {
        this.listen = listen;
        this.use = port -> {
            activation.watch(port.socket());
            return () -> activation.close(port.socket());
        };
    }

    /**
     * Opens the ports that are not open yet, and closes those that are no longer wanted; called repeatedly.
     *
     * @param console the mesh addresses at which devices find the console
     * @param expected the addresses of those devices
     * @return whether all ports are now open
     */
    public synchronized boolean keep(Snapshot snapshot, Set<InetAddress> console, Set<InetAddress> expected) {
        devices = Set.copyOf(expected);
        Map<InetSocketAddress, AccessPoint> wanted = wanted(snapshot);
        InetSocketAddress local = listen.local();
        if (local != null) {
            console.forEach(own -> wanted.putIfAbsent(new InetSocketAddress(own, local.getPort()), AccessPoint.DEVICE));
        }
        open.values().stream()
                .filter(port -> !wanted.containsKey(port.address()))
                .toList()
                .forEach(this::stop);
        wanted.forEach((address, accessPoint) -> {
            if (!open.containsKey(address)) {
                tryOpen(address, accessPoint);
            }
        });
        return open.keySet().containsAll(wanted.keySet());
    }

    private void stop(Port port) {
        open.remove(port.address());
        try {
            Objects.requireNonNull(closers.remove(port.address())).close();
        } catch (Exception e) {
            LOG.debug("http.close-failed", e);
            IOUtils.closeQuietly(port.socket());
        }
        LOG.atInfo().addKeyValue("address", port.address()).log("http.closed");
    }

    /** Whether a device with this address has a link or a session. */
    boolean expects(InetAddress source) {
        return devices.contains(source);
    }

    public boolean isOpen(InetSocketAddress address) {
        return open.containsKey(address);
    }

    /**
     * The port at which devices find the console, which is that for this machine's browsers.
     *
     * @throws Problem if the settings leave none
     */
    public int consolePort() {
        int port = configured().getPort();
        if (port == listen.meshMetricsPort()) {
            throw new Problem(409, "the settings httpListen and metricsPort both name port " + port + ": change one");
        }
        return port;
    }

    private InetSocketAddress configured() {
        InetSocketAddress local = listen.local();
        if (local == null) {
            throw new Problem(409, "this agent has no port for browsers: httpListen is \"off\" in its settings");
        }
        return local;
    }

    /** Hands all open and future ports to {@code next}. */
    synchronized void useFor(Use next) {
        use = next;
        open.values().forEach(port -> {
            if (!isTaken(port)) {
                open.remove(port.address());
            }
        });
    }

    /** Closes the ports, in case the server has not taken them over. */
    public synchronized void close() {
        open.values().forEach(port -> IOUtils.closeQuietly(port.socket()));
    }

    /**
     * The endpoint for local programs and browsers.
     *
     * @throws Problem when it is unavailable, with the reason
     */
    public Endpoint local() {
        InetSocketAddress local = configured();
        Endpoint endpoint = Endpoint.of(local);
        if (!open.containsKey(local)) {
            throw new Problem(
                    409,
                    "the agent could not open " + endpoint + ", most likely because another program holds it;"
                            + " choose another port in the settings: httpListen = \"127.0.0.1:PORT\"");
        }
        return endpoint;
    }

    private Map<InetSocketAddress, AccessPoint> wanted(Snapshot snapshot) {
        Map<InetSocketAddress, AccessPoint> wanted = new LinkedHashMap<>();
        InetSocketAddress local = listen.local();
        if (local != null) {
            wanted.put(local, AccessPoint.LOCAL);
        }
        if (listen.meshMetricsPort() != 0 && snapshot.standing() == Snapshot.Standing.MEMBER) {
            snapshot.view().member(snapshot.self()).ifPresent(self -> addMesh(wanted, self));
        }
        return wanted;
    }

    private void addMesh(Map<InetSocketAddress, AccessPoint> wanted, Member self) {
        if (self.meshIp4() != null) {
            wanted.put(new InetSocketAddress(self.meshIp4(), listen.meshMetricsPort()), AccessPoint.MESH);
        }
        wanted.put(new InetSocketAddress(self.meshIp6(), listen.meshMetricsPort()), AccessPoint.MESH);
    }

    private void tryOpen(InetSocketAddress address, AccessPoint accessPoint) {
        Port port;
        try {
            port = new Port(address, accessPoint, bind(address));
        } catch (IOException e) {
            logOnce(address, accessPoint, e);
            return;
        }
        if (isTaken(port)) {
            open.put(address, port);
            LOG.atInfo()
                    .addKeyValue("address", address)
                    .addKeyValue("door", accessPoint)
                    .log("http.listening");
        }
    }

    private static ServerSocketChannel bind(InetSocketAddress address) throws IOException {
        ServerSocketChannel socket = Surroundings.current().sockets().openServerSocketChannel();
        try {
            // Allows an immediate rebind while the previous agent's connections are still closing.
            return socket.setOption(StandardSocketOptions.SO_REUSEADDR, true).bind(address);
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    private boolean isTaken(Port port) {
        try {
            closers.put(port.address(), use.take(port));
            return true;
        } catch (Exception e) {
            IOUtils.closeQuietly(port.socket());
            logOnce(port.address(), port.accessPoint(), e);
            return false;
        }
    }

    private void logOnce(InetSocketAddress address, AccessPoint accessPoint, Exception e) {
        Throwable cause = e instanceof IOException && e.getCause() != null ? e.getCause() : e;
        String reason = String.valueOf(cause.getMessage());
        if (!reason.equals(failures.put(address.toString(), reason))) {
            LOG.atWarn()
                    .addKeyValue("address", address)
                    .addKeyValue("reason", reason)
                    .addKeyValue("setting", accessPoint == AccessPoint.MESH ? "metricsPort" : "httpListen")
                    .log("http.cannot-listen");
        }
    }
}
