package dev.weft.agent.http.connection;

import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.rules.KnownNames;
import dev.weft.controlplane.rules.NameException;
import dev.weft.program.http.Problem;
import io.javalin.http.Context;
import java.net.InetAddress;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Rejects requests that their access point does not allow, before any route sees them. */
public final class AccessCheck {
    /** The event stream; each listener holds one of a few slots for as long as it is connected. */
    public static final String EVENTS = "/v1/events";

    /** What is the same on every machine, and what a browser loads before it can send a secret. */
    private static final Pattern FILES = Pattern.compile("(GET|HEAD) (/|/assets/[^/]+|/manual(/.*)?)");

    /**
     * All else that the local port answers without a session: health, who is up, and what Prometheus and proxies ask. A
     * route that could tell more asks {@link #isWithoutRight}.
     */
    private static final Pattern OPEN = Pattern.compile(
            "(GET|HEAD) /(healthz|readyz|metrics|openapi\\.json|v1/(members|events|sd/prometheus|auth(/.*)?))");

    /** All that the chat needs. It parses what other machines send, so it must not be able to decide anything. */
    private static final Pattern OF_CHAT =
            Pattern.compile("GET /v1/(status|events|access|members(/[^/]+/explain)?)|PUT /v1/services/chat");

    private static final String WITHOUT_RIGHT = AccessCheck.class.getName();

    private static final Set<String> READING = Set.of("GET", "HEAD");
    private static final Set<String> MESH_PATHS = Set.of("/metrics", "/healthz", "/readyz");
    /** A web page can point its own domain at this machine (DNS rebinding), but not an IP address or localhost. */
    private static final Pattern REBINDING_SAFE_HOST =
            Pattern.compile("(localhost|[0-9]{1,3}(\\.[0-9]{1,3}){3}|\\[[0-9a-fA-F:.]+\\])(:[0-9]{1,5})?");

    private static final Set<String> OWN_SITE = Set.of("same-origin", "none");

    /** Judges the requests that need a session. */
    public interface Sessions {
        /** Whether a request at the local port belongs to a session. */
        boolean hasLocal(Context context);

        /** Throws unless a request at the local port belongs to a session that may make it. */
        void checkLocal(Context context);

        /** Throws unless a request that has arrived through the mesh may be answered. */
        void checkDevice(Context context, InetAddress source);
    }

    private AccessCheck() {}

    /** Whether a request has arrived at the console's port on the mesh. */
    public static boolean isFromDevice(Context context) {
        return AccessPoint.of(context.req()) == AccessPoint.DEVICE;
    }

    /** Whether a request has arrived at the Unix socket, which no browser reaches. */
    public static boolean isOnSocket(Context context) {
        return AccessPoint.of(context.req()) == AccessPoint.SOCKET;
    }

    /** Whether any program of this machine could have asked, so that the answer may tell only who is up. */
    public static boolean isWithoutRight(Context context) {
        return Boolean.TRUE.equals(context.attribute(WITHOUT_RIGHT));
    }

    /** Whether the request, in the form {@code GET /v1/status}, is one of these. */
    public static boolean matches(Pattern routes, Context context) {
        return routes.matcher(context.method().name() + " " + context.path()).matches();
    }

    /** Throws unless the request may go on to its route. */
    public static void check(Context context, Sessions sessions, Supplier<Snapshot> snapshot) {
        AccessPoint accessPoint = AccessPoint.of(context.req());
        if (accessPoint == AccessPoint.SOCKET) {
            return;
        } else if (accessPoint == AccessPoint.CHAT) {
            if (!matches(OF_CHAT, context)) {
                throw new Problem(
                        403,
                        "the chat's socket only shows the members and announces the chat: use the agent's Unix socket");
            }
            return;
        }
        String host = context.header("Host");
        // Browsers always send Host, because HTTP/1.1 requires it.
        boolean isMesh = accessPoint == AccessPoint.MESH;
        if (host != null
                && !REBINDING_SAFE_HOST.matcher(host).matches()
                && !(isMesh && isOwnName(host, snapshot.get()))) {
            throw new Problem(
                    403,
                    "ask for this machine by an address or " + (isMesh ? "by its name in the network" : "as localhost")
                            + ", not as '" + host + "'");
        }
        if (isFromAnotherSite(context, host)) {
            throw new Problem(403, "a page of another site may not use this interface");
        }
        if (isMesh) {
            checkMember(context);
        } else if (!matches(FILES, context)) {
            checkSession(context, sessions);
        }
    }

    /** Not any name in {@code .weft}: a stranger's DNS server answers for those that the hosts file lacks. */
    private static boolean isOwnName(String host, Snapshot snapshot) {
        try {
            return KnownNames.in(snapshot.view())
                    .currentMember(host.replaceFirst(":[0-9]{1,5}$", ""))
                    .id()
                    .equals(snapshot.self());
        } catch (NameException e) {
            return false;
        }
    }

    private static void checkSession(Context context, Sessions sessions) {
        if (isFromDevice(context)) {
            sessions.checkDevice(context, (InetAddress) context.req().getAttribute(Connectors.SOURCE));
        } else if (matches(OPEN, context)) {
            // A wrong token is no error here, since a proxy passes on its caller's. A stream would outlast its session.
            context.attribute(WITHOUT_RIGHT, context.path().equals(EVENTS) || !sessions.hasLocal(context));
        } else {
            sessions.checkLocal(context);
        }
    }

    private static void checkMember(Context context) {
        if (!MESH_PATHS.contains(context.path())) {
            throw new Problem(
                    403,
                    "other members may read "
                            + String.join(", ", MESH_PATHS.stream().sorted().toList()) + " here, and nothing else");
        } else if (!READING.contains(context.method().name())) {
            throw new Problem(
                    403, "this port is for reading; " + context.method() + " works on the agent's Unix socket");
        }
    }

    /**
     * A cross-site page could not read anything, but it could occupy a listener slot. Browsers report where a request
     * comes from. A link that the user follows is allowed, except to the event stream, which a hidden frame could also
     * open.
     */
    private static boolean isFromAnotherSite(Context context, @Nullable String host) {
        String origin = context.header("Origin");
        if (origin != null && !origin.equals("http://" + host)) {
            return true;
        }
        boolean followed = "document".equals(context.header("Sec-Fetch-Dest"))
                && !context.path().equals(EVENTS);
        String site = context.header("Sec-Fetch-Site");
        return site != null && !OWN_SITE.contains(site) && !followed;
    }
}
