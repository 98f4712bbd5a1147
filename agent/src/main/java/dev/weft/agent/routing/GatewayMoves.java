package dev.weft.agent.routing;

import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.invite.NamedEndpoint;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.routing.DialledAddress;
import dev.weft.controlplane.routing.GatewayPlace;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Ranges;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the guests that this gateway has left behind by a move, among those whose configuration the ledger does not
 * describe. They are taken to dial what Weft writes by default, until they connect.
 */
public final class GatewayMoves {
    /** The guests' peers at the last look. Only a later handshake shows that a guest has found the present address. */
    private Map<PublicKey32, PeerState> seen = Map.of();

    /** What this machine has to state now, if anything. The ledger is copied only for the first statement. */
    public Optional<GatewayPlace> due(
            Snapshot snapshot, Map<PublicKey32, PeerState> peers, Supplier<List<Entry>> ledger) {
        Map<PublicKey32, PeerState> before = seen;
        seen = peers;
        View view = snapshot.view();
        List<Fact<Guest>> guests = Guest.in(view).stream()
                .filter(guest -> guest.value().gateway().equals(snapshot.self())
                        && guest.value().dialled() == null)
                .toList();
        Member self = view.member(snapshot.self()).orElse(null);
        GatewayPlace here =
                self == null ? null : place(self.endpoints(), self.services()).orElse(null);
        if (guests.isEmpty() || self == null || here == null) {
            return Optional.empty();
        }
        Optional<GatewayPlace> stated = GatewayPlace.of(self.id(), view);
        List<Entry> entries = stated.isEmpty() ? ledger.get() : List.of();
        BigInteger missed = BigInteger.ZERO;
        boolean isNamed = here.isNamed();
        for (Fact<Guest> fact : guests) {
            Guest guest = fact.value();
            GatewayPlace known = stated.or(() -> placeWhenSigned(fact, entries)).orElse(here);
            boolean hasMoved = hasLeft(known, self);
            isNamed &= known.isNamed() || hasMoved;
            if ((hasMoved && !known.isNamed())
                    || (known.misses(guest) && !hasConnected(before.get(guest.key()), peers.get(guest.key())))) {
                missed = missed.setBit(guest.number());
            }
        }
        // Behind a NAT, the outer address is unknown for a moment after each start.
        InetAddress address = stated.filter(place -> !hasLeft(place, self))
                .map(GatewayPlace::address)
                .filter(former -> !Ranges.isPrivate(IpPrefix.host(former)))
                .orElse(here.address());
        return Optional.of(new GatewayPlace(address, isNamed, missed)).filter(now -> !stated.equals(Optional.of(now)));
    }

    private static boolean hasLeft(GatewayPlace place, Member self) {
        return new DialledAddress(place.address(), true).replacementAt(self).isPresent();
    }

    private static boolean hasConnected(@Nullable PeerState before, @Nullable PeerState now) {
        return before != null
                && now != null
                && now.hasHandshake()
                && now.latestHandshakeSeconds() != before.latestHandshakeSeconds();
    }

    private static Optional<GatewayPlace> place(List<Endpoint> endpoints, List<Service> services) {
        return GuestEndpoint.bestAddress(endpoints)
                .map(best -> new GatewayPlace(
                        best.address(), NamedEndpoint.wireguardIn(services).isPresent(), BigInteger.ZERO));
    }

    /** By the gateway's announcement of that time or, if that has been pruned, by the oldest that is left. */
    private static Optional<GatewayPlace> placeWhenSigned(Fact<Guest> guest, List<Entry> entries) {
        long signed = entries.stream()
                .filter(entry -> entry.ref().equals(guest.entry()))
                .mapToLong(Entry::time)
                .findFirst()
                .orElse(0);
        Optional<GatewayPlace> found = Optional.empty();
        for (Entry entry : entries) {
            if (entry.author().equals(guest.value().gateway())
                    && (found.isEmpty() || entry.time() <= signed)
                    && EventCodec.decode(entry) instanceof Event.Announced announced) {
                found = place(announced.endpoints(), announced.services());
            }
        }
        return found;
    }
}
