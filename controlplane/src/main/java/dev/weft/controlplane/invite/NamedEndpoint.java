package dev.weft.controlplane.invite;

import dev.weft.controlplane.Service;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;

/**
 * A DNS name and a UDP port at which a node may be reached. Nothing here queries DNS.
 *
 * @param host in lower case; at most {@link #MAX_HOST_LENGTH} characters
 * @param port 1 to 65535
 */
public record NamedEndpoint(String host, int port) {
    /** A node announces its name as this service, with WireGuard's port, so that older agents can read the entry. */
    public static final String SERVICE = "weft-endpoint";

    public static final int MAX_HOST_LENGTH = Service.MAX_VALUE_LENGTH;

    private static final String HOST = "host";
    private static final String CONTROL_PORT = "controlPort";
    private static final String LABEL = "[a-z0-9_]([a-z0-9_-]{0,61}[a-z0-9])?";
    private static final Pattern NAME = Pattern.compile("(" + LABEL + "\\.)*(?=[a-z])" + LABEL + "\\.?");

    public NamedEndpoint {
        if (!isName(host)) {
            throw new IllegalArgumentException("not a host name of at most " + MAX_HOST_LENGTH + " characters");
        }
        if (port < 1 || port > 65535) {
            throw new IllegalArgumentException("port " + port + " is not between 1 and 65535");
        }
    }

    /** Whether this is a host name. Its last label begins with a letter, so a mistyped address is none. */
    public static boolean isName(String text) {
        return text.length() <= MAX_HOST_LENGTH && NAME.matcher(text).matches();
    }

    /** Reads what {@link #toString} wrote; empty for anything else, such as an address. */
    public static Optional<NamedEndpoint> parse(String text) {
        int colon = text.lastIndexOf(':');
        return colon < 0 ? Optional.empty() : of(text.substring(0, colon), Service.number(text.substring(colon + 1)));
    }

    /** The announcement of a node's name. */
    public static Service service(String host, int wireguardPort, int controlPort) {
        return new Service(SERVICE, wireguardPort, Map.of(HOST, host, CONTROL_PORT, Integer.toString(controlPort)));
    }

    /** Where the WireGuard of a node with these services is; empty if it announces no valid name. */
    public static Optional<NamedEndpoint> wireguardIn(List<Service> services) {
        return announced(services, Service::port);
    }

    /** The same for its agent. */
    public static Optional<NamedEndpoint> controlIn(List<Service> services) {
        return announced(
                services, service -> Service.number(service.attributes().get(CONTROL_PORT)));
    }

    private static Optional<NamedEndpoint> announced(List<Service> services, ToLongFunction<Service> port) {
        return services.stream()
                .filter(service -> service.name().equals(SERVICE))
                .findFirst()
                .flatMap(service -> of(service.attributes().getOrDefault(HOST, ""), port.applyAsLong(service)));
    }

    private static Optional<NamedEndpoint> of(String host, long port) {
        return isName(host) && port >= 1 && port <= 65535
                ? Optional.of(new NamedEndpoint(host, (int) port))
                : Optional.empty();
    }

    /** {@code home.example.org:51821}. */
    @Override
    public String toString() {
        return host + ":" + port;
    }
}
