package dev.weft.agent.reconcile.desired;

import dev.weft.agent.wireguard.RelayPorts;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Reach;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import java.net.InetAddress;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The known paths to peers. Together with the view and the settings, they determine the desired state.
 *
 * @param reach this machine's endpoints as peers observe them, and the relays in use
 * @param unreached members that got no session in the expected time; they are retried continuously
 * @param onLink the networks that this machine's other interfaces are in
 * @param ports the members' ports on relays; a relayed member without one gets no tunnel
 */
public record Paths(Reach reach, SortedSet<NodeId> unreached, List<IpPrefix> onLink, RelayPorts ports) {
    /** Nothing is known. */
    public static final Paths NONE = new Paths(Reach.NONE, new TreeSet<>(), List.of());

    public Paths {
        unreached = Collections.unmodifiableSortedSet(new TreeSet<>(unreached));
        onLink = List.copyOf(onLink);
    }

    /** Without nested tunnels. */
    public Paths(Reach reach, SortedSet<NodeId> unreached, List<IpPrefix> onLink) {
        this(reach, unreached, onLink, RelayPorts.NONE);
    }

    /** Whether peers see this machine's WireGuard at an address that is not its own. */
    boolean isBehindNat() {
        return !reach.observed().isEmpty();
    }

    /**
     * Whether a peer with these endpoints may be in the same private network. Machines behind different NATs may use
     * the same range without reaching each other, so behind a NAT, it must have the same external address.
     */
    boolean isNeighbour(List<Endpoint> endpoints) {
        Set<InetAddress> outside =
                reach.observed().stream().map(Endpoint::address).collect(Collectors.toSet());
        return outside.isEmpty() || endpoints.stream().map(Endpoint::address).anyMatch(outside::contains);
    }

    /** Orders a peer's endpoints for trying: those of a neighbour that are on-link first, then in the peer's order. */
    public List<Endpoint> order(List<Endpoint> endpoints) {
        boolean isNeighbour = isNeighbour(endpoints);
        List<Endpoint> near = endpoints.stream()
                .filter(endpoint -> isNeighbour && isOnLink(endpoint))
                .toList();
        return java.util.stream.Stream.concat(near.stream(), endpoints.stream())
                .distinct()
                .toList();
    }

    private boolean isOnLink(Endpoint endpoint) {
        return onLink.stream().anyMatch(network -> network.contains(endpoint.address()));
    }
}
