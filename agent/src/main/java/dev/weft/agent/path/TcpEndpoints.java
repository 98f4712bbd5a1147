package dev.weft.agent.path;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.nodeplane.TcpAddresses;

/**
 * The loopback sockets that stand for the member at the other end of a WebSocket. They have addresses of their own, so
 * an endpoint shows by itself that it leads over TCP, even to the next run of the agent.
 */
public record TcpEndpoints(NodeId member, Endpoint wireguard, Endpoint control) {

    /** Whether the endpoint leads into a connection that this machine made. */
    public static boolean isOutgoing(Endpoint endpoint) {
        return endpoint.address().equals(TcpAddresses.OUTGOING);
    }

    /** Whether the endpoint leads into a connection, whichever end made it. */
    public static boolean isOverTcp(Endpoint endpoint) {
        return TcpAddresses.contain(endpoint.address());
    }
}
