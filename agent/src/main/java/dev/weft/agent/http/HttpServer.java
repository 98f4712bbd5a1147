package dev.weft.agent.http;

import dev.weft.agent.decision.Decisions;
import dev.weft.agent.http.connection.Connectors;
import dev.weft.agent.http.connection.SlowClients;
import dev.weft.agent.http.connection.SocketFile;
import dev.weft.agent.http.connection.TcpListeners;
import dev.weft.agent.http.connection.Transport;
import dev.weft.agent.http.console.Console;
import dev.weft.agent.http.console.Doorkeeper;
import dev.weft.agent.http.event.EventHub;
import dev.weft.agent.http.event.EventRoutes;
import dev.weft.agent.http.monitoring.MembershipTimes;
import dev.weft.agent.http.monitoring.Metrics;
import dev.weft.agent.http.monitoring.OperationsRoutes;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.controlplane.time.Clock;
import dev.weft.program.http.ProblemErrorHandler;
import io.javalin.Javalin;
import io.javalin.config.JavalinConfig;
import io.javalin.util.JavalinException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.LowResourceMonitor;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.handler.EagerContentHandler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles requests with few threads, and limits every resource that a client can consume. */
final class HttpServer {
    static final int MAX_THREADS = 12;

    private static final int MAX_HEADER_BYTES = 8 * 1024;

    private static final int STOP_MILLIS = 1_000;
    /** Jetty's default is every second; slow clients are disconnected without this monitor anyway. */
    private static final int LOW_RESOURCES_MILLIS = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(HttpServer.class);
    private static final Set<String> NO_ROUTES = Set.of("BEFORE", "AFTER", "HEAD");

    private final SlowClients slowClients;
    private final TcpListeners ports;
    private final Javalin javalin;
    private @Nullable HttpConfiguration http;

    /**
     * Builds the server without starting it.
     *
     * @param sockets the Unix sockets
     * @param ports the additional TCP ports
     */
    HttpServer(
            AgentNode agent,
            List<SocketFile.Open> sockets,
            TcpListeners ports,
            Doorkeeper keeper,
            Decisions decisions,
            EventHub hub,
            MembershipTimes times,
            long requestWithinMillis) {
        Clock clock = Clock.system();
        this.ports = ports;
        this.slowClients = new SlowClients(clock, requestWithinMillis);
        this.javalin = Javalin.create(config -> {
            configure(config);
            sockets.forEach(socket -> config.jetty.addConnector((server, configuration) -> {
                http = configuration;
                var connector = Connectors.socket(server, configuration, socket);
                connector.addEventListener(slowClients.connections());
                return connector;
            }));
            Console console = new Console(keeper, agent.controlPlane(), agent.routing(), agent::rules);
            // Longer responses are compressed for clients that support it.
            config.routes.before(context -> context.header("Vary", "Accept-Encoding"));

            console.register(config.routes);
            Metrics metrics = new Metrics(agent, hub, slowClients, times, clock);
            new Routes(
                            agent,
                            new EventRoutes(hub, slowClients),
                            new OperationsRoutes(agent, metrics),
                            console,
                            decisions,
                            slowClients)
                    .register(config.routes);
            new PageRoutes(ports::local).register(config.routes);
        });
    }

    private void configure(JavalinConfig config) {
        config.startup.showJavalinBanner = false;
        config.startup.showOldJavalinVersionWarning = false;
        config.startup.startupWatcherEnabled = false;
        config.http.maxRequestSize = AgentServer.MAX_BODY_BYTES;
        config.http.prefer405over404 = true;
        config.jetty.threadPool = Transport.current().threads(MAX_THREADS);
        config.jetty.modifyServer(this::modify);
        config.jetty.modifyHttpConfiguration(HttpServer::modify);
    }

    private void modify(Server server) {
        server.setErrorHandler(new ProblemErrorHandler());
        server.setStopAtShutdown(false);
        server.getBeans(LowResourceMonitor.class).forEach(monitor -> monitor.setPeriod(LOW_RESOURCES_MILLIS));
        // Allows time for in-flight responses and for streams to end.
        server.setStopTimeout(STOP_MILLIS);
        // A slowly arriving body holds no thread: a request is handled only once it is complete.
        server.setHandler(new EagerContentHandler(
                slowClients,
                new EagerContentHandler.RetainedContentLoaderFactory(2L * AgentServer.MAX_BODY_BYTES, 0, false)));
    }

    private static void modify(HttpConfiguration http) {
        http.setRequestHeaderSize(MAX_HEADER_BYTES);
        http.setSendServerVersion(false);
        http.addCustomizer((request, responseHeaders) -> ProxyRequest.strip(request));
    }

    /** Starts serving. */
    void start(Runnable onConnection) {
        slowClients.onOpened(onConnection);
        javalin.start();
        Connectors.takeOver(
                ports, javalin.jettyServer().server(), Objects.requireNonNull(http), slowClients.connections());
    }

    /** Call about once a second while there are connections. */
    void closeSlow() {
        slowClients.closeSlow(javalin.jettyServer().server().getThreadPool().isLowOnThreads());
    }

    int connections() {
        return slowClients.count();
    }

    /** Every route, in the form {@code GET /v1/status}; each GET route also supports HEAD. */
    List<String> routes() {
        return javalin.unsafe.internalRouter.allHttpHandlers().stream()
                .map(parsed -> parsed.endpoint)
                .filter(endpoint -> !NO_ROUTES.contains(endpoint.method.name()))
                .map(endpoint -> endpoint.method.name() + " "
                        + endpoint.path.replace('<', '{').replace('>', '}'))
                .toList();
    }

    void stop() {
        try {
            javalin.stop();
        } catch (JavalinException e) {
            // The server has stopped anyway; a client that kept sending requests, such as an open page, was cut off.
            LOG.info("http.cut-off", e);
        }
    }
}
