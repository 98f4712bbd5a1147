package dev.weft.agent.kernel;

import dev.weft.agent.os.network.LinkState;
import dev.weft.agent.os.network.Route;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.agent.wireguard.WireGuardState;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.Iterator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The actual state of a WireGuard interface.
 *
 * @param exists whether the interface exists; if not, everything else is empty
 * @param up whether it is switched on
 * @param mtu in bytes
 * @param addresses excluding link-local ones, which the kernel manages
 * @param routes destinations routed through it, excluding link-local ones
 * @param failure why WireGuard does not answer, so that its key and peers are unknown; empty if it does
 */
public record ActualInterface(
        boolean exists,
        boolean up,
        int mtu,
        boolean carriesIpv6,
        SortedSet<IpPrefix> addresses,
        SortedSet<IpPrefix> routes,
        WireGuardState wireguard,
        String failure) {
    public static final ActualInterface ABSENT =
            new ActualInterface(false, false, 0, true, new TreeSet<>(), new TreeSet<>(), WireGuardState.empty(), "");

    static ActualInterface of(LinkState state, WireGuardState wireguard, String failure) {
        return new ActualInterface(
                true,
                state.link().up(),
                state.link().mtu(),
                state.link().carriesIpv6(),
                withoutLinkLocal(state.link().addresses().stream()),
                withoutLinkLocal(state.routes().stream().map(Route::destination)),
                wireguard,
                failure);
    }

    private static SortedSet<IpPrefix> withoutLinkLocal(Stream<IpPrefix> prefixes) {
        return prefixes.filter(prefix -> !prefix.address().isLinkLocalAddress())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Empty until a key is set. */
    public Optional<PublicKey32> publicKey() {
        return wireguard.publicKey();
    }

    public int listenPort() {
        return wireguard.listenPort();
    }

    public SortedMap<PublicKey32, PeerState> peers() {
        return wireguard.peers();
    }

    /** Whether the link, addresses and routes are the same. */
    public boolean hasSameLink(ActualInterface other) {
        return exists == other.exists
                && up == other.up
                && mtu == other.mtu
                && addresses.equals(other.addresses)
                && routes.equals(other.routes);
    }

    boolean isSameAs(ActualInterface other, BiPredicate<PeerState, PeerState> isSamePeer) {
        Iterator<PeerState> others = other.peers().values().iterator();
        for (PeerState peer : peers().values()) {
            if (!others.hasNext() || !isSamePeer.test(peer, others.next())) {
                return false;
            }
        }
        return hasSameLink(other)
                && publicKey().equals(other.publicKey())
                && listenPort() == other.listenPort()
                && failure.equals(other.failure)
                && !others.hasNext();
    }
}
