package dev.weft.agent.config;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.invite.NamedEndpoint;
import java.net.InetAddress;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a machine behind a NAT or a port forward is reached from outside.
 *
 * @param host a DNS name, or an address without brackets
 * @param port the outside port of WireGuard, and the agent's is the next one; 0 if both are the same as inside
 */
public record PublicEndpoint(String host, int port) {
    private static final int MAX_PORT = 65534;
    private static final Pattern WITH_PORT = Pattern.compile("(\\[.*]|[^:]*):([^:]*)");

    /**
     * Parses {@code HOST} or {@code HOST:PORT}.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    public static PublicEndpoint parse(String text) {
        String host = text.strip();
        if (host.contains("/")) {
            throw new IllegalArgumentException("'" + text + "' is not HOST or HOST:PORT: leave out the part with '/'");
        }
        int port = 0;
        Matcher parts = WITH_PORT.matcher(host);
        if (parts.matches()) {
            host = parts.group(1);
            port = parts.group(2).matches("[0-9]{1,5}") ? Integer.parseInt(parts.group(2)) : 0;
            if (port < 1 || port > MAX_PORT) {
                throw new IllegalArgumentException("'" + text + "' needs a port from 1 to " + MAX_PORT
                        + ": WireGuard is reached there, and the agent at the next one");
            }
        }
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
        }
        host = host.toLowerCase(Locale.ROOT);
        if (NamedEndpoint.isName(host) && !host.equals("localhost")) {
            return new PublicEndpoint(host, port);
        }
        InetAddress address;
        try {
            address = Endpoint.parseAddress(host.equals("localhost") ? "127.0.0.1" : host);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "'" + host + "' is neither an IP address nor a host name of at most "
                            + NamedEndpoint.MAX_HOST_LENGTH + " letters, digits, '-' and '.'",
                    e);
        }
        if (address.isAnyLocalAddress() || address.isLoopbackAddress() || address.isMulticastAddress()) {
            throw new IllegalArgumentException("no other machine can reach this one at " + host);
        }
        return new PublicEndpoint(host, port);
    }

    /** The host's address; empty if it is a name. */
    public Optional<InetAddress> address() {
        return NamedEndpoint.isName(host) ? Optional.empty() : Optional.of(Endpoint.parseAddress(host));
    }

    /** The outside port of WireGuard, given the one that it listens on. */
    public int wireguardPort(int listenPort) {
        return port == 0 ? listenPort : port;
    }

    /** The outside port of the agent, given the one that it listens on. */
    public int controlPort(int controlPort) {
        return port == 0 ? controlPort : port + 1;
    }

    /** The form that {@link #parse} reads. */
    @Override
    public String toString() {
        return port == 0 ? host : (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
