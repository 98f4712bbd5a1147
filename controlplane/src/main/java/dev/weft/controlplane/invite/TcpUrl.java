package dev.weft.controlplane.invite;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Service;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The URL of the WebSocket that a member offers to those whose UDP is blocked. Nothing here queries DNS.
 *
 * @param host a DNS name in lower case, an IPv4 address, or an IPv6 address in brackets
 * @param port 1 to 65535
 * @param path begins with a slash
 */
public record TcpUrl(String host, int port, String path) {
    /** A member announces its URL as this service. */
    public static final String SERVICE = "weft-tcp";

    public static final int MAX_LENGTH = Service.MAX_VALUE_LENGTH;

    private static final int HTTPS_PORT = 443;
    private static final String ATTRIBUTE = "url";
    private static final String SCHEME = "wss://";
    private static final Pattern PATH = Pattern.compile("/[A-Za-z0-9/._~-]*");
    private static final Pattern URL =
            Pattern.compile("(?i:wss://|https://)?(\\[[^]]*]|[^:/\\[]+)(?::([0-9]{1,5}))?(/.*)?");

    /** The parts go into HTTP requests as they are, and any member can announce a URL. */
    public TcpUrl {
        if (!NamedEndpoint.isName(host) && !isAddress(host)) {
            throw new IllegalArgumentException("its host is neither a DNS name nor an address");
        }
        if (port < 1 || port > 65535) {
            throw new IllegalArgumentException("port " + port + " is not between 1 and 65535");
        }
        if (!PATH.matcher(path).matches()) {
            throw new IllegalArgumentException("its path may hold only letters, digits and / . _ ~ -");
        }
        if (text(host, port, path).length() > MAX_LENGTH) {
            throw new IllegalArgumentException("it is longer than " + MAX_LENGTH + " characters");
        }
    }

    private static boolean isAddress(String host) {
        try {
            return Endpoint.parse(host + ":1").port() == 1;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /**
     * Reads {@code wss://HOST[:PORT][/PATH]}; the scheme may also be {@code https} or left out.
     *
     * @throws IllegalArgumentException with the cause, if the text is not such a URL
     */
    public static TcpUrl parse(String text) {
        Matcher parts = URL.matcher(text.strip());
        if (!parts.matches()) {
            throw new IllegalArgumentException("write wss://HOST[:PORT][/PATH], with an IPv6 address in brackets");
        }
        return new TcpUrl(
                parts.group(1).toLowerCase(Locale.ROOT),
                parts.group(2) == null ? HTTPS_PORT : Integer.parseInt(parts.group(2)),
                parts.group(3) == null ? "/" : parts.group(3));
    }

    /** Reads exactly what {@link #toString} wrote; empty for anything else. */
    public static Optional<TcpUrl> read(String text) {
        try {
            return Optional.of(parse(text)).filter(url -> url.toString().equals(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** The URL that a member with these services offers; empty if it announces no valid one. */
    public static Optional<TcpUrl> in(List<Service> services) {
        return services.stream()
                .filter(service -> service.name().equals(SERVICE))
                .findFirst()
                .flatMap(service -> read(service.attributes().getOrDefault(ATTRIBUTE, "")));
    }

    /** The announcement of this URL. */
    public Service service() {
        return new Service(SERVICE, port, Map.of(ATTRIBUTE, toString()));
    }

    /** The value of the header {@code Host}. */
    public String authority() {
        return authority(host, port);
    }

    private static String authority(String host, int port) {
        return port == HTTPS_PORT ? host : host + ":" + port;
    }

    private static String text(String host, int port, String path) {
        return SCHEME + authority(host, port) + path;
    }

    /** {@code wss://mesh.example.org/}. */
    @Override
    public String toString() {
        return text(host, port, path);
    }
}
