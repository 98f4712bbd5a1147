package dev.weft.agent.http.console;

import dev.weft.agent.routing.Caller;
import dev.weft.agent.routing.ReadableRelay;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.GuestState;
import dev.weft.controlplane.routing.LostAddresses;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.Protocol;
import dev.weft.controlplane.rules.Rulebook;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a device's packets reach this machine at one moment, and who else could send them.
 *
 * @param hop the member at the other end of this machine's tunnel: the device itself, or its gateway, which may be this
 *     machine
 * @param own this machine's address, at which the device finds the console
 * @param address the device's, of the same family
 */
record DevicePath(Snapshot snapshot, Device device, Member hop, InetAddress own, InetAddress address) {
    /** Empty if the device has left, or was revoked, replaced, removed, renewed or moved, or has expired. */
    static Optional<DevicePath> of(Device device, Snapshot snapshot, long epochSeconds) {
        View view = snapshot.view();
        Device.AsGuest then = device.asGuest();
        Member self = view.member(snapshot.self()).orElse(null);
        Member hop = view.member(then == null ? device.id() : then.gateway()).orElse(null);
        if (self == null || hop == null || !MemberNames.isCurrent(hop)) {
            return Optional.empty();
        }
        boolean isIpv4 = LostAddresses.reaching(self, hop.id(), view) instanceof Inet4Address
                && LostAddresses.reaching(hop, self.id(), view) instanceof Inet4Address;
        Optional<InetAddress> address = then == null
                ? Optional.of(addressOf(hop, isIpv4))
                : Guest.in(view).stream()
                        .filter(fact -> fact.value().id().equals(device.id()))
                        .filter(fact -> then.equals(new Device.AsGuest(
                                fact.value().key(), fact.value().gateway())))
                        .filter(fact -> GuestState.of(fact, view, epochSeconds) == GuestState.VALID)
                        .map(fact ->
                                fact.value().addresses(view).get(isIpv4 ? 0 : 1).address())
                        .findFirst();
        return address.map(found -> new DevicePath(snapshot, device, hop, addressOf(self, isIpv4), found));
    }

    private static InetAddress addressOf(Member member, boolean isIpv4) {
        InetAddress ipv4 = member.meshIp4();
        return isIpv4 && ipv4 != null ? ipv4 : member.meshIp6();
    }

    boolean isOpenUnder(Rulebook rulebook, int port) {
        return rulebook.into(snapshot.self()).from(device.id()).contains(Protocol.TCP, port);
    }

    boolean isOwnGuest() {
        return hop.id().equals(snapshot.self());
    }

    /**
     * The machines that could take the session over and would gain by it, unless the owner has accepted them. HTTP is
     * plain inside the tunnels, so a gateway and a readable relay see the secret, and can send from the address.
     *
     * @param peer the key that gets this machine's packets for the device, if that was looked up
     */
    List<Member> strangers(Optional<PublicKey32> peer) {
        View view = snapshot.view();
        Stream<Member> gateway = Stream.of(hop).filter(member -> device.asGuest() != null);
        return Stream.of(gateway, ReadableRelay.to(hop.id(), snapshot).stream(), relayWith(peer).stream())
                .flatMap(members -> members)
                .filter(member -> !view.owners().contains(member.id()))
                .filter(member -> !device.trusted().contains(member.id()))
                .distinct()
                .toList();
    }

    /** Any member can announce another one's key, so the key alone must not make a relay pass for an owner. */
    private Optional<Member> relayWith(Optional<PublicKey32> peer) {
        NodeId relay = snapshot.reach().relays().get(hop.id());
        return Optional.ofNullable(relay)
                .flatMap(snapshot.view()::member)
                .filter(member -> peer.filter(member.wireguardKey()::equals).isPresent());
    }

    /**
     * Returns if only the device can have completed a TCP handshake from its address, or a machine that carries it and
     * that the caller has judged by {@link #strangers}.
     */
    void prove(Optional<PublicKey32> peer, long epochSeconds) throws Caller.UnprovenException {
        Optional<PublicKey32> end = relayWith(peer).isPresent() ? Optional.of(hop.wireguardKey()) : peer;
        if (!Caller.at(address, end, snapshot, epochSeconds).id().equals(device.id())) {
            throw new IllegalStateException(address + " has two holders");
        }
    }
}
