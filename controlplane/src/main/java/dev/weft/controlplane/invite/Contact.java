package dev.weft.controlplane.invite;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A member that a joining node can contact first.
 *
 * @param node the member
 * @param controlKey the X25519 key that datagrams to it are sealed for
 * @param endpoints where its control plane may be reached; at most {@link #MAX_ENDPOINTS}
 * @param name the same by a DNS name; null if it has none
 * @param url where it accepts those whose UDP is blocked; null if it does not
 */
public record Contact(
        NodeId node,
        PublicKey32 controlKey,
        List<Endpoint> endpoints,
        @Nullable NamedEndpoint name,
        @Nullable TcpUrl url) {
    public static final int MAX_ENDPOINTS = 8;

    public Contact {
        endpoints = List.copyOf(endpoints);
        if (endpoints.size() > MAX_ENDPOINTS) {
            throw new IllegalArgumentException("more than " + MAX_ENDPOINTS + " endpoints");
        }
    }

    /** Creates a contact without a DNS name or a URL. */
    public Contact(NodeId node, PublicKey32 controlKey, List<Endpoint> endpoints) {
        this(node, controlKey, endpoints, null, null);
    }

    /** Creates a contact with the DNS name and the URL that are among a member's services. */
    public static Contact of(NodeId node, PublicKey32 controlKey, List<Endpoint> endpoints, List<Service> services) {
        return new Contact(
                node,
                controlKey,
                endpoints,
                NamedEndpoint.controlIn(services).orElse(null),
                TcpUrl.in(services).orElse(null));
    }

    /** Returns a copy with another DNS name, or with none if it is null. */
    public Contact named(@Nullable NamedEndpoint other) {
        return new Contact(node, controlKey, endpoints, other, url);
    }

    /** Returns a copy that tries these endpoints first. */
    public Contact preferring(List<Endpoint> first) {
        return new Contact(
                node,
                controlKey,
                Stream.concat(first.stream(), endpoints.stream())
                        .distinct()
                        .limit(MAX_ENDPOINTS)
                        .toList(),
                name,
                url);
    }

    /** Whether the internet does not route to this endpoint: RFC 1918, 4193 and 6598, link-local and loopback. */
    public static boolean isPrivate(Endpoint endpoint) {
        InetAddress address = endpoint.address();
        byte[] bytes = address.getAddress();
        boolean isSharedOrUniqueLocal = address instanceof Inet4Address
                ? bytes[0] == 100 && (bytes[1] & 0xc0) == 64
                : (bytes[0] & 0xfe) == 0xfc;
        return isSharedOrUniqueLocal
                || address.isSiteLocalAddress()
                || address.isLinkLocalAddress()
                || address.isLoopbackAddress();
    }

    /** Writes the fields as one array. */
    public void encode(CborWriter writer) {
        writer.array(url != null ? 5 : name != null ? 4 : 3)
                .bytes(node.toBytes())
                .bytes(controlKey.toBytes());
        encodeEndpoints(writer, endpoints);
        if (name != null) {
            writer.array(2).text(name.host()).number(name.port()).end();
        } else if (url != null) {
            writer.array(0).end();
        }
        if (url != null) {
            writer.text(url.toString());
        }
        writer.end();
    }

    /** Reads what {@link #encode} wrote. */
    public static Contact decode(CborReader reader) throws MalformedException {
        int fields = reader.array(3, 5);
        NodeId node = NodeId.fromBytes(reader.bytes(NodeId.BYTES));
        PublicKey32 controlKey = PublicKey32.fromBytes(reader.bytes(PublicKey32.BYTES));
        List<Endpoint> endpoints = decodeEndpoints(reader, MAX_ENDPOINTS);
        NamedEndpoint name = fields > 3 ? decodeName(reader) : null;
        TcpUrl url = fields > 4
                ? TcpUrl.read(reader.text(TcpUrl.MAX_LENGTH))
                        .orElseThrow(() -> new MalformedException("the invite token has an invalid URL"))
                : null;
        reader.end();
        return new Contact(node, controlKey, endpoints, name, url);
    }

    private static @Nullable NamedEndpoint decodeName(CborReader reader) throws MalformedException {
        if (reader.array(0, 2) == 0) {
            reader.end();
            return null;
        }
        String host = reader.text(NamedEndpoint.MAX_HOST_LENGTH);
        int port = (int) reader.number(1, 65535);
        reader.end();
        if (!NamedEndpoint.isName(host)) {
            throw new MalformedException("the invite token has an invalid host name");
        }
        return new NamedEndpoint(host, port);
    }

    /** Writes endpoints as an array of {@code [address, port]}. */
    public static void encodeEndpoints(CborWriter writer, List<Endpoint> endpoints) {
        writer.list(
                endpoints,
                endpoint -> writer.array(2)
                        .bytes(endpoint.address().getAddress())
                        .number(endpoint.port())
                        .end());
    }

    /** Reads what {@link #encodeEndpoints} wrote. */
    public static List<Endpoint> decodeEndpoints(CborReader reader, int maximum) throws MalformedException {
        return reader.rows(maximum, 2, row -> {
            byte[] address = row.bytes(4, 16);
            int port = (int) row.number(1, 65535);
            try {
                return new Endpoint(InetAddress.getByAddress(address), port);
            } catch (UnknownHostException e) {
                throw new MalformedException("address of " + address.length + " bytes", e);
            }
        });
    }
}
