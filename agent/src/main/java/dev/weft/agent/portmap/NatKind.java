package dev.weft.agent.portmap;

import dev.weft.agent.portmap.PortMapping.State;
import dev.weft.controlplane.Endpoint;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Names the kind of NAT from what the peers and the router report, and says where that does not suffice. */
public final class NatKind {
    private NatKind() {}

    /**
     * A sentence for people; empty if nothing shows a NAT.
     *
     * @param sightings where each peer sees this machine's WireGuard, if that is none of its own addresses
     */
    public static String of(List<Endpoint> sightings, int listenPort, PortMapping mapping) {
        if (mapping.state() == State.DOUBLE_NAT) {
            return mapping.text();
        }
        // A mapping says nothing about how the NAT treats the rest.
        List<Endpoint> unmapped = sightings.stream()
                .filter(seen -> mapping.wireguard().filter(seen::equals).isEmpty())
                .toList();
        if (unmapped.isEmpty() && mapping.state() == State.UNANSWERED) {
            return "";
        }
        String router = mapping.text().isEmpty() ? "" : "; " + mapping.text();
        if (mapping.state() == State.MAPPED) {
            router += mapping.isConfirmedBy(sightings)
                    ? ", and a peer has got through"
                    : ", but no peer has come that way yet";
        }
        if (!mapping.guests().text().isEmpty()) {
            router += "; " + mapping.guests().text();
        }
        return "this machine is behind " + kind(unmapped, listenPort) + router;
    }

    /** Each uplink has a NAT of its own, so ports are compared only where the address is the same. */
    private static String kind(List<Endpoint> sightings, int listenPort) {
        Map<String, List<Endpoint>> byAddress = sightings.stream()
                .collect(Collectors.groupingBy(
                        seen -> seen.address().getHostAddress(), TreeMap::new, Collectors.toList()));
        if (byAddress.size() <= 1) {
            return kindAtOneAddress(sightings, listenPort);
        }
        return byAddress.values().stream()
                .filter(same -> same.stream().distinct().count() > 1)
                .findFirst()
                .map(same -> kindAtOneAddress(same, listenPort))
                .orElseGet(() -> "more than one NAT, or one with several addresses: its peers see it at "
                        + byAddress.keySet().stream().limit(3).collect(Collectors.joining(", ")));
    }

    private static String kindAtOneAddress(List<Endpoint> sightings, int listenPort) {
        List<Integer> ports =
                sightings.stream().map(Endpoint::port).distinct().sorted().toList();
        if (ports.isEmpty()) {
            return "a NAT";
        }
        if (ports.size() > 1) {
            return "a symmetric NAT: its peers see it at different ports ("
                    + ports.stream().limit(3).map(String::valueOf).collect(Collectors.joining(", ")) + ")";
        }
        if (ports.get(0) == listenPort) {
            return "an easy NAT, a port forward or a one-to-one NAT: it is seen at its own port";
        }
        return sightings.size() > 1
                ? "an easy NAT: " + sightings.size() + " peers see it at the same port"
                : "a NAT that changes its port; it takes a second peer with a direct path to tell an easy NAT from a"
                        + " symmetric one";
    }
}
