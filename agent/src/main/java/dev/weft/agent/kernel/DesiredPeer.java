package dev.weft.agent.kernel;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.PublicKey32;
import java.net.InetAddress;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The desired state of a peer.
 *
 * @param key its WireGuard key
 * @param label its display name
 * @param allowedIps its mesh addresses, and what lies behind it
 * @param endpoints hints on where to reach it, best first; the first is a relay's port if its tunnel should be nested
 * @param keepaliveSeconds 0 = off
 * @param routed those of the allowed IPs that lie behind it: networks, guests, the internet
 */
public record DesiredPeer(
        PublicKey32 key,
        String label,
        SortedSet<IpPrefix> allowedIps,
        List<Endpoint> endpoints,
        int keepaliveSeconds,
        Set<IpPrefix> routed) {
    public DesiredPeer {
        endpoints = List.copyOf(endpoints);
        allowedIps = Collections.unmodifiableSortedSet(new TreeSet<>(allowedIps));
    }

    /** A peer with nothing behind it. */
    public DesiredPeer(
            PublicKey32 key,
            String label,
            SortedSet<IpPrefix> allowedIps,
            List<Endpoint> endpoints,
            int keepaliveSeconds) {
        this(key, label, allowedIps, endpoints, keepaliveSeconds, Set.of());
    }

    /** A peer that has lost its own addresses carries nothing else either. */
    DesiredPeer carrying(Set<IpPrefix> ranges) {
        if (allowedIps.isEmpty()) {
            return this;
        }
        SortedSet<IpPrefix> all = new TreeSet<>(allowedIps);
        all.addAll(ranges);
        return new DesiredPeer(key, label, all, endpoints, keepaliveSeconds, ranges);
    }

    public DesiredPeer withAllowedIps(SortedSet<IpPrefix> others) {
        return new DesiredPeer(key, label, others, endpoints, keepaliveSeconds);
    }

    public DesiredPeer withFirstEndpoint(Endpoint first) {
        List<Endpoint> all = Stream.concat(Stream.of(first), endpoints.stream()).toList();
        return new DesiredPeer(key, label, allowedIps, all, keepaliveSeconds);
    }

    /** The endpoint to try first. */
    public Optional<Endpoint> endpoint() {
        return endpoints.stream().findFirst();
    }

    public List<InetAddress> meshAddresses() {
        return allowedIps.stream()
                .filter(range -> !routed.contains(range))
                .map(IpPrefix::address)
                .toList();
    }
}
