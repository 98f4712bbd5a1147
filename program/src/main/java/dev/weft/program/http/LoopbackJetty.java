package dev.weft.program.http;

import io.javalin.Javalin;
import io.javalin.config.JavalinConfig;
import java.net.URI;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/**
 * Configures a web server for local browsers: loopback only, with limits on threads, connections and header size.
 *
 * @param name the name of its threads
 * @param port 0 for any free port
 */
public record LoopbackJetty(String name, int port, int maxThreads, int maxConnections) {
    public static final String ADDRESS = "127.0.0.1";

    private static final int MIN_THREADS = 2;
    private static final int THREAD_IDLE_MILLIS = 30_000;
    private static final int IDLE_MILLIS = 30_000;
    private static final int MAX_HEADER_BYTES = 8 * 1024;
    private static final int STOP_MILLIS = 2_000;
    /** How long an idle connection may delay shutdown; every open page has one. */
    private static final int STOP_IDLE_MILLIS = 100;

    public void configure(JavalinConfig config) {
        config.startup.showJavalinBanner = false;
        config.startup.showOldJavalinVersionWarning = false;
        config.startup.startupWatcherEnabled = false;
        config.http.prefer405over404 = true;
        config.jetty.threadPool = threads();
        config.jetty.modifyServer(LoopbackJetty::modify);
        config.jetty.addConnector(this::connector);
    }

    private QueuedThreadPool threads() {
        QueuedThreadPool threads = new QueuedThreadPool(maxThreads, MIN_THREADS, THREAD_IDLE_MILLIS);
        threads.setReservedThreads(0);
        threads.setName(name);
        threads.setDaemon(true);
        return threads;
    }

    private static void modify(Server server) {
        server.setErrorHandler(new ProblemErrorHandler());
        server.setStopAtShutdown(false);
        server.setStopTimeout(STOP_MILLIS);
    }

    private ServerConnector connector(Server server, HttpConfiguration http) {
        http.setRequestHeaderSize(MAX_HEADER_BYTES);
        http.setSendServerVersion(false);
        ServerConnector connector = new ServerConnector(server, 0, 1, new HttpConnectionFactory(http));
        connector.setHost(ADDRESS);
        connector.setPort(port);
        connector.setIdleTimeout(IDLE_MILLIS);
        connector.setShutdownIdleTimeout(STOP_IDLE_MILLIS);
        connector.addBean(new NetworkConnectionLimit(maxConnections, connector));
        return connector;
    }

    /** The URL of a running server configured by this class. */
    public static URI url(Javalin running) {
        ServerConnector connector =
                (ServerConnector) running.jettyServer().server().getConnectors()[0];
        return URI.create("http://" + ADDRESS + ":" + connector.getLocalPort());
    }
}
