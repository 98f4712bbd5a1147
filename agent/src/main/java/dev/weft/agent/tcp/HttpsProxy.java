package dev.weft.agent.tcp;

import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.invite.TcpUrl;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP proxy that the environment names.
 *
 * @param credentials for Basic authentication, in base64; empty if there are none
 */
record HttpsProxy(String host, int port, String credentials) {
    private static final int HTTP_PORT = 80;
    private static final Pattern URL =
            Pattern.compile("(?i:http://)?(?:([^/]*)@)?(\\[[0-9a-fA-F:.]+]|[\\w.-]+)(?::([0-9]{1,5}))?/?");

    /** The proxy for a URL; empty if there is none, or {@code NO_PROXY} exempts the host. */
    static Optional<HttpsProxy> of(Map<String, String> environment, TcpUrl url) throws IOException {
        String text = variable(environment, "HTTPS_PROXY");
        if (text.isEmpty() || isExempt(variable(environment, "NO_PROXY"), url.host())) {
            return Optional.empty();
        }
        Matcher parts = URL.matcher(text);
        try {
            if (parts.matches()) {
                int port = parts.group(3) == null ? HTTP_PORT : Integer.parseInt(parts.group(3));
                if (port >= 1 && port <= 65535) {
                    return Optional.of(new HttpsProxy(parts.group(2), port, credentials(parts.group(1))));
                }
            }
        } catch (IllegalArgumentException e) {
            // Its message would quote the password.
        }
        throw new IOException("HTTPS_PROXY is not of the form http://[USER:PASSWORD@]HOST[:PORT]");
    }

    private static String credentials(@Nullable String user) {
        if (user == null) {
            return "";
        }
        String plain = URLDecoder.decode(user.replace("+", "%2B"), StandardCharsets.UTF_8);
        return Base64.getEncoder()
                .encodeToString((user.contains(":") ? plain : plain + ":").getBytes(StandardCharsets.UTF_8));
    }

    private static String variable(Map<String, String> environment, String name) {
        return Stream.of(name, name.toLowerCase(Locale.ROOT))
                .map(spelling -> environment.getOrDefault(spelling, "").strip())
                .filter(value -> !value.isEmpty())
                .findFirst()
                .orElse("");
    }

    private static boolean isExempt(String list, String host) {
        return Stream.of(list.toLowerCase(Locale.ROOT).split("[,\\s]+", -1))
                .map(entry -> entry.replaceFirst("^\\*?\\.", ""))
                .filter(entry -> !entry.isEmpty())
                .anyMatch(entry -> entry.equals("*")
                        || host.equals(entry)
                        || host.equals("[" + entry + "]")
                        || host.endsWith("." + entry)
                        || isInRange(host, entry));
    }

    /** A name is never resolved for this, because often only the proxy can resolve it. */
    private static boolean isInRange(String host, String range) {
        try {
            return IpPrefix.parse(withoutBrackets(range)).contains(IpPrefix.parse(withoutBrackets(host)));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static String withoutBrackets(String text) {
        return text.replace("[", "").replace("]", "");
    }

    /** Asks the proxy for a tunnel to the URL's host, which the proxy resolves. */
    void connect(TcpUrl url, InputStream in, OutputStream out) throws IOException {
        String target = url.host() + ":" + url.port();
        List<String> request = new ArrayList<>(List.of("CONNECT " + target + " HTTP/1.1", "Host: " + target));
        if (!credentials.isEmpty()) {
            request.add("Proxy-Authorization: Basic " + credentials);
        }
        new HttpHead(request).write(out);
        int status = HttpHead.read(in).status();
        if (status == 407) {
            throw new ProtocolException("it wants a valid user and password in HTTPS_PROXY (HTTP status 407)");
        }
        if (status / 100 != 2) {
            throw new ProtocolException("it refuses the connection with HTTP status " + status);
        }
    }

    /** Never shows the credentials. */
    @Override
    public String toString() {
        return host + ":" + port;
    }
}
