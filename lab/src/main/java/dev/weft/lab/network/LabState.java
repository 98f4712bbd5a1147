package dev.weft.lab.network;

import dev.weft.lab.process.ProcessMark;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state that persists between lab commands.
 *
 * @param phase whether {@code up} has finished
 * @param switchHost holds the namespace of the bridge; null until it runs
 * @param nodes ordered by number
 * @param faults the currently injected faults
 * @param coordinator runs the service instead of an agent; null in a lab without one
 */
public record LabState(
        Phase phase,
        @Nullable ProcessMark switchHost,
        List<Node> nodes,
        Faults faults,
        @Nullable Node coordinator) {
    /** The number of the coordinator's node. */
    public static final int COORDINATOR = 0;

    private static final int COORDINATOR_HOST = 200;

    public enum Phase {
        STARTING,
        UP
    }

    /**
     * One node.
     *
     * @param number 1, 2, …, or {@link #COORDINATOR}; the node's name, port and address follow from it
     * @param host holds the node's namespaces; null until it runs
     * @param agent the most recently started agent; null before the first start and after a deliberate stop
     * @param left whether it left the network permanently
     * @param chat the chat daemon that was started last; null in a lab without chats
     * @param uplink how it is connected to the bridge
     * @param routers the hosts between the bridge and the node, outermost first
     */
    public record Node(
            int number,
            @Nullable ProcessMark host,
            @Nullable ProcessMark agent,
            boolean left,
            @Nullable ProcessMark chat,
            Uplink uplink,
            List<ProcessMark> routers) {
        public Node {
            // Both are absent in the state of a lab created by an earlier version.
            uplink = uplink == null ? Uplink.PUBLIC : uplink;
            routers = routers == null ? List.of() : List.copyOf(routers);
        }

        private static Node bare(int number) {
            return new Node(number, null, null, false, null, Uplink.PUBLIC, List.of());
        }

        public String name() {
            return nameOf(number);
        }

        /** The bridge's end of the cable. */
        String port() {
            return "p" + number;
        }

        /** Its IPv4 address in the underlay, or that of its router. */
        public String address() {
            int host = number == COORDINATOR ? COORDINATOR_HOST : number < COORDINATOR_HOST ? number : number + 1;
            return "198.18.0." + host;
        }

        /** Its IPv6 address in the underlay, if its uplink has one; the range is reserved for benchmarks. */
        public String ipv6Address() {
            return "2001:2::1:" + number;
        }

        public Node withUplink(Uplink kind, List<ProcessMark> hosts) {
            return new Node(number, host, agent, left, chat, kind, hosts);
        }

        public Node withHost(ProcessMark mark) {
            return new Node(number, mark, agent, left, chat, uplink, routers);
        }

        public Node withAgent(@Nullable ProcessMark mark) {
            return new Node(number, host, mark, left, chat, uplink, routers);
        }

        public Node withLeft(boolean hasLeft) {
            return new Node(number, host, agent, hasLeft, chat, uplink, routers);
        }

        public Node withChat(ProcessMark mark) {
            return new Node(number, host, agent, left, mark, uplink, routers);
        }
    }

    public LabState {
        nodes = List.copyOf(nodes);
    }

    public static String nameOf(int number) {
        return number == COORDINATOR ? "coordinator" : "node" + number;
    }

    public static LabState starting(int count, boolean withCoordinator) {
        List<Node> nodes = java.util.stream.IntStream.rangeClosed(1, count)
                .mapToObj(Node::bare)
                .toList();
        return new LabState(Phase.STARTING, null, nodes, Faults.NONE, withCoordinator ? Node.bare(COORDINATOR) : null);
    }

    /** All hosts on the bridge, including the coordinator. */
    public List<Node> hosts() {
        return Stream.concat(nodes.stream(), Stream.ofNullable(coordinator)).toList();
    }

    public Optional<Node> find(int number) {
        if (number == COORDINATOR) {
            return Optional.ofNullable(coordinator);
        }
        return number >= 1 && number <= nodes.size() ? Optional.of(nodes.get(number - 1)) : Optional.empty();
    }

    public LabState with(Phase newPhase) {
        return new LabState(newPhase, switchHost, nodes, faults, coordinator);
    }

    public LabState with(ProcessMark newSwitchHost) {
        return new LabState(phase, newSwitchHost, nodes, faults, coordinator);
    }

    public LabState with(Faults newFaults) {
        return new LabState(phase, switchHost, nodes, newFaults, coordinator);
    }

    public LabState with(int number, UnaryOperator<Node> change) {
        return new LabState(
                phase,
                switchHost,
                nodes.stream()
                        .map(node -> node.number() == number ? change.apply(node) : node)
                        .toList(),
                faults,
                number == COORDINATOR && coordinator != null ? change.apply(coordinator) : coordinator);
    }
}
