package dev.weft.agent.portmap;

import dev.weft.agent.os.Clock;
import dev.weft.agent.os.netlink.Netlink;
import dev.weft.controlplane.identity.NodeId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a {@link PortMapper} for whichever gateway this machine has, on a thread of its own. */
public final class PortMapKeeper implements AutoCloseable {
    private static final int LOOK_SECONDS = 5;
    private static final Path ROUTES = Path.of("/proc/self/net/route");
    private static final Logger LOG = LoggerFactory.getLogger(PortMapKeeper.class);

    private final NodeId self;
    private final int listenPort;
    private final int controlPort;
    private final Clock clock = Clock.system();
    private final Netlink network = new Netlink();
    private final ScheduledExecutorService worker = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "port-mapping");
        thread.setDaemon(true);
        return thread;
    });

    private @Nullable PortMapper mapper;
    private PortMapping told = PortMapping.PENDING;

    public PortMapKeeper(NodeId self, int listenPort, int controlPort) {
        this.self = self;
        this.listenPort = listenPort;
        this.controlPort = controlPort;
    }

    /**
     * Begins to ask the gateway.
     *
     * @param isDoubted whether a live member has no direct path to this machine
     * @param listener is told each change
     */
    public void start(BooleanSupplier isDoubted, Consumer<PortMapping> listener) {
        worker.scheduleWithFixedDelay(() -> look(isDoubted, listener), 0, LOOK_SECONDS, TimeUnit.SECONDS);
    }

    private synchronized void look(BooleanSupplier isDoubted, Consumer<PortMapping> listener) {
        if (worker.isShutdown()) {
            return;
        }
        try {
            Gateway gateway = Gateway.in(Files.readString(ROUTES, StandardCharsets.ISO_8859_1), network::sourceTo)
                    .orElse(null);
            if (gateway == null) {
                mapper = null;
            } else if (mapper == null || !mapper.gateway().equals(gateway)) {
                // The former router is out of reach, and its leases run out by themselves.
                mapper = new PortMapper(new RouterSockets(gateway, clock), self, listenPort, controlPort);
            }
            PortMapping now =
                    mapper == null ? PortMapping.NONE : mapper.step(isDoubted.getAsBoolean(), clock.monotonicMillis());
            if (!now.equals(told)) {
                told = now;
                if (mapper != null) {
                    LOG.atInfo().addKeyValue("result", now.text()).log("ports.mapping");
                }
                listener.accept(now);
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("cannot ask the router for a mapping", e);
        }
    }

    /** Stops, and deletes the mappings. */
    public void release() {
        worker.shutdown();
        synchronized (this) {
            if (mapper != null) {
                mapper.release();
            }
        }
    }

    /** Stops. The mappings stay until their leases end, since the tunnels outlive the agent. */
    @Override
    public void close() {
        worker.shutdownNow();
    }
}
