package dev.weft.simulator.scenario;

import dev.weft.simulator.mesh.SimulatedNode;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * NATs that behave like most home routers: a node has one external address for all peers, and receives only from
 * addresses that it has sent to.
 */
public final class SimulatedNats {
    private final Map<SimulatedNode, InetSocketAddress> outsides = new HashMap<>();
    private final Map<InetSocketAddress, SimulatedNode> insides = new HashMap<>();
    private final Set<String> opened = new HashSet<>();

    public void put(SimulatedNode node, InetSocketAddress outside) {
        InetSocketAddress before = outsides.put(node, outside);
        if (before != null) {
            insides.remove(before);
        }
        insides.put(outside, node);
        opened.removeIf(pathKey -> pathKey.startsWith(node.index + ">"));
    }

    /** The node's address as seen by others. */
    public InetSocketAddress seenAt(SimulatedNode node) {
        return outsides.getOrDefault(node, node.address);
    }

    /** Whether the address could belong to a node that is not behind a NAT. */
    public boolean isOutside(InetSocketAddress address) {
        return !insides.containsKey(address)
                && outsides.keySet().stream().noneMatch(node -> node.address.equals(address));
    }

    /**
     * Returns the node behind a NAT that a datagram reaches, or null. Sending also opens the sender's own NAT for
     * replies.
     */
    @Nullable
    public SimulatedNode leadsTo(SimulatedNode from, InetSocketAddress to) {
        opened.add(pathKey(from, to));
        SimulatedNode inside = insides.get(to);
        return inside != null && opened.contains(pathKey(inside, seenAt(from))) ? inside : null;
    }

    private static String pathKey(SimulatedNode from, InetSocketAddress to) {
        return from.index + ">" + to;
    }
}
