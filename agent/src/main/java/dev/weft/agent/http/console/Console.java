package dev.weft.agent.http.console;

import dev.weft.agent.decision.Origins;
import dev.weft.agent.http.connection.AccessCheck;
import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.json.EmptyBodyJson;
import dev.weft.agent.http.json.PageJson;
import dev.weft.agent.routing.QrCode;
import dev.weft.agent.routing.RoutingMachine;
import dev.weft.agent.rules.RulesControl;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Entropy;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.program.http.Problem;
import dev.weft.program.http.RequestBody;
import dev.weft.program.http.TokenAccess;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The routes that open, list and end the sessions in which a browser acts for this machine. */
public final class Console {
    private static final Duration DEFAULT_SESSION = Duration.ofHours(1);
    private static final Duration MAX_SESSION = Duration.ofHours(12);
    private static final Duration DEFAULT_LONG_SESSION = Duration.ofDays(7);
    private static final Duration MAX_LONG_SESSION = Duration.ofDays(30);
    private static final int MAX_BODY_BYTES = 8 * 1024;
    private static final Logger LOG = LoggerFactory.getLogger(Console.class);

    private final Doorkeeper keeper;
    private final Sessions sessions;
    private final ControlPlane controlPlane;
    private final RoutingMachine machine;
    private final Supplier<RulesControl> rules;
    private final Admission admission;

    public Console(Doorkeeper keeper, ControlPlane controlPlane, RoutingMachine machine, Supplier<RulesControl> rules) {
        this.keeper = keeper;
        this.sessions = keeper.sessions;
        this.controlPlane = controlPlane;
        this.machine = machine;
        this.rules = rules;
        this.admission = new Admission(keeper, machine, rules);
    }

    /** Also registers the check of all requests, so it comes before the other routes. */
    public void register(RoutesConfig routes) {
        routes.before(context -> AccessCheck.check(context, admission, controlPlane::snapshot));
        routes.post("/v1/console/links", this::link);
        routes.post(Admission.SESSION, this::session);
        Answers.readJson(routes, "/v1/console/sessions", this::list);
        routes.delete("/v1/console/sessions/{id}", this::endOne);
        routes.delete("/v1/console", context -> ended(context, sessions.endAll()));
        routes.post("/v1/console/keys", Console::makeKeys);
        routes.post("/v1/console/qr", Console::draw);
    }

    /** The device in whose session a request came; null for this machine's own users. */
    public Origins.@Nullable Device originOf(Context context) {
        return context.attribute(Admission.DEVICE) instanceof Device device
                ? new Origins.Device(device.id(), device.name())
                : null;
    }

    private static @Nullable String deviceOf(Pass pass) {
        Device device = pass.terms().device();
        return device == null ? null : device.name();
    }

    private void link(Context context) throws IOException {
        ConsoleJson.LinkRequest request = RequestBody.read(context, ConsoleJson.LinkRequest.class, MAX_BODY_BYTES);
        String device = request.device();
        boolean isAdmin = !Boolean.TRUE.equals(request.readOnly());
        boolean isShort = device == null && isAdmin;
        Duration length = Duration.ofSeconds(Objects.requireNonNullElse(
                request.sessionSeconds(), (isShort ? DEFAULT_SESSION : DEFAULT_LONG_SESSION).toSeconds()));
        if (length.toSeconds() < 1 || length.compareTo(isShort ? MAX_SESSION : MAX_LONG_SESSION) > 0) {
            throw Problem.ofField(
                    "sessionSeconds",
                    "a session lasts from 1 s to " + MAX_SESSION.toHours()
                            + " h, and on another device or for reading up to " + MAX_LONG_SESSION.toDays() + " days");
        }
        Answers.json(
                context,
                device == null
                        ? localLink(isAdmin, length)
                        : new DeviceLinks(keeper, machine, rules.get()).make(device, request, length));
    }

