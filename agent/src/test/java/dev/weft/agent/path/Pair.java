package dev.weft.agent.path;

import dev.weft.agent.world.Kind;
import dev.weft.agent.world.Node;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Two members, and which path the manual promises them, by their places and their settings files alone. */
record Pair(Node from, Node to) {
    private static final MeasuredMatrix MEASURED = new MeasuredMatrix();

    /** Both directions between all that are awake. */
    static List<Pair> among(List<Node> members) {
        List<Node> awake = members.stream().filter(Node::isAwake).toList();
        return awake.stream()
                .flatMap(from -> awake.stream().filter(to -> !to.equals(from)).map(to -> new Pair(from, to)))
                .toList();
    }

    /** Whether a member that both reach, which may be one of them, can bring them together or relay. */
    boolean canHavePath(List<Node> members) {
        return members.stream()
                .filter(hub -> hub.isAwake() && isOpen(hub) && reaches(from, hub) && reaches(to, hub))
                .anyMatch(hub -> mustBeDirect() || relays(hub));
    }

    /** A tunnel over TCP to a member that offers it needs no relay either. */
    boolean mustBeDirect() {
        if (from.place().equals(to.place()) || goesByTcp(from, to) || goesByTcp(to, from)) {
            return true;
        }
        return MEASURED.isDirect(measuredAs(from, to), measuredAs(to, from))
                && (isOpen(from) || isOpen(to) || keepsPorts());
    }

    boolean keepsPorts() {
        return from.place().keepsPorts() && to.place().keepsPorts();
    }

    boolean isRelayed() {
        return from.isRelayedTo(to);
    }

    static boolean isOpen(Node node) {
        return node.place().isOpenTo(node.address());
    }

    private static boolean reaches(Node node, Node hub) {
        return node.equals(hub) || new Pair(node, hub).mustBeDirect();
    }

    private static boolean goesByTcp(Node client, Node server) {
        return client.place().kind() == Kind.NO_UDP
                && hasPublicIpv4(server)
                && isSet(server, "tcpUrl = \"wss")
                && isSet(server, "relay = true");
    }

    private static boolean relays(Node node) {
        return !isSet(node, "metered = true")
                && (isSet(node, "relay = true") || (hasPublicIpv4(node) && !isSet(node, "relay = false")));
    }

    private static boolean hasPublicIpv4(Node node) {
        return node.place().kind() == Kind.PUBLIC || node.place().kind() == Kind.DUAL_STACK;
    }

    private static Kind measuredAs(Node node, Node other) {
        Kind kind = node.place().kind();
        return switch (kind) {
            case DUAL_STACK -> other.place().kind() == Kind.IPV6_ONLY ? Kind.IPV6_ONLY : Kind.PUBLIC;
            case ONE_TO_ONE, PORT_FORWARD -> isOpen(node) ? kind : Kind.EASY;
            case TRANSLATING -> Kind.EASY;
            default -> kind;
        };
    }

    private static boolean isSet(Node node, String setting) {
        Path file = node.paths().configFile();
        try {
            return Files.exists(file)
                    && Pattern.compile("^" + setting, Pattern.MULTILINE)
                            .matcher(Files.readString(file))
                            .find();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String toString() {
        return "%s (%s) to %s (%s) at %s"
                .formatted(from, from.place().kind(), to, to.place().kind(), from.endpointOf(to));
    }
}
