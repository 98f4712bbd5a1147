package dev.weft.agent.portmap;

import dev.weft.agent.portmap.UpnpText.Connection;
import dev.weft.agent.portmap.UpnpText.Place;
import dev.weft.agent.portmap.UpnpText.Response;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The Internet Gateway Device of UPnP, versions 1 and 2. */
final class Upnp implements MappingProtocol {
    /** How often a request is changed to suit the router. */
    private static final int MAX_TRIES = 4;

    private static final int OK = 200;
    private static final int NOT_AUTHORIZED = 606;
    private static final int PORT_TAKEN = 718;
    private static final int SAME_PORTS_ONLY = 724;
    private static final int PERMANENT_ONLY = 725;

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
            Optional<InetAddress> outer = UpnpText.outerAddress(
                    call(connection, "GetExternalIPAddress", "").body());
            if (outer.isPresent()) {
                used = connection;
                return Optional.of(add(connection, request, outer.get()));
            }
        }
        return connections.isEmpty() ? Optional.empty() : Optional.of(Refusal.NO_ADDRESS);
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
                            + argument("PortMappingDescription", "Weft")
                            + argument("LeaseDuration", seconds));
            if (response.status() == OK) {
                return Answer.of(outer, port, LEASE_SECONDS);
            }
            code = UpnpText.errorCode(response);
            switch (code) {
                case PERMANENT_ONLY -> seconds = 0;
                case SAME_PORTS_ONLY -> port = request.port();
                // The next port is meant for this machine's other mapping.
                case PORT_TAKEN -> port = port % (Character.MAX_VALUE - 2) + 2;
                default -> {
                    return code == NOT_AUTHORIZED ? Refusal.FORBIDDEN : Refusal.ofCode(code);
                }
            }
        }
        return Refusal.ofCode(code);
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