    private ConsoleJson.NewLink localLink(boolean isAdmin, Duration length) {
        if (isAdmin && Doorkeeper.roleIn(keeper.review()) == Role.MEMBER) {
            throw new Problem(
                    409,
                    "this machine is neither an owner nor an admin, so its page can change nothing; 'weft role' lists those that are");
        }
        String page = PageJson.at(keeper.ports.local()).url();
        return new ConsoleJson.NewLink(
                page + "#"
                        + sessions.link(new Pass.Terms(length, isAdmin, null)).secret(),
                Sessions.LINK_LIFETIME.toSeconds(),
                length.toSeconds(),
                null);
    }

    /** Answers a link with its new session, and a session with itself. */
    private void session(Context context) throws IOException {
        RequestBody.read(context, EmptyBodyJson.class, MAX_BODY_BYTES);
        String given = TokenAccess.tokenOf(context);
        Sessions.Issued session = sessions.open(given)
                .or(() -> sessions.find(given).map(pass -> new Sessions.Issued(given, pass)))
                .orElseThrow(() -> new Problem(401, Admission.ENDED));
        Pass pass = session.pass();
        long secondsLeft = sessions.timeLeft(pass).toSeconds();
        if (!session.secret().equals(given)) {
            LOG.atInfo()
                    .addKeyValue("id", pass.id())
                    .addKeyValue("device", Objects.requireNonNullElse(deviceOf(pass), "-"))
                    .addKeyValue("seconds", secondsLeft)
                    .log("console.opened");
        }
        String role = pass.terms().isAdmin()
                ? Doorkeeper.roleIn(controlPlane.snapshot()).word()
                : "reader";
        Answers.json(context, new ConsoleJson.Session(session.secret(), secondsLeft, role, pass.id(), deviceOf(pass)));
    }

    /** Other readers have no business knowing which phone is worth stealing. */
    private ConsoleJson.Listing list(Context context) {
        MemberNames names = new MemberNames(keeper.review().view());
        if (!AccessCheck.isOnSocket(context)) {
            Pass own = admission.find(context).orElse(null);
            if (own == null || !own.terms().isAdmin() || (deviceOf(own) != null) != AccessCheck.isFromDevice(context)) {
                throw new Problem(403, "only an admin's session lists the sessions, and the agent's Unix socket");
            }
        }
        return new ConsoleJson.Listing(
                sessions.all().stream().map(pass -> item(pass, names)).toList());
    }

    private static ConsoleJson.Item item(Pass pass, MemberNames names) {
        Device device = pass.terms().device();
        return new ConsoleJson.Item(
                pass.id(),
                deviceOf(pass),
                pass.terms().isAdmin(),
                !pass.isLink(),
                Instant.ofEpochSecond(pass.endEpochSeconds()).toString(),
                device == null
                        ? List.of()
                        : device.trusted().stream().map(names::label).toList());
    }

    private void endOne(Context context) throws IOException {
        String id = context.pathParam("id");
        List<Pass> ended = sessions.end(pass -> pass.id().equals(id));
        if (ended.isEmpty()) {
            throw new Problem(404, "no session has the id '" + id + "'; 'sudo weft page --sessions' lists them");
        }
        ended(context, ended);
    }

    private void ended(Context context, List<Pass> ended) throws IOException {
        Doorkeeper.log(ended, "on request");
        // A device gets its answer first; the port closes within a second.
        if (!AccessCheck.isFromDevice(context)) {
            boolean unusedSettled = keeper.maintain();
        }
        if (sessions.isFileStale()) {
            throw new Problem(
                    500,
                    "it has ended, but would be back after a restart of the agent, because the state folder cannot be"
                            + " written; the agent keeps trying");
        }
        Answers.json(context, new ConsoleJson.Ended((int)
                ended.stream().filter(pass -> !pass.isLink()).count()));
    }

    /** A page that came over plain HTTP from another machine may not use the browser's cryptography. */
    private static void makeKeys(Context context) throws IOException {
        RequestBody.read(context, EmptyBodyJson.class, MAX_BODY_BYTES);
        PrivateKey32 key = PrivateKey32.random(Entropy.secure());
        Answers.json(
                context,
                new ConsoleJson.Keys(
                        Base64.getEncoder().encodeToString(key.toBytes()),
                        new BouncyCastleCrypto().agreementPublicKey(key).toString()));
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
