package dev.weft.agent.portmap;

import dev.weft.agent.os.DefaultGateway;
import dev.weft.agent.os.DelayedTask;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.machine.KernelAccess;
import dev.weft.agent.os.network.NetworkState;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Clock;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a {@link PortMapper} for whichever gateway this machine has, on a thread of its own. */
public final class PortMapKeeper implements AutoCloseable {
    private static final int POLL_MILLIS = 5_000;
    private static final Path ROUTES = Path.of("/proc/self/net/route");
    private static final Logger LOG = LoggerFactory.getLogger(PortMapKeeper.class);

    private final NodeId self;
    private final int listenPort;
    private final int controlPort;
    private final Clock clock = Clock.system();
    private final NetworkState network = KernelAccess.open().network();
    private final ScheduledExecutorService worker = Surroundings.current().worker("port-mapping");

    private volatile int guestPort;
    private volatile Runnable pollSoon = () -> {};
    private @Nullable RouterSockets sockets;
    private @Nullable PortMapper mapper;
    private PortMapping reported = PortMapping.PENDING;

    public PortMapKeeper(NodeId self, int listenPort, int controlPort) {
        this.self = self;
        this.listenPort = listenPort;
        this.controlPort = controlPort;
    }

    /**
     * Begins to ask the gateway.
     *
     * @param isDoubted whether a live member has no direct path to this machine
     * @param listener is notified of each change
     */
    public void start(BooleanSupplier isDoubted, Consumer<PortMapping> listener) {
        DelayedTask poll = new DelayedTask("port-mapping", worker, 0, () -> poll(isDoubted, listener));
        pollSoon = poll::ask;
        poll.repeat(POLL_MILLIS);
    }

    /** Has the guests' port mapped at once, since somebody may be waiting for a guest's file; 0 for none. */
    public void receiveGuestsAt(int port) {
        if (port != guestPort) {
            guestPort = port;
            pollSoon.run();
        }
    }

    private void poll(BooleanSupplier isDoubted, Consumer<PortMapping> listener) {
        if (worker.isShutdown()) {
            return;
        }
        try {
            Gateway gateway = Gateway.in(
                            DefaultGateway.read(Surroundings.current().file(ROUTES)), network::sourceTo)
                    .orElse(null);
            if (!Objects.equals(gateway, sockets == null ? null : sockets.gateway())) {
                switchGateway(gateway);
            }
            if (mapper != null) {
                mapper.receiveGuestsAt(guestPort);
            }
            PortMapping now =
                    mapper == null ? PortMapping.NONE : mapper.step(isDoubted.getAsBoolean(), clock.monotonicMillis());
            if (!now.equals(reported)) {
                reported = now;
                if (mapper != null) {
                    LOG.atInfo()
                            .addKeyValue(
                                    "result",
                                    now.text()
                                            + (now.guests().text().isEmpty()
                                                    ? ""
                                                    : "; " + now.guests().text()))
                            .log("ports.mapping");
                }
                listener.accept(now);
            }
        } catch (UncheckedIOException | MachineException e) {
            LOG.debug("cannot ask the router for a mapping", e);
        }
    }

    private void switchGateway(@Nullable Gateway gateway) {
        // This gets through as long as the machine still has its former address, as after a change from Wi-Fi to cable.
        if (mapper != null) {
            mapper.release();
        }
        closeSockets();
        sockets = gateway == null ? null : new RouterSockets(gateway, clock);
        mapper = sockets == null ? null : new PortMapper(sockets, self, listenPort, controlPort);
    }

    private void closeSockets() {
        if (sockets != null) {
            sockets.close();
        }
    }

    /** Stops, and deletes the mappings. */
    public void release() {
        if (!worker.isShutdown()) {
            CompletableFuture<Void> released = CompletableFuture.runAsync(() -> switchGateway(null), worker);
            worker.shutdown();
            Surroundings.current().awaitUnlessInterrupted(released, Surroundings.FOREVER);
        }
    }

    /**
     * Stops, without waiting for the router. The mappings stay until their leases end, since the tunnels outlive the
     * agent.
     */
    @Override
    public void close() {
        if (!worker.isShutdown()) {
            worker.execute(this::closeSockets);
            worker.shutdown();
        }
    }
}
