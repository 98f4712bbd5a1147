package dev.weft.program.http;

import io.javalin.http.Context;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Rejects unauthorized requests to a loopback interface. A third-party page in the same browser has no token and cannot
 * read responses (there are no CORS headers). It cannot use its own host name, because the host must be a loopback
 * address. Nor can it forge requests, because changes need a header that no form can set, and the origin must be ours.
 */
public final class TokenAccess {
    private static final String SCHEME = "Bearer ";
    private static final Set<String> READING = Set.of("GET", "HEAD");
    private static final Pattern LOOPBACK =
            Pattern.compile("(localhost|127(\\.[0-9]{1,3}){3}|\\[::1\\])(:[0-9]{1,5})?");

    private final Predicate<String> isToken;
    private final String header;
    private final String ownerName;
    private final String tokenHint;

    /**
     * Guards everything below {@code /v1/}.
     *
     * @param header the header required on every request that changes state
     * @param ownerName names the interface's owner in messages, such as {@code this chat}
     * @param tokenHint a clause that tells users where to find the token
     */
    public TokenAccess(String token, String header, String ownerName, String tokenHint) {
        this(given -> isSame(token, given), header, ownerName, tokenHint);
    }

    /** The same for tokens that come and go. */
    public TokenAccess(Predicate<String> isToken, String header, String ownerName, String tokenHint) {
        this.isToken = isToken;
        this.header = header;
        this.ownerName = ownerName;
        this.tokenHint = tokenHint;
    }

    public void check(Context context) {
        String host = context.header("Host");
        // Browsers always send Host, because HTTP/1.1 requires it.
        if (host != null && !LOOPBACK.matcher(host).matches()) {
            throw new Problem(403, "ask for 127.0.0.1 or localhost, not for '" + host + "'");
        }
        if (context.path().startsWith("/v1/")) {
            checkToken(context);
        }
    }

    /** Checks all but the host and the path, for an interface that has its own rules for those. */
    public void checkToken(Context context) {
        String origin = context.header("Origin");
        if (origin != null && !origin.equals("http://" + context.header("Host"))) {
            throw new Problem(403, "a page of another origin may not use " + ownerName);
        }
        if (!isToken.test(tokenOf(context))) {
            context.header("WWW-Authenticate", "Bearer");
            throw new Problem(401, "send the token of " + ownerName + "; " + tokenHint);
        }
        if (!READING.contains(context.method().name()) && context.header(header) == null) {
            throw new Problem(403, "a request that changes something needs the header " + header + ": 1");
        }
    }

    /** The token that a request carries; empty if it has none. */
    public static String tokenOf(Context context) {
        String authorization = context.header("Authorization");
        return authorization != null && authorization.regionMatches(true, 0, SCHEME, 0, SCHEME.length())
                ? authorization.substring(SCHEME.length()).strip()
                : "";
    }

    /** Compares in constant time. */
    public static boolean isSame(String token, String given) {
        return MessageDigest.isEqual(token.getBytes(StandardCharsets.UTF_8), given.getBytes(StandardCharsets.UTF_8));
    }
}
