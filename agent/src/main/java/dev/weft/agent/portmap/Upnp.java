package dev.weft.agent.portmap;

import dev.weft.agent.portmap.UpnpText.Connection;
import dev.weft.agent.portmap.UpnpText.Place;
import dev.weft.agent.portmap.UpnpText.Response;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

/** The Internet Gateway Device of UPnP, versions 1 and 2. */
final class Upnp implements MappingProtocol {
    /** How often a request is changed to suit the router. */
    private static final int MAX_TRIES = 4;

    private static final int OK = 200;
    private static final int INVALID_ACTION = 401;
    private static final int INVALID_ARGUMENTS = 402;
    private static final int NOT_AUTHORIZED = 606;
    private static final int PORT_TAKEN = 718;
    private static final int SAME_PORTS_ONLY = 724;
    private static final int NO_PORTS_LEFT = 728;
    private static final int OTHER_MECHANISM = 729;

    /** How much of the nonce marks a mapping as this machine's. */
    private static final int MARK_DIGITS = 8;

    private final RouterLink link;

    /** The service that made the last mapping. */
    private @Nullable Connection used;

    Upnp(RouterLink link) {
        this.link = link;
    }

    @Override
    public String name() {
        return "UPnP";
    }

    /** Searches each time, because a router that restarts may serve on another port. */
    @Override
    public Optional<Answer> map(Request request) {
        List<Connection> connections = search();
        // A router lists a service for each kind of uplink, whether it is connected or not.
        for (Connection connection : connections) {
            Optional<InetAddress> outer = outerAddress(connection);
            if (outer.isPresent()) {
                used = connection;
                return Optional.of(add(connection, request, outer.get()));
            }
        }
        return connections.isEmpty() ? Optional.empty() : Optional.of(Refusal.NO_ADDRESS);
    }

    /** UPnP has no epoch, so the mapping itself is read back. */
    @Override
    public boolean confirms(Request request, Lease lease, long ageMillis) {
        return used != null
                && pointsToThisMachine(entry(used, request))
                && outerAddress(used).equals(Optional.of(lease.outer().address()));
    }

    /**
     * Deletes the mapping at the request's outer port if this machine made it under a former address, and returns
     * whether it is gone. PCP and NAT-PMP cannot do that, but miniupnpd lists PCP's mappings here, with their nonce.
     */
    boolean evict(Request request) {
        return search().stream().anyMatch(connection -> evict(connection, request));
    }

    private boolean evict(Connection connection, Request request) {
        String entry = entry(connection, request);
        // On a little-endian router, miniupnpd reverses the bytes in each word of a nonce.
        String reversed = HexFormat.of().toHexDigits(Integer.reverseBytes(HexFormat.fromHexDigits(mark(request))));
        boolean isOwn = UpnpText.element(entry, "NewPortMappingDescription")
                .filter(description -> description.contains(mark(request)) || description.contains(reversed))
                .isPresent();
        return isOwn
                && !pointsToThisMachine(entry)
                && call(connection, "DeletePortMapping", mappingOf(request.outerPort()))
                                .status()
                        == OK;
    }

    private static String mark(Request request) {
        return request.nonce().substring(0, MARK_DIGITS);
    }

    private String entry(Connection connection, Request request) {
        return call(connection, "GetSpecificPortMappingEntry", mappingOf(request.outerPort()))
                .body();
    }

    private boolean pointsToThisMachine(String entry) {
        return UpnpText.element(entry, "NewInternalClient")
                .equals(Optional.of(link.gateway().own().getHostAddress()));
    }

    private Optional<InetAddress> outerAddress(Connection connection) {
        return UpnpText.outerAddress(
                call(connection, "GetExternalIPAddress", "").body());
    }

    @Override
    public void release(Request request) {
        if (used != null) {
            call(used, "DeletePortMapping", mappingOf(request.outerPort()));
        }
    }

