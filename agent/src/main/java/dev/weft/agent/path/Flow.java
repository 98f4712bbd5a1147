package dev.weft.agent.path;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.invite.Contact;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;

/** The packets from one of this machine's two ports to an IPv4 endpoint. */
public record Flow(Port port, Endpoint to) {

    /** The agent's two ports. */
    public enum Port {
        CONTROL,
        WIREGUARD
    }

    /** How far a flow's packets may travel. */
    public enum Range {
        NOWHERE,
        OWN_ROUTER,
        PEER
    }

    /** The flows to those of the endpoints that may lie behind another NAT than this machine's. */
    static Stream<Flow> across(Port port, List<Endpoint> endpoints) {
        return endpoints.stream().filter(Flow::isOuter).map(to -> new Flow(port, to));
    }

    static boolean isOuter(Endpoint endpoint) {
        InetAddress address = endpoint.address();
        return address instanceof Inet4Address
                && !Contact.isPrivate(endpoint)
                && !address.isAnyLocalAddress()
                && !address.isMulticastAddress();
    }
}
