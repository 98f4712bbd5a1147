package dev.weft.agent.http.console;

import dev.weft.agent.routing.Caller;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.GuestState;
import dev.weft.controlplane.routing.LostAddresses;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.Protocol;
import dev.weft.controlplane.rules.Rulebook;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Optional;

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
     * Whether the device's gateway could take the session over and would gain by it, and the owner has not accepted it.
     * HTTP is plain inside the tunnels, so a gateway sees the secret, and can send from the address.
     */
    boolean hasUntrustedGateway() {
        return device.asGuest() != null
                && !snapshot.view().owners().contains(hop.id())
                && !device.trusted().contains(hop.id());
    }

    /** Returns if only the device can have completed a TCP handshake from its address, or its gateway. */
    void prove(Optional<PublicKey32> peer, long epochSeconds) throws Caller.UnprovenException {
        if (!Caller.at(address, peer, snapshot, epochSeconds).id().equals(device.id())) {
            throw new IllegalStateException(address + " has two holders");
        }
    }
}
