package dev.weft.agent.reconcile.plan;

import dev.weft.agent.os.network.LinkState;
import dev.weft.agent.os.network.Route;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.agent.wireguard.WireGuardState;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The actual state of the interface.
 *
 * @param exists whether the interface exists; if not, everything else is empty
 * @param up whether it is switched on
 * @param mtu in bytes
 * @param addresses excluding link-local ones, which the kernel manages
 * @param routes destinations routed through it, excluding link-local ones
 * @param publicKey empty until a key is set
 * @param listenPort its UDP port
 * @param peers by key
 * @param forwarding how incoming packets for other hosts are handled
 * @param access the text of this agent's table in nftables, see {@link AccessTable#text}
 * @param malformed the parts that could not be parsed
 */
public record Actual(
        boolean exists,
        boolean up,
        int mtu,
        SortedSet<IpPrefix> addresses,
        SortedSet<IpPrefix> routes,
        Optional<PublicKey32> publicKey,
        int listenPort,
        SortedMap<PublicKey32, PeerState> peers,
        Forwarding forwarding,
        String access,
        List<String> malformed) {
    public Actual {
        addresses = Collections.unmodifiableSortedSet(new TreeSet<>(addresses));
        routes = Collections.unmodifiableSortedSet(new TreeSet<>(routes));
        peers = Collections.unmodifiableSortedMap(new TreeMap<>(peers));
        malformed = List.copyOf(malformed);
    }

    public Actual withAccess(String text) {
        return text.equals(access)
                ? this
                : new Actual(
                        exists, up, mtu, addresses, routes, publicKey, listenPort, peers, forwarding, text, malformed);
    }

    /** The state of an interface that does not exist. */
    public static Actual absent() {
        return new Actual(
                false,
                false,
                0,
                new TreeSet<>(),
                new TreeSet<>(),
                Optional.empty(),
                0,
                new TreeMap<>(),
                Forwarding.NONE,
                "",
                List.of());
    }

    /** Whether the link, addresses, routes and forwarding are the same. */
    public boolean hasSameLink(Actual other) {
        return exists == other.exists
                && up == other.up
                && mtu == other.mtu
                && addresses.equals(other.addresses)
                && routes.equals(other.routes)
                && forwarding.equals(other.forwarding);
    }

    /** Whether nothing differs, not even a counter. Much faster than {@link #equals} with hundreds of peers. */
    public boolean isSameAs(Actual other) {
        return hasSameLink(other)
                && publicKey.equals(other.publicKey)
                && listenPort == other.listenPort
                && access.equals(other.access)
                && Arrays.equals(peers.values().toArray(), other.peers.values().toArray());
    }

    public boolean hasHandshake(PublicKey32 key) {
        PeerState peer = peers.get(key);
        return peer != null && peer.hasHandshake();
    }

    /** Combines the link state and the WireGuard state. */
    public static Actual of(LinkState state, WireGuardState wireguard) {
        return new Actual(
                true,
                state.link().up(),
                state.link().mtu(),
                state.link().addresses().stream()
                        .filter(prefix -> !prefix.address().isLinkLocalAddress())
                        .collect(Collectors.toCollection(TreeSet::new)),
                state.routes().stream()
                        .map(Route::destination)
                        .filter(destination -> !destination.address().isLinkLocalAddress())
                        .collect(Collectors.toCollection(TreeSet::new)),
                wireguard.publicKey(),
                wireguard.listenPort(),
                wireguard.peers(),
                new Forwarding(state.forwards(), new TreeSet<>(state.rules())),
                "",
                wireguard.malformed());
    }
}
