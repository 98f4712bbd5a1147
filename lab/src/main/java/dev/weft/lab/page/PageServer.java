package dev.weft.lab.page;

import dev.weft.agent.http.AgentPage;
import dev.weft.agent.http.client.RefusedException;
import dev.weft.agent.http.connection.SocketException;
import dev.weft.lab.Lab;
import dev.weft.lab.network.LabState;
import dev.weft.lab.process.LabException;
import dev.weft.program.http.LoopbackJetty;
import dev.weft.program.http.PageFiles;
import dev.weft.program.http.Problem;
import dev.weft.program.http.ProblemAnswers;
import dev.weft.program.http.ProblemJson;
import dev.weft.program.http.RequestBody;
import dev.weft.program.http.TokenAccess;
import dev.weft.program.json.Json;
import io.javalin.Javalin;
import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves a lab's page and its API. Does no work between requests. */
public final class PageServer implements AutoCloseable {
    static final List<String> ASSETS = List.of("controls.js", "lab.css", "lab.js", "story.js", "views.js");
    static final String HEADER = "X-Weft-Lab";

    private static final int MAX_THREADS = 12;
    private static final int MAX_CONNECTIONS = 32;
    private static final int MAX_BODY_BYTES = 16 * 1024;
    private static final Logger LOG = LoggerFactory.getLogger(PageServer.class);

    private final Lab lab;
    private final LabLog log;
    private final Javalin javalin;

    private PageServer(Lab lab, String token) {
        this.lab = lab;
        this.log = new LabLog(lab.folder());
        this.javalin = Javalin.create(config -> configure(config, token));
    }

    /**
     * Starts listening on a free port.
     *
     * @param token the secret that clients must present
     */
    public static PageServer start(Lab lab, String token) {
        PageServer server = new PageServer(lab, token);
        server.javalin.start();
        return server;
    }

    private void configure(JavalinConfig config, String token) {
        new LoopbackJetty("weft-lab-page", 0, MAX_THREADS, MAX_CONNECTIONS).configure(config);
        config.routes.before(new TokenAccess(
                token, HEADER, "this lab", "'weft lab page' prints the address that contains it")::check);
        PageFiles files = new PageFiles(PageServer.class, "", ASSETS, AgentPage.FILES);
        config.routes.get("/", files::index);
        config.routes.get("/assets/{name}", files::asset);
        config.routes.get("/v1/lab", this::serveSnapshot);
        config.routes.post("/v1/deeds", this::change);
        ProblemAnswers.register(config.routes);
        config.routes.exception(LabException.class, (e, context) -> refuse(context, e));
        config.routes.exception(SocketException.class, (e, context) -> refuse(context, e));
        config.routes.exception(RefusedException.class, (e, context) -> refuse(context, e));
        config.routes.exception(Exception.class, (e, context) -> {
            LOG.error("http.failed", e);
            ProblemAnswers.answer(context, ProblemJson.of(500, "the lab failed to answer: see page.log in its folder"));
        });
    }

    private static void refuse(Context context, RuntimeException e) {
        ProblemAnswers.answer(context, ProblemJson.of(409, String.valueOf(e.getMessage())));
    }

    private void serveSnapshot(Context context) {
        String after = context.queryParam("after");
        long number;
        try {
            number = after == null ? 0 : Long.parseUnsignedLong(after);
        } catch (NumberFormatException e) {
            throw Problem.ofField("after", "the number of a line");
        }
        LabState state = lab.state();
        answer(context, LabSnapshotJson.of(lab, state, log.after(number, state.hosts())));
    }

    private void change(Context context) throws IOException {
        RequestBody.read(context, LabAction.class, MAX_BODY_BYTES).applyTo(lab);
        LabState state = lab.state();
        answer(context, LabSnapshotJson.of(lab, state, List.of()));
    }

    private static void answer(Context context, LabSnapshotJson seen) {
        context.contentType("application/json")
                .header("Cache-Control", "no-store")
                .result(Json.bytes(seen));
    }

    public URI url() {
        return LoopbackJetty.url(javalin);
    }

    /** Blocks until the server stops. */
    public void await() {
        try {
            javalin.jettyServer().server().join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        javalin.stop();
    }
}
