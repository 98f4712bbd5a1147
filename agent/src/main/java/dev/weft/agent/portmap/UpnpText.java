package dev.weft.agent.portmap;

import dev.weft.controlplane.Endpoint;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the few values that a mapping needs from a router's HTTP and XML. It is no XML parser, so there are no entities
 * to expand and no documents to load, and every pattern matches a bounded length.
 */
final class UpnpText {
    static final int MAX_SERVICES = 4;

    private static final int HTTP_PORT = 80;
    private static final int MAX_PORT = 65_535;
    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] ([0-9]{3})");
    private static final Pattern HEAD_END = Pattern.compile("\r?\n\r?\n");
    private static final Pattern CHUNK = Pattern.compile("(?:\r\n)?([0-9a-fA-F]{1,6})[^\r\n]{0,64}\r\n");
    private static final Pattern PATH = Pattern.compile("/[!-~]{0,255}");
    private static final Pattern SERVICE = Pattern.compile("<(?:\\w{1,16}:)?service[\\s>]");
    private static final Pattern CONNECTION =
            Pattern.compile("urn:schemas-upnp-org:service:WAN(?:IP|PPP)Connection:[12]");

    private UpnpText() {}

    /** An HTTP response; status 0 if the bytes are not one. */
    record Response(int status, String head, String body) {}

    /** A resource on the gateway. */
    record Place(int port, String path) {}

    /** A service that makes mappings. */
    record Connection(String type, Place control) {}

    static Response response(byte[] bytes) {
        int length = Math.min(bytes.length, RouterLink.MAX_RESPONSE_BYTES);
        String text = new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
        Matcher status = STATUS.matcher(text);
        if (!status.lookingAt()) {
            return new Response(0, "", "");
        }
        String[] parts = HEAD_END.split(text, 2);
        String body = parts.length > 1 ? parts[1] : "";
        boolean isChunked = header(parts[0], "Transfer-Encoding")
                .filter("chunked"::equalsIgnoreCase)
                .isPresent();
        return new Response(Integer.parseInt(status.group(1)), parts[0], isChunked ? joined(body) : body);
    }

    private static String joined(String chunks) {
        StringBuilder body = new StringBuilder();
        Matcher chunk = CHUNK.matcher(chunks);
        int at = 0;
        while (chunk.region(at, chunks.length()).lookingAt()) {
            at = Math.min(chunks.length(), chunk.end() + Integer.parseInt(chunk.group(1), 16));
            body.append(chunks, chunk.end(), at);
        }
        return body.toString();
    }

    private static Optional<String> header(String head, String name) {
        return head.lines()
                .filter(line -> line.regionMatches(true, 0, name + ":", 0, name.length() + 1))
                .map(line -> line.substring(name.length() + 1).strip())
                .findFirst();
    }

    /** Where an answer to a search says that the description is; empty unless that is on the gateway itself. */
    static Optional<Place> location(byte[] datagram, InetAddress gateway) {
        return header(response(datagram).head(), "Location")
                .flatMap(url -> place(new Place(HTTP_PORT, "/"), url, gateway));
    }

    /** The services in a description that make mappings and are on the gateway itself. */
    static List<Connection> connections(String description, Place from, InetAddress gateway) {
        Place base = element(description, "URLBase")
                .flatMap(url -> place(from, url, gateway))
                .orElse(from);
        List<Connection> connections = new ArrayList<>();
        for (String service : SERVICE.split(description, -1)) {
            element(service, "serviceType")
                    .filter(type -> CONNECTION.matcher(type).matches() && connections.size() < MAX_SERVICES)
                    .flatMap(type -> element(service, "controlURL")
                            .flatMap(url -> place(base, url, gateway))
                            .map(control -> new Connection(type, control)))
                    .ifPresent(connections::add);
        }
        return connections;
    }

    private static Optional<Place> place(Place base, String url, InetAddress gateway) {
        String host = gateway.getHostAddress();
        try {
            URI uri = new URI("http://" + host + ":" + base.port() + base.path()).resolve(new URI(url));
            int port = uri.getPort() < 0 ? HTTP_PORT : uri.getPort();
            if (!"http".equalsIgnoreCase(uri.getScheme())
                    || !host.equals(uri.getHost())
                    || port < 1
                    || port > MAX_PORT) {
                return Optional.empty();
            }
            String path = (uri.getRawPath().isEmpty() ? "/" : uri.getRawPath())
                    + (uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery());
            return PATH.matcher(path).matches() ? Optional.of(new Place(port, path)) : Optional.empty();
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    /** The outer address in a response to {@code GetExternalIPAddress}. */
    static Optional<InetAddress> outerAddress(String body) {
        try {
            return element(body, "NewExternalIPAddress")
                    .map(Endpoint::parseAddress)
                    .filter(address -> !address.isAnyLocalAddress());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** UPnP's code for a failure, or else the status of HTTP. */
    static int errorCode(Response response) {
        return element(response.body(), "errorCode")
                .filter(code -> code.matches("[0-9]{3}"))
                .map(Integer::valueOf)
                .orElse(response.status());
    }

    /** The text of the first element of that name. */
    static Optional<String> element(String xml, String name) {
        Matcher element = Pattern.compile("<(?:\\w{1,16}:)?" + name + "(?:\\s[^<>]{0,256})?>([^<]{0,512})<")
                .matcher(xml);
        return element.find() ? Optional.of(element.group(1).strip().replace("&amp;", "&")) : Optional.empty();
    }
}
