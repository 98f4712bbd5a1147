package dev.weft.agent.firewall;

import dev.weft.agent.os.network.ContainerNetworks;
import dev.weft.controlplane.identity.IpPrefix;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A kind of packet to hold against a firewall's rules.
 *
 * @param in the interface on which it arrives
 * @param out the one on which it is forwarded; empty if it is for this machine, or has not been routed yet
 * @param source null for any
 * @param destination null for any
 * @param port the destination port; {@link #ANY_PORT} for any
 * @param states what connection tracking says of it, in lower case; none in the raw table, which comes before it
 */
record Packet(
        boolean ipv4,
        String in,
        String out,
        @Nullable IpPrefix source,
        @Nullable IpPrefix destination,
        String protocol,
        int port,
        Set<String> states) {
    static final int ANY_PORT = 0;
    static final Set<String> NEW = Set.of("new");

    /** The hook at which filters see a packet. */
    enum Stage {
        PREROUTING,
        INPUT,
        FORWARD
    }

    /** Whether it begins a connection into a route, and so has {@link ContainerNetworks#ROUTED_MARK}. */
    boolean isRouted() {
        return stage() == Stage.FORWARD && states.equals(NEW) && destination != null && destination.prefixLength() > 0;
    }

    Stage stage() {
        if (states.isEmpty()) {
            return Stage.PREROUTING;
        }
        return out.isEmpty() ? Stage.INPUT : Stage.FORWARD;
    }
}
