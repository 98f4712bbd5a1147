package dev.weft.controlplane.invite;

import dev.weft.controlplane.Endpoint;
import java.net.Inet4Address;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A node through which an agent enters the DHT. Nothing here queries DNS.
 *
 * @param host a DNS name in lower case, or an IPv4 address
 */
public record BootstrapNode(String host, int port) {
    public static final int MAX_NODES = 4;
    static final int MAX_TEXT_LENGTH = 100;

    /** The word for the public DHT, which is what an empty list of nodes stands for. */
    public static final String PUBLIC = "public";

    /**
     * Parses a list of {@code HOST:PORT}, or the one word {@link #PUBLIC}.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    public static List<BootstrapNode> parseAll(List<String> texts) {
        if (texts.size() == 1 && texts.get(0).strip().equalsIgnoreCase(PUBLIC)) {
            return List.of();
        }
        List<BootstrapNode> nodes =
                texts.stream().map(BootstrapNode::parse).distinct().toList();
        // A list that is empty by mistake must not lead to the public DHT.
        if (nodes.isEmpty() || nodes.size() > MAX_NODES) {
            throw new IllegalArgumentException("name 1 to " + MAX_NODES + " bootstrap nodes, or '" + PUBLIC + "'");
        }
        return nodes;
    }

    /** The inverse of {@link #parseAll}. */
    public static List<String> texts(List<BootstrapNode> nodes) {
        return nodes.isEmpty()
                ? List.of(PUBLIC)
                : nodes.stream().map(BootstrapNode::toString).toList();
    }

    private static BootstrapNode parse(String typed) {
        String text = typed.strip().toLowerCase(Locale.ROOT);
        if (text.length() > MAX_TEXT_LENGTH) {
            throw new IllegalArgumentException("a bootstrap node has at most " + MAX_TEXT_LENGTH + " characters");
        }
        Optional<NamedEndpoint> named = NamedEndpoint.parse(text);
        if (named.isPresent()) {
            return new BootstrapNode(named.get().host(), named.get().port());
        }
        String refusal =
                "'" + typed + "' is not a bootstrap node: write HOST:PORT, with a host name or an IPv4 address";
        Endpoint endpoint;
        try {
            endpoint = Endpoint.parse(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(refusal, e);
        }
        if (!(endpoint.address() instanceof Inet4Address)) {
            throw new IllegalArgumentException(refusal);
        }
        return new BootstrapNode(endpoint.address().getHostAddress(), endpoint.port());
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
