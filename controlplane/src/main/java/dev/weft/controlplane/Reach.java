package dev.weft.controlplane;

import dev.weft.controlplane.identity.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * How this node and the other members reach each other, based on their reports.
 *
 * @param observed where others see this node's WireGuard; at most one address per family. Behind a NAT, these are not
 *     the node's own addresses
 * @param observedControl the same for its control plane
 * @param relays the relay for each relayed member
 * @param silent members that have stopped responding inside their tunnel
 * @param ipv4Only members that respond inside their tunnel, but not over IPv6 because a firewall drops it
 * @param packetLimits members to which packets of full size do not get through, and the size in bytes that does
 * @param sightings where each of the most recent reporters sees this node's WireGuard over IPv4, sorted
 * @param directSigns the relayed members whose agents are heard directly
 */
public record Reach(
        List<Endpoint> observed,
        List<Endpoint> observedControl,
        SortedMap<NodeId, NodeId> relays,
        SortedSet<NodeId> silent,
        SortedSet<NodeId> ipv4Only,
        SortedMap<NodeId, Integer> packetLimits,
        List<Endpoint> sightings,
        Map<NodeId, DirectSign> directSigns) {
    /** No member has reported anything. */
    public static final Reach NONE = new Reach(
            List.of(),
            List.of(),
            new TreeMap<>(),
            new TreeSet<>(),
            new TreeSet<>(),
            new TreeMap<>(),
            List.of(),
            Map.of());

    public Reach {
        observed = List.copyOf(observed);
        observedControl = List.copyOf(observedControl);
        relays = Collections.unmodifiableSortedMap(new TreeMap<>(relays));
        silent = Collections.unmodifiableSortedSet(new TreeSet<>(silent));
        ipv4Only = Collections.unmodifiableSortedSet(new TreeSet<>(ipv4Only));
        packetLimits = Collections.unmodifiableSortedMap(new TreeMap<>(packetLimits));
        sightings = List.copyOf(sightings);
        directSigns = Map.copyOf(directSigns);
    }
}
