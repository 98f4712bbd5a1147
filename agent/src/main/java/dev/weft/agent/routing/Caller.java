package dev.weft.agent.routing;

import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.GuestState;
import dev.weft.controlplane.routing.LostAddresses;
import dev.weft.controlplane.routing.OfferedRoute;
import dev.weft.controlplane.rules.MemberNames;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The member or guest at the other end of a TCP connection. The ledger says whose address it is, but anybody can put
 * that into a packet. The proof is that replies go to the holder's WireGuard key, so nobody else completes a handshake.
 *
 * @param gateway null for a member
 */
public record Caller(NodeId id, String name, @Nullable NodeId gateway) {
    /** Says why an address proves nothing. */
    public static final class UnprovenException extends Exception {
        private static final long serialVersionUID = 1L;

        private UnprovenException(InetAddress address, String reason) {
            super(address.getHostAddress() + " " + reason);
        }
    }

    /** @param peer the WireGuard peer that gets this machine's packets for the address; empty if none does */
    public static Caller at(InetAddress address, Optional<PublicKey32> peer, Snapshot snapshot, long epochSeconds)
            throws UnprovenException {
        if (snapshot.standing() != Snapshot.Standing.MEMBER) {
            throw new UnprovenException(
                    address, "cannot be identified while this machine is not a member; see 'weft status'");
        }
        Optional<Member> member = snapshot.view().members().stream()
                .filter(one -> one.hasAddress(address))
                .max(Comparator.comparing(MemberNames::isCurrent));
        return member.isPresent()
                ? member(member.get(), address, peer, snapshot)
                : guest(address, peer, snapshot, epochSeconds);
    }

    private static Caller member(Member member, InetAddress address, Optional<PublicKey32> peer, Snapshot snapshot)
            throws UnprovenException {
        String doubt;
        if (!MemberNames.isCurrent(member)) {
            doubt = member.status() == MemberStatus.LEFT ? "it has left" : "it was revoked";
        } else if (member.id().equals(snapshot.self())) {
            doubt = "that is this machine, where a local proxy may be calling for anybody; call from another member";
        } else if (address.equals(member.meshIp4())
                && !address.equals(LostAddresses.reaching(member, snapshot.self(), snapshot.view()))) {
            doubt = "another network shares the IPv4 range, here or there; connect over IPv6";
        } else {
            doubt = pathDoubt(peer, member.wireguardKey());
        }
        if (!doubt.isEmpty()) {
            throw new UnprovenException(address, "belongs to " + member.name() + ", but " + doubt);
        }
        return new Caller(member.id(), member.name(), null);
    }

    private static Caller guest(InetAddress address, Optional<PublicKey32> peer, Snapshot snapshot, long epochSeconds)
            throws UnprovenException {
        View view = snapshot.view();
        IpPrefix host = IpPrefix.host(address);
        Fact<Guest> fact = Guest.in(view).stream()
                .filter(one -> one.value().addresses(view).contains(host))
                .findFirst()
                .orElseThrow(() -> new UnprovenException(address, stranger(address, view)));
        Guest guest = fact.value();
        // A gateway that has heard only of another claimant still lets that one in.
        List<String> rivals = view.facts().of(Guest.TOPIC).stream()
                .filter(other ->
                        other.value().number() == guest.number() && !other.key().equals(fact.key()))
                .map(Fact::key)
                .toList();
        GuestState state = GuestState.of(fact, view, epochSeconds);
        String doubt;
        if (state != GuestState.VALID) {
            doubt = state.cause(guest) + "; an owner can run '" + state.remedy(guest, view) + "'";
        } else if (!rivals.isEmpty()) {
            doubt = "another guest was given it too; an owner can run 'weft guest remove " + rivals.get(0) + "'";
        } else if (guest.gateway().equals(snapshot.self())) {
            doubt = pathDoubt(peer, guest.key());
        } else {
            doubt = pathDoubt(peer, view.member(guest.gateway()).orElseThrow().wireguardKey());
        }
        if (!doubt.isEmpty()) {
            throw new UnprovenException(address, "belongs to " + guest.name() + ", but " + doubt);
        }
        return new Caller(guest.id(), guest.name(), guest.gateway());
    }

    private static String pathDoubt(Optional<PublicKey32> peer, PublicKey32 expected) {
        if (peer.isEmpty()) {
            return "no tunnel carries replies to it: it is offline or cut off, or another route takes them; see"
                    + " 'weft status'";
        }
        return peer.get().equals(expected)
                ? ""
                : "its packets arrive under another key, whose holder could forge them; see 'weft members'";
    }

    private static String stranger(InetAddress address, View view) {
        String routers = OfferedRoute.approvedRoutes(view)
                .filter(route -> route.offer().range().contains(address))
                .map(route -> new MemberNames(view).of(route.router()))
                .distinct()
                .collect(Collectors.joining(" and "));
        return routers.isEmpty()
                ? "is not the mesh address of a member or a guest; 'weft members' lists those"
                : "is in a network behind " + routers + ", whose hosts have no keys that prove who they are";
    }
}
