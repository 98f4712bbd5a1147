package dev.weft.agent.kernel;

import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The desired state of a WireGuard interface.
 *
 * @param addresses its addresses with the prefix length of the range, so that one connected route covers the mesh
 * @param peers by key
 * @param skipped human-readable reasons why members with invalid records were left out
 */
public record DesiredInterface(
        InterfaceConfig config,
        SortedSet<IpPrefix> addresses,
        SortedMap<PublicKey32, DesiredPeer> peers,
        List<String> skipped) {
    public DesiredInterface {
        addresses = Collections.unmodifiableSortedSet(new TreeSet<>(addresses));
        peers = Collections.unmodifiableSortedMap(new TreeMap<>(peers));
        skipped = List.copyOf(skipped);
    }

    /** An interface with these peers and no address. */
    public static DesiredInterface of(InterfaceConfig config, SortedMap<PublicKey32, DesiredPeer> peers) {
        return new DesiredInterface(config, new TreeSet<>(), peers, List.of());
    }

    /** With the ranges that lie behind some peers. */
    public DesiredInterface carrying(Map<PublicKey32, Set<IpPrefix>> ranges) {
        if (ranges.isEmpty()) {
            return this;
        }
        SortedMap<PublicKey32, DesiredPeer> carrying = new TreeMap<>(peers);
        ranges.forEach((key, routed) -> carrying.computeIfPresent(key, (same, peer) -> peer.carrying(routed)));
        return new DesiredInterface(config, addresses, carrying, skipped);
    }

    /** The same without IPv6 addresses, for a machine that lacks IPv6. */
    public DesiredInterface withoutIpv6() {
        SortedSet<IpPrefix> ipv4 = new TreeSet<>(addresses);
        ipv4.removeIf(address -> !address.isIpv4());
        return new DesiredInterface(config, ipv4, peers, skipped);
    }
}
