package dev.weft.agent.http;

import dev.weft.agent.decision.ConsoleFiles;
import dev.weft.agent.decision.Decisions;
import dev.weft.agent.http.connection.ListenAddresses;
import dev.weft.agent.http.connection.SlowClients;
import dev.weft.agent.http.connection.SocketActivation;
import dev.weft.agent.http.connection.SocketException;
import dev.weft.agent.http.connection.SocketFile;
import dev.weft.agent.http.connection.TcpListeners;
import dev.weft.agent.http.console.Doorkeeper;
import dev.weft.agent.http.event.EventHub;
import dev.weft.agent.http.monitoring.MembershipTimes;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.os.DelayedTask;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.time.Loops;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The agent's HTTP interface. It listens and records events from the start; the {@link HttpServer} that handles
 * requests starts on the first connection.
 */
public final class AgentServer implements AutoCloseable {
    static final int MAX_BODY_BYTES = 64 * 1024;
    private static final int MAINTENANCE_MILLIS = 1_000;
    /** Shorter than a connection's idle timeout. */
    private static final int HEARTBEAT_MILLIS = 10_000;

    private static final int CLOSE_WITHIN_MILLIS = 2_000;

    private static final Logger LOG = LoggerFactory.getLogger(AgentServer.class);

    private final AgentNode agent;
    private final long requestWithinMillis;
    private final List<SocketFile.Open> sockets;
    private final MembershipTimes times = new MembershipTimes(Clock.system());
    private final ScheduledExecutorService worker = Surroundings.current().worker("http-worker");

    /**
     * Runs on demand, so that nothing wakes the agent while all ports are open, no client is connected and no device
     * has a session.
     */
    private final DelayedTask maintenance = new DelayedTask("http-ports", worker, MAINTENANCE_MILLIS, this::maintain);

    private final EventHub hub;
    private final SocketActivation activation = new SocketActivation(this::serve);
    private final TcpListeners ports;
    private final Doorkeeper keeper;
    private final Decisions decisions;
    private final ControlPlane.Subscription timesSubscription;
    /** Null until the first connection. */
    private volatile @Nullable HttpServer server;

    private AgentServer(
            AgentNode agent, ListenAddresses listen, List<SocketFile.Open> sockets, long requestWithinMillis) {
        this.agent = agent;
        this.sockets = sockets;
        this.requestWithinMillis = requestWithinMillis;
        this.ports = new TcpListeners(listen, activation);
        this.keeper =
                new Doorkeeper(agent.controlPlane()::snapshot, agent.routing().clock(), ports, agent::stateFile);
        this.decisions = new Decisions(
                agent.controlPlane(), agent.routing().clock(), new ConsoleFiles(agent::stateFile), keeper::working);
        this.hub = new EventHub(
                Long.toString(Clock.system().epochSeconds(), Character.MAX_RADIX), agent.snapshot(), worker);
        sockets.forEach(socket -> activation.watch(socket.channel()));
        maintenance.run();
        hub.listenTo(agent.controlPlane());
        timesSubscription = agent.controlPlane().subscribe((snapshot, events) -> {
            times.recordEvents(events);
            maintenance.ask(); // this node's mesh address may have changed
        });
    }

    /** Listens on the Unix socket only. */
    public static AgentServer start(AgentNode agent, Path socket) {
        return start(agent, ListenAddresses.on(socket));
    }

    /**
     * Starts listening.
     *
     * @throws SocketException when it cannot listen on the socket
     */
    public static AgentServer start(AgentNode agent, ListenAddresses listen) {
        return start(agent, listen, SlowClients.REQUEST_WITHIN_MILLIS);
    }

    static AgentServer start(AgentNode agent, ListenAddresses listen, long requestWithinMillis) {
        AgentServer server = new AgentServer(agent, listen, SocketFile.listen(listen), requestWithinMillis);
        server.activation.start();
        return server;
    }

    /** Called on the first connection. */
    private void serve() {
        HttpServer begun = httpServer();
        begun.start(maintenance::ask);
        server = begun;
        maintenance.ask();
        Loops.Loop beats = Loops.ofProcess().open("event-streams");
        worker.scheduleWithFixedDelay(
                () -> beats.run(hub::heartbeat), HEARTBEAT_MILLIS, HEARTBEAT_MILLIS, TimeUnit.MILLISECONDS);
    }

    private HttpServer httpServer() {
        return new HttpServer(agent, sockets, ports, keeper, decisions, hub, times, requestWithinMillis);
    }

    private void maintain() {
        boolean isDone = false;
        try {
            boolean isWhole = keeper.maintain();
            HttpServer serving = server;
            if (serving != null) {
                serving.closeSlow();
            }
            isDone = decisions.maintain() && isWhole && (serving == null || serving.connections() == 0);
        } finally {
            if (!isDone) {
                maintenance.ask();
            }
        }
    }

    /** See {@link HttpServer#routes}. */
    List<String> routes() {
        return httpServer().routes();
    }

    public int eventListeners() {
        return hub.listeners();
    }

    public long droppedListeners() {
        return hub.dropped();
    }

    /** Finishes the tasks that are already due, such as ending streams, and drops those scheduled for later. */
    private void endWorker() {
        worker.shutdown();
        try {
            if (!worker.awaitTermination(CLOSE_WITHIN_MILLIS, TimeUnit.MILLISECONDS)) {
                LOG.warn("http.worker-hangs");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        worker.shutdownNow();
    }

    /** Stops listening and removes the sockets. */
    @Override
    public void close() {
        activation.close();
        decisions.close();
        timesSubscription.close();
        hub.close();
        endWorker();
        HttpServer serving = server;
        if (serving != null) {
            serving.stop();
        }
        ports.close();
        sockets.forEach(SocketFile.Open::close);
    }
}
