package dev.weft.agent.reconcile.desired;

import dev.weft.agent.os.network.Lookup;
import dev.weft.agent.os.network.Route;
import dev.weft.agent.routing.ForwardingFaults;
import dev.weft.controlplane.identity.AddressBytes;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.Ranges;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Asks the kernel which way sample packets and their replies would take. Other programs' rules, tables and settings can
 * get in the way in more forms than any listing shows.
 *
 * @param kernel see {@link dev.weft.agent.os.network.NetworkState#deviceFor}
 */
public record WayCheck(DesiredState desired, Function<Lookup, Optional<String>> kernel) {
    /** A wide offer may consist of many networks, and counts as carried if one of these is. */
    static final int MAX_NETWORKS = 8;

    /** Public addresses to which no host has a route of its own. */
    private static final List<IpPrefix> INTERNET = List.of(IpPrefix.parse("9.0.0.1"), IpPrefix.parse("2a00::1"));

    /**
     * Why packets do not pass.
     *
     * @param cause for the other members; see {@link ForwardingFaults}
     */
    public record Fault(String cause, String evidence) {}

    private RoutingLayout layout() {
        return desired.routing();
    }

    private String mesh() {
        return layout().names().meshInterface();
    }

    public Optional<Fault> ofRoute(Offer route) {
        boolean isAttached = layout().host().attached().contains(route.lan());
        Set<String> devices = layout().devicesTo(route);
        List<Optional<Fault>> faults = Stream.concat(
                        layout().host().routes().stream()
                                .map(Route::destination)
                                .filter(route.lan()::contains),
                        Stream.of(route.lan()))
                .distinct()
                .flatMap(network -> hostIn(network).stream())
                .limit(MAX_NETWORKS)
                .map(host -> fromMember(host, device -> !isAttached || devices.contains(device)))
                .toList();
        return faults.isEmpty() || faults.contains(Optional.<Fault>empty()) ? Optional.empty() : faults.get(0);
    }

    public Optional<Fault> ofExit(boolean ipv4) {
        return fromMember(INTERNET.get(ipv4 ? 0 : 1), device -> !device.equals(mesh()));
    }

    public Optional<Fault> ofGuests(boolean ipv4) {
        return layout().topology().addresses(layout().topology().ownGuests()).stream()
                .filter(guest ->
                        guest.isIpv4() == ipv4 && !layout().host().essentials().contains(guest))
                .findFirst()
                .flatMap(guest -> fromMember(guest, layout().names().guestInterface()::equals));
    }

    /** Where this machine's own packets for a range or the internet go, unless they enter the mesh. */
    public Optional<String> besideMesh(IpPrefix range) {
        Stream<IpPrefix> parts = Stream.of(range);
        for (IpPrefix own : layout().winningNetworks()) {
            parts = parts.flatMap(part -> part.minus(own).stream());
        }
        return (range.prefixLength() == 0 ? Stream.of(INTERNET.get(0)) : parts.flatMap(part -> hostIn(part).stream()))
                .limit(1)
                .flatMap(host -> Stream.concat(
                        Stream.of(Lookup.own(host.address())),
                        layout().addresses().stream()
                                .filter(own -> own.isIpv4() == host.isIpv4())
                                .map(own -> new Lookup(host.address(), own.address(), "", 0))))
                .flatMap(packet -> kernel.apply(packet).stream())
                .filter(device -> !device.equals(mesh()))
                .findFirst()
                .map(WayCheck::fate);
    }

    private Optional<Fault> fromMember(IpPrefix host, Predicate<String> isRight) {
        InetAddress member = sender(host.isIpv4()).orElse(null);
        String out = member == null
                ? null
                : kernel.apply(new Lookup(host.address(), member, mesh(), Marks.ADMITTED))
                        .orElse(null);
        if (member == null || out == null) {
            return Optional.empty();
        }
        String packets = "packets for " + (INTERNET.contains(host) ? "the internet" : Ranges.text(host));
        if (out.equals(Lookup.REFUSED)) {
            return Optional.of(new Fault(ForwardingFaults.NO_ROUTE, packets + " " + fate(out)));
        } else if (!isRight.test(out)) {
            return Optional.of(new Fault(ForwardingFaults.MISROUTED, packets + " " + fate(out)));
        } else if (layout().host().routes().stream()
                .anyMatch(route -> route.device().equals(out) && !route.hasCarrier())) {
            return Optional.of(new Fault(ForwardingFaults.NO_ROUTE, packets + " " + fate(out) + ", which has no link"));
        }
        return kernel.apply(new Lookup(member, host.address(), out, Marks.ADMITTED))
                .filter(back -> !back.equals(mesh()))
                .map(back -> new Fault(ForwardingFaults.MISROUTED, "the replies to " + packets + " " + fate(back)));
    }

    private static String fate(String device) {
        return device.equals(Lookup.REFUSED) ? "are refused, or have no route" : "would leave by " + device;
    }

    /** The address of a member that has a tunnel. */
    private Optional<InetAddress> sender(boolean ipv4) {
        IpPrefix range = layout().topology().mesh().get(ipv4 ? 0 : 1);
        return desired.mesh().peers().values().stream()
                .flatMap(peer -> peer.allowedIps().stream())
                .filter(address ->
                        range.contains(address) && !layout().collision().lost().contains(address))
                .map(IpPrefix::address)
                .findFirst();
    }

    /** One of the first two hosts of a network that is not this machine. */
    private Optional<IpPrefix> hostIn(IpPrefix network) {
        return Stream.of(1, 2, 0)
                .map(number -> {
                    byte[] address = network.address().getAddress();
                    address[address.length - 1] = (byte) (address[address.length - 1] | number);
                    return IpPrefix.host(AddressBytes.toAddress(address));
                })
                .filter(host ->
                        network.contains(host) && !layout().host().addresses().contains(host))
                .findFirst();
    }
}
