package dev.weft.agent.portmap;

import dev.weft.agent.portmap.MappingProtocol.Refusal;
import dev.weft.agent.portmap.PortMapping.Guests;
import dev.weft.agent.portmap.PortMapping.State;
import dev.weft.controlplane.Endpoint;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Puts a router's answers into words.
 *
 * @param router what it is called in a sentence
 */
record MappingReport(String router) {
    private static final String DOUBLE_NAT_REMEDY =
            "; put the outer router into bridge mode, or ask the provider for a public IPv4 address";

    PortMapping mapped(MappingProtocol protocol, Endpoint wireguard, Endpoint control, Guests guests) {
        return new PortMapping(
                State.MAPPED,
                Optional.of(wireguard),
                Optional.of(control),
                guests,
                router + " has mapped " + wireguard + " by " + protocol.name());
    }

    PortMapping unconfirmed(PortMapping last, MappingProtocol protocol) {
        return new PortMapping(
                State.UNCONFIRMED,
                last.wireguard(),
                last.control(),
                Guests.NOT_ASKED,
                router + " has stopped answering by " + protocol.name() + ", so its mappings may be gone");
    }

    /** @param refusals by the protocol's name; none if the router is silent */
    PortMapping refused(Map<String, Refusal> refusals) {
        if (refusals.isEmpty()) {
            return PortMapping.failed(State.UNANSWERED, router + " answers none of PCP, NAT-PMP and UPnP");
        }
        // This explains the other refusals: miniupnpd without a public address tells PCP that it has no resources.
        if (refusals.containsValue(Refusal.NO_ADDRESS)) {
            return PortMapping.failed(
                    State.DOUBLE_NAT,
                    router + " has no public address, so unless it is offline, this machine is behind a double NAT"
                            + DOUBLE_NAT_REMEDY);
        }
        return PortMapping.failed(
                State.REFUSED,
                router + " refuses to forward ports by "
                        + refusals.entrySet().stream()
                                .map(refusal -> refusal.getKey() + " ("
                                        + refusal.getValue().reason() + ")")
                                .collect(Collectors.joining(", "))
                        + ": "
                        + refusals.values().stream()
                                .map(Refusal::remedy)
                                .distinct()
                                .collect(Collectors.joining(", or ")));
    }

    PortMapping privateOutside(InetAddress outer) {
        return PortMapping.failed(
                State.DOUBLE_NAT,
                "this machine is behind a double NAT: " + router + " has the private outer address "
                        + outer.getHostAddress() + ", so its port forwards lead nowhere" + DOUBLE_NAT_REMEDY);
    }

    static Guests guestsMapped(Endpoint outer) {
        return new Guests(Optional.of(outer), "for guests it has mapped " + outer);
    }

    static Guests guestsRefused(int port, Refusal refusal) {
        return new Guests(
                Optional.empty(),
                "it has not mapped UDP port " + port + " for guests (" + refusal.reason()
                        + "): unless that port is forwarded here by hand, " + refusal.remedy()
                        + (refusal.equals(Refusal.TAKEN)
                                ? ", or set another 'guestPort' and add the guests again"
                                : ""));
    }
}
