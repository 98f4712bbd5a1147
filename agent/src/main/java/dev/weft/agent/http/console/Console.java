package dev.weft.agent.http.console;

import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.json.EmptyBodyJson;
import dev.weft.agent.os.Clock;
import dev.weft.agent.routing.QrCode;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.Entropy;
import dev.weft.program.http.Problem;
import dev.weft.program.http.RequestBody;
import dev.weft.program.http.TokenAccess;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens and ends the sessions in which a browser acts for this machine, and admits their requests. */
public final class Console {
    private static final Duration DEFAULT_SESSION = Duration.ofHours(1);
    private static final Duration MAX_SESSION = Duration.ofHours(12);
    private static final int MAX_BODY_BYTES = 8 * 1024;
    private static final String SESSION = "/v1/console/session";
    private static final String ENDED =
            "the link was used or has expired, or the session has ended; 'sudo weft page --admin' prints a new link";
    private static final Logger LOG = LoggerFactory.getLogger(Console.class);

    /**
     * All that a session may change, or preview. What concerns the machine itself, the recovery phrase or further links
     * stays with the Unix socket.
     */
    private static final Pattern ALLOWED =
            Pattern.compile("POST /v1/(previews|invites|revocations|roles|rules/(check|merge)|console/(session|qr))"
                    + "|POST /v1/(previews/)?(routes/(approve|remove)|guests(/[^/]+(/renew)?)?|names|removals|rules(/keep)?)"
                    + "|(POST|DELETE) /v1/(previews/)?(domain|dns)"
                    + "|PUT /v1/members/[^/]+/tags"
                    + "|DELETE /v1/(console|invites/[^/]+|(previews/)?(guests|names)/[^/]+)");

    private final Supplier<Snapshot> snapshot;
    private final Supplier<String> pageUrl;
    private final Sessions sessions = new Sessions(Clock.system(), Entropy.secure());

    /** @param pageUrl throws a {@link Problem} if no browser can reach the page */
    public Console(Supplier<Snapshot> snapshot, Supplier<String> pageUrl) {
        this.snapshot = snapshot;
        this.pageUrl = pageUrl;
    }

    public void register(RoutesConfig routes) {
        routes.post("/v1/console/links", this::link);
        routes.post(SESSION, this::session);
        routes.post("/v1/console/qr", Console::draw);
        routes.delete("/v1/console", context -> Answers.json(context, new ConsoleJson.Ended(endAll())));
    }

    /**
     * Checks a change that has arrived at the local TCP port.
     *
     * @return false if it has no token, or is nothing that a session may do
     * @throws Problem if the token is not valid
     */
    public boolean admits(Context context) {
        if (TokenAccess.tokenOf(context).isEmpty()
                || !ALLOWED.matcher(context.method().name() + " " + context.path())
                        .matches()) {
            return false;
        }
        if (role() == Role.MEMBER) {
            endAll();
        }
        boolean opens = context.path().equals(SESSION);
        new TokenAccess(
                        token -> sessions.timeLeft(token).isPresent() || (opens && sessions.isLink(token)),
                        "X-Weft-Console",
                        "an admin's session",
                        ENDED)
                .check(context);
        context.header("Cache-Control", "no-store");
        return true;
    }

    private Role role() {
        Snapshot now = snapshot.get();
        return now.view()
                .member(now.self())
                .filter(self -> now.standing() == Snapshot.Standing.MEMBER)
                .map(now.view().owners()::roleOf)
                .orElse(Role.MEMBER);
    }

    private void link(Context context) throws IOException {
        long seconds = Objects.requireNonNullElse(
                RequestBody.read(context, ConsoleJson.LinkRequest.class, MAX_BODY_BYTES)
                        .sessionSeconds(),
                DEFAULT_SESSION.toSeconds());
        if (seconds < 1 || seconds > MAX_SESSION.toSeconds()) {
            throw Problem.ofField("sessionSeconds", "a session lasts from 1 s to " + MAX_SESSION.toHours() + " h");
        } else if (role() == Role.MEMBER) {
            throw new Problem(
                    409,
                    "this machine is neither an owner nor an admin, so its page can change nothing; 'weft role' lists those that are");
        }
        String url = pageUrl.get() + "#" + sessions.link(Duration.ofSeconds(seconds));
        Answers.json(context, new ConsoleJson.NewLink(url, Sessions.LINK_LIFETIME.toSeconds(), seconds));
    }

    /** Answers a link with its new session, and a session with itself. */
    private void session(Context context) throws IOException {
        RequestBody.read(context, EmptyBodyJson.class, MAX_BODY_BYTES);
        String given = TokenAccess.tokenOf(context);
        String token = sessions.open(given).orElse(given);
        Duration left = sessions.timeLeft(token).orElseThrow(() -> new Problem(401, ENDED));
        if (!token.equals(given)) {
            LOG.atInfo().addKeyValue("seconds", left.toSeconds()).log("console.opened");
        }
        Answers.json(context, new ConsoleJson.Session(token, left.toSeconds(), role().word()));
    }

    private int endAll() {
        int open = sessions.endAll();
        if (open > 0) {
            LOG.atInfo().addKeyValue("sessions", open).log("console.ended");
        }
        return open;
    }

    private static void draw(Context context) throws IOException {
        String text = RequestBody.read(context, ConsoleJson.CodeRequest.class, MAX_BODY_BYTES)
                .text();
        if (text == null || text.isEmpty()) {
            throw Problem.ofField("text", "the text is missing");
        }
        Answers.json(
                context,
                new ConsoleJson.Picture(QrCode.rows(text)
                        .orElseThrow(() -> Problem.ofField("text", "the configuration is too long for a QR code"))));
    }
}
