package dev.weft.chat.web;

import dev.weft.chat.ChatDaemon;
import dev.weft.chat.ChatException;
import dev.weft.program.http.LoopbackJetty;
import dev.weft.program.http.ProblemAnswers;
import dev.weft.program.http.ProblemJson;
import dev.weft.program.http.TokenAccess;
import io.javalin.Javalin;
import io.javalin.config.JavalinConfig;
import io.javalin.http.Handler;
import io.javalin.http.HandlerType;
import io.javalin.router.Endpoint;
import io.javalin.router.InternalRouter;
import io.javalin.router.ParsedEndpoint;
import io.javalin.util.JavalinException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.exc.JsonNodeException;

/** The daemon's HTTP interface, on loopback only. */
public final class WebServer implements AutoCloseable {
    public static final int DEFAULT_PORT = 51823;

    static final int MAX_THREADS = 40;
    static final int MAX_CONNECTIONS = 64;

    private static final long SETTLE_MILLIS = 200;
    private static final String EVENTS = "/v1/events";
    private static final Logger LOG = LoggerFactory.getLogger(WebServer.class);

    private final ChatDaemon daemon;
    private final EventHub hub;
    private final EventRoute events;
    private final Javalin javalin;
    private final ScheduledThreadPoolExecutor worker = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().name("weft-chat-faces").daemon().factory());

    private WebServer(ChatDaemon daemon, String token, String run, String version, int port) {
        this.daemon = daemon;
        this.hub = new EventHub(run, version);
        this.events = new EventRoute(daemon, hub);
        this.javalin = Javalin.create(config -> configure(config, token, version, port));
        answerHead(javalin.unsafe.internalRouter);
    }

    /** Serves HEAD like GET without the body. For the endless event stream, it only confirms access. */
    private static void answerHead(InternalRouter router) {
        for (ParsedEndpoint parsed : List.copyOf(router.allHttpHandlers())) {
            Endpoint reading = parsed.endpoint;
            if (reading.method.equals(HandlerType.GET)) {
                Handler handler = reading.path.equals(EVENTS) ? context -> context.status(200) : reading.handler;
                router.addHttpEndpoint(new Endpoint(HandlerType.HEAD, reading.path, handler));
            }
        }
    }

    /**
     * Starts the server.
     *
     * @param token the token that clients must present
     * @param run distinguishes this run's events from those of other runs
     * @param port 0 for any free port
     */
    public static WebServer start(ChatDaemon daemon, String token, String run, String version, int port) {
        WebServer server = new WebServer(daemon, token, run, version, port);
        try {
            server.javalin.start();
        } catch (RuntimeException e) {
            server.worker.shutdownNow();
            throw new ChatException(
                    "cannot listen on " + LoopbackJetty.ADDRESS + ":" + port + ": " + e.getMessage()
                            + ". Choose another port with --http-port (0 for any).",
                    e);
        }
        daemon.listen(server.hub);
        server.worker.scheduleWithFixedDelay(server::settle, SETTLE_MILLIS, SETTLE_MILLIS, TimeUnit.MILLISECONDS);
        return server;
    }

    private static TokenAccess access(String token) {
        return new TokenAccess(
                token,
                "X-Weft-Chat",
                "this chat",
                "'weft-chat page' prints the address that contains it, and daemon.json has it");
    }

    private void configure(JavalinConfig config, String token, String version, int port) {
        new LoopbackJetty("weft-chat-http", port, MAX_THREADS, MAX_CONNECTIONS).configure(config);
        config.http.maxRequestSize = Routes.MAX_BODY_BYTES;
        config.routes.before(context -> context.header("Vary", "Accept-Encoding"));
        config.routes.before(access(token)::check);
        new Routes(daemon, version, events).register(config.routes);
        new PreferencesRoutes(daemon).register(config.routes);
        new RoomRoutes(daemon).register(config.routes);
        new PersonRoutes(daemon).register(config.routes);
        new FileRoutes(daemon, token).register(config.routes);
        Page.register(config.routes);
        ProblemAnswers.register(config.routes);
        config.routes.exception(
                JsonNodeException.class,
                (_, context) ->
                        ProblemAnswers.answer(context, ProblemJson.of(400, "a field of the body has the wrong type")));
        config.routes.exception(Exception.class, (failure, context) -> {
            LOG.error("http.failed", failure);
            ProblemAnswers.answer(context, ProblemJson.of(500, "the chat failed to answer: see its log"));
        });
    }

    /** Also passes notifications to {@code taker}, as JSON. It runs on the owner thread, so it must not block. */
    public void onNotification(Consumer<String> taker) {
        hub.onNotification(taker);
    }

    private void settle() {
        if (hub.isDirty()) {
            daemon.ask(chat -> {
                hub.settle(chat);
                return true;
            });
        }
    }

    public URI url() {
        return LoopbackJetty.url(javalin);
    }

    @Override
    public void close() {
        worker.shutdownNow();
        events.end();
        try {
            javalin.stop();
        } catch (JavalinException e) {
            // A response was still in progress. It is aborted, and nothing depends on it.
            LOG.atWarn().setMessage("http.broken-off").addKeyValue("reason", e).log();
        }
    }
}