    private List<Connection> search() {
        InetAddress gateway = link.gateway().address();
        return Stream.of(1, 2)
                .map(version -> ascii("M-SEARCH * HTTP/1.1\r\nHOST: 239.255.255.250:1900\r\nMAN: \"ssdp:discover\"\r\n"
                        + "MX: 1\r\nST: urn:schemas-upnp-org:device:InternetGatewayDevice:" + version + "\r\n\r\n"))
                .flatMap(search ->
                        link
                                .ask(RouterLink.DISCOVERY_PORT, search, answer -> UpnpText.location(answer, gateway))
                                .stream())
                .findFirst()
                .map(place -> UpnpText.connections(send("GET", place, "", "").body(), place, gateway))
                .orElse(List.of());
    }

    private Answer add(Connection connection, Request request, InetAddress outer) {
        int port = request.outerPort();
        int seconds = LEASE_SECONDS;
        int code = 0;
        for (int tries = 0; tries < MAX_TRIES; tries++) {
            Response response = call(
                    connection,
                    "AddPortMapping",
                    mappingOf(port)
                            + argument("InternalPort", request.port())
                            + argument("InternalClient", link.gateway().own().getHostAddress())
                            + argument("Enabled", 1)
                            + argument("PortMappingDescription", "Weft " + mark(request))
                            + argument("LeaseDuration", seconds));
            if (response.status() == OK) {
                return Answer.of(outer, port, LEASE_SECONDS, 0);
            }
            code = UpnpText.errorCode(response);
            switch (code) {
                case SAME_PORTS_ONLY -> port = request.port();
                case PORT_TAKEN -> {
                    if (!evict(connection, request.at(port))) {
                        return refusal(code);
                    }
                }
                case 0, INVALID_ACTION, NOT_AUTHORIZED, NO_PORTS_LEFT, OTHER_MECHANISM -> {
                    return refusal(code);
                }
                default -> {
                    // Routers that take only permanent mappings should say 725, but some say 402 or just "failed".
                    if (seconds == 0) {
                        return refusal(code);
                    }
                    seconds = 0;
                }
            }
        }
        return refusal(code);
    }

    private static Refusal refusal(int code) {
        return switch (code) {
            case NOT_AUTHORIZED -> Refusal.FORBIDDEN;
            case PORT_TAKEN, OTHER_MECHANISM -> Refusal.TAKEN;
            case NO_PORTS_LEFT -> Refusal.FULL;
            case INVALID_ACTION, INVALID_ARGUMENTS -> Refusal.UNSUPPORTED;
            case 0 -> new Refusal("its answer breaks off", "restart it");
            default -> Refusal.ofCode(code);
        };
    }

    private static String mappingOf(int outerPort) {
        return argument("RemoteHost", "") + argument("ExternalPort", outerPort) + argument("Protocol", "UDP");
    }

    private static String argument(String name, Object value) {
        return "<New" + name + ">" + value + "</New" + name + ">";
    }

    private Response call(Connection connection, String action, String arguments) {
        return send(
                "POST",
                connection.control(),
                "Content-Type: text/xml; charset=\"utf-8\"\r\nSOAPAction: \"" + connection.type() + "#" + action
                        + "\"\r\n",
                "<?xml version=\"1.0\"?>\r\n<s:Envelope xmlns:s=\"http://schemas.xmlsoap.org/soap/envelope/\""
                        + " s:encodingStyle=\"http://schemas.xmlsoap.org/soap/encoding/\"><s:Body><u:" + action
                        + " xmlns:u=\"" + connection.type() + "\">" + arguments + "</u:" + action
                        + "></s:Body></s:Envelope>\r\n");
    }

    private Response send(String method, Place place, String headers, String body) {
        String request = method + " " + place.path() + " HTTP/1.1\r\nHost: "
                + link.gateway().address().getHostAddress() + ":" + place.port() + "\r\nConnection: close\r\n"
                + headers + (body.isEmpty() ? "" : "Content-Length: " + body.length() + "\r\n") + "\r\n" + body;
        return UpnpText.response(link.fetch(place.port(), ascii(request)));
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
