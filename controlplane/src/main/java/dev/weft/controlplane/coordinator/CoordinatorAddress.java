package dev.weft.controlplane.coordinator;

import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A coordinator's address and the key that authenticates it.
 *
 * @param host a name or address; IPv6 without brackets
 * @param port the port for HTTPS (TCP) and heartbeats (UDP)
 * @param key {@code sha256//} followed by the base64 SHA-256 hash of its public TLS key, the format of {@code curl
 *     --pinnedpubkey}
 */
public record CoordinatorAddress(String host, int port, String key) {
    public static final int DEFAULT_PORT = 51825;

    private static final Pattern PLACE =
            Pattern.compile("(?:\\[([0-9a-fA-F:.]+)]|([^:\\[\\]/\\s]+))(?::([0-9]{1,5}))?");
    private static final Pattern KEY = Pattern.compile("sha256//([A-Za-z0-9+/]{43}=)");
    private static final int KEY_BYTES = 32;

    public CoordinatorAddress {
        if (host.isEmpty() || port < 1 || port > 65535) {
            throw new IllegalArgumentException("'" + host + ":" + port + "' is not a host and port");
        }
        checkKey(key);
    }

    /**
     * Parses the values from the settings.
     *
     * @param place {@code host}, {@code host:port} or {@code [address]:port}
     * @throws IllegalArgumentException with a message for the user
     */
    public static CoordinatorAddress parse(String place, String key) {
        Matcher matcher = PLACE.matcher(place);
        if (!matcher.matches()) {
            throw new IllegalArgumentException(
                    "'" + place + "' is not the address of a coordinator: write host:" + DEFAULT_PORT);
        }
        String host = matcher.group(1) != null ? matcher.group(1) : matcher.group(2);
        int port = matcher.group(3) == null ? DEFAULT_PORT : Integer.parseInt(matcher.group(3));
        return new CoordinatorAddress(host, port, key);
    }

    private static void checkKey(String key) {
        Matcher matcher = KEY.matcher(key);
        if (!matcher.matches() || Base64.getDecoder().decode(matcher.group(1)).length != KEY_BYTES) {
            throw new IllegalArgumentException(
                    "'" + key
                            + "' is not the key of a coordinator: copy the sha256//… that 'weft coordinator' prints when it starts");
        }
    }

    /** Whether the host is a loopback address. Never queries DNS. */
    public boolean isLoopback() {
        return host.equals("localhost") || host.matches("127(\\.[0-9]+){3}") || host.equals("::1");
    }

    /** {@code host:port}, an IPv6 address in brackets. */
    public String place() {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }

    @Override
    public String toString() {
        return place();
    }
}
