package dev.weft.agent.os.netlink;

import dev.weft.agent.os.network.NetworkChange;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Receives every change to links, addresses and routes as it happens. */
final class NetworkWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NetworkWatch.class);
    /** {@link #close} ends the wait sooner. */
    private static final int POLL_MILLIS = 10_000;

    private final NetlinkSocket socket;
    private final Consumer<NetworkChange> listener;
    private volatile boolean closed;

    private NetworkWatch(NetlinkSocket socket, Consumer<NetworkChange> listener) {
        this.socket = socket;
        this.listener = listener;
    }

    /** Starts watching; no change is missed after this returns. */
    static NetworkWatch start(Consumer<NetworkChange> listener) {
        NetworkWatch watch =
                new NetworkWatch(NetlinkSocket.open(NetlinkSocket.ROUTE, NetlinkSocket.ALL_CHANGES), listener);
        Thread thread = new Thread(watch::listen, "network-watch");
        thread.setDaemon(true);
        thread.start();
        return watch;
    }

    /** A failure ends only the watch, since the slow poll still finds every change. */
    private void listen() {
        try (socket) {
            while (!closed) {
                next();
            }
        } catch (RuntimeException e) {
            if (!closed) {
                LOG.atWarn().addKeyValue("error", e.getMessage()).log("network.watch.ended");
            }
        }
    }

    private void next() {
        try {
            for (NetlinkMessage message : socket.receive(POLL_MILLIS)) {
                RouteMessage.read(message).map(NetworkWatch::change).ifPresent(this::tell);
            }
        } catch (NetlinkSocket.OverrunException e) {
            tell(NetworkChange.LOST);
        }
    }

    private void tell(NetworkChange change) {
        try {
            if (!closed) {
                listener.accept(change);
            }
        } catch (RuntimeException e) {
            LOG.warn("cannot follow a change of the network", e);
        }
    }

    private static NetworkChange change(RouteMessage message) {
        String name = message instanceof RouteMessage.OfLink link ? link.name() : "";
        return new NetworkChange(message.index(), name, false);
    }

    @Override
    public void close() {
        closed = true;
        socket.wake();
    }
}
