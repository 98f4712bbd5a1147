package dev.weft.controlplane.nodeplane.delivery;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.collection.LruMap;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Chooses the addresses for sending to a peer: the source of its last authenticated datagram while that is fresh,
 * otherwise that address plus every announced endpoint. A source inside the tunnel is used only if nothing arrives by
 * another path.
 */
public final class AddressBook {
    /** An address that was heard from within this time is used alone. */
    static final long FRESH_MILLIS = 5_000;

    /** The same for a metered member and its watcher, which hear from each other less often. */
    private static final long METERED_FRESH_MILLIS = 15_000;

    /** How long an address outside the tunnel is preferred to the one inside. */
    static final long OUTSIDE_MILLIS = 30_000;

    public static final int MAX_ADDRESSES = 6;

    /** Never reached, since only datagrams sealed by members are recorded. */
    static final int MAX_PEERS = LedgerLimits.MAX_MEMBERS;

    private final LruMap<NodeId, Heard> heard = new LruMap<>(MAX_PEERS);
    private final Function<NodeId, List<Endpoint>> announced;
    private final TunnelPaths tunnels;

    private record Heard(InetSocketAddress address, long at) {}

    public AddressBook(Function<NodeId, List<Endpoint>> announced, TunnelPaths tunnels) {
        this.announced = announced;
        this.tunnels = tunnels;
    }

    /**
     * Records an authenticated datagram from the peer, and returns whether it came from a new address outside the
     * tunnel.
     */
    public boolean heardFrom(NodeId peer, InetSocketAddress address, long now) {
        Heard last = heard.get(peer);
        boolean inside = isInside(address);
        if (inside && isIpv6TunnelProbe(peer, address)) {
            return false;
        }
        if (inside && last != null && !isInside(last.address) && now - last.at < OUTSIDE_MILLIS) {
            return false;
        }
        heard.put(peer, new Heard(address, now));
        return !inside && (last == null || !last.address.equals(address));
    }

    /** Whether the datagram only tests that IPv6 also works inside the tunnel. */
    private boolean isIpv6TunnelProbe(NodeId peer, InetSocketAddress address) {
        return address.getAddress() instanceof Inet6Address
                && tunnels.to(peer)
                        .filter(candidate -> candidate.getAddress() instanceof Inet4Address)
                        .isPresent();
    }

    private boolean isInside(InetSocketAddress address) {
        return tunnels.isInside(address.getAddress());
    }

    /** The peer's recent source address, unless it is inside the tunnel. */
    public Optional<Endpoint> heardOutside(NodeId peer, long now) {
        return Optional.ofNullable(heard.get(peer))
                .filter(last -> now - last.at < OUTSIDE_MILLIS && !isInside(last.address))
                .map(last -> Endpoint.of(last.address));
    }

    boolean wasHeard(NodeId peer) {
        return heard.containsKey(peer);
    }

    boolean isHeard(NodeId peer, long now) {
        Heard last = heard.get(peer);
        return last != null && now - last.at < FRESH_MILLIS;
    }

    List<InetSocketAddress> addressesOf(NodeId peer, long now) {
        Heard last = heard.get(peer);
        if (last != null && now - last.at < FRESH_MILLIS) {
            return List.of(last.address);
        }
        if (last != null && tunnels.isMetered(peer)) {
            // No regular probes hold a NAT open for this pair, but the tunnel's keepalives do.
            Set<InetSocketAddress> first = new LinkedHashSet<>(List.of(last.address));
            if (now - last.at < METERED_FRESH_MILLIS && !isInside(last.address)) {
                return List.copyOf(first);
            }
            tunnels.to(peer).ifPresent(first::add);
            return announcedBy(peer, first);
        }
        return last == null ? announcedBy(peer) : announcedBy(peer, Set.of(last.address));
    }

    /**
     * Fallback addresses for an unresponsive peer: its announced endpoints and its address inside the tunnel.
     *
     * @param hasFailed whether a whole probe went unanswered. The peer may still be heard from an address that no
     *     longer leads to it, as when its router has a new address and keeps the old one in its mappings
     */
    List<InetSocketAddress> furtherAddressesOf(NodeId peer, List<InetSocketAddress> tried, boolean hasFailed) {
        Set<InetSocketAddress> further = new LinkedHashSet<>();
        tunnels.to(peer).ifPresent(further::add);
        if (hasFailed || tried.stream().allMatch(this::isInside)) {
            further.addAll(announcedBy(peer));
        }
        tried.forEach(further::remove);
        return new ArrayList<>(further);
    }

    /** See {@link TunnelPaths#toIdle}. */
    Optional<InetSocketAddress> behindIdleTunnel(NodeId peer) {
        return tunnels.toIdle(peer);
    }

    /** The peer's announced addresses. */
    List<InetSocketAddress> announcedBy(NodeId peer) {
        return announcedBy(peer, Set.of());
    }

    private List<InetSocketAddress> announcedBy(NodeId peer, Set<InetSocketAddress> first) {
        Set<InetSocketAddress> addresses = new LinkedHashSet<>(first);
        announced.apply(peer).forEach(endpoint -> addresses.add(endpoint.toSocketAddress()));
        return new ArrayList<>(addresses).subList(0, Math.min(addresses.size(), MAX_ADDRESSES));
    }

    void retain(Predicate<NodeId> isKnown) {
        heard.keySet().removeIf(isKnown.negate());
    }
}
