package dev.weft.agent.config;

import dev.weft.controlplane.Endpoint;
import java.net.InetAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a machine behind a NAT or a port forward is reached from outside.
 *
 * @param host an address, without brackets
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
        InetAddress address = Endpoint.parseAddress(host);
        if (address.isAnyLocalAddress() || address.isLoopbackAddress() || address.isMulticastAddress()) {
            throw new IllegalArgumentException("no other machine can reach this one at " + host);
        }
        return new PublicEndpoint(host, port);
    }

    /** Where WireGuard is reached, given the port that it listens on. */
    public Endpoint wireguard(int listenPort) {
        return new Endpoint(Endpoint.parseAddress(host), port == 0 ? listenPort : port);
    }

    /** Where the agent is reached, given the port that it listens on. */
    public Endpoint control(int controlPort) {
        return new Endpoint(Endpoint.parseAddress(host), port == 0 ? controlPort : port + 1);
    }

    /** The form that {@link #parse} reads. */
    @Override
    public String toString() {
        return port == 0 ? host : (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
