package dev.weft.controlplane.routing;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.identity.IpPrefix;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/**
 * The bare address by which a guest's configuration names its gateway. A device cannot learn another.
 *
 * @param wasAnnounced whether the gateway announced it at the time; otherwise nobody can tell when it is out of date
 */
public record DialledAddress(InetAddress address, boolean wasAnnounced) {
    /** Stands for a DNS name, which follows the gateway. */
    public static final DialledAddress NAME = new DialledAddress(Endpoint.parseAddress("0.0.0.0"), false);

    /** For a configuration that is written now. */
    public static DialledAddress of(InetAddress address, Member gateway) {
        return new DialledAddress(
                address, gateway.endpoints().stream().map(Endpoint::address).anyMatch(address::equals));
    }

    /**
     * The address that the gateway has in place of this one. A gateway behind a NAT may not know its outer address yet,
     * so only one of the same kind counts.
     */
    public Optional<InetAddress> replacementAt(Member gateway) {
        IpPrefix dialled = IpPrefix.host(address);
        List<InetAddress> alike = gateway.endpoints().stream()
                .map(Endpoint::address)
                .filter(other -> IpPrefix.host(other).isIpv4() == dialled.isIpv4()
                        && Ranges.isPrivate(IpPrefix.host(other)) == Ranges.isPrivate(dialled))
                .toList();
        return wasAnnounced && !alike.contains(address) ? alike.stream().findFirst() : Optional.empty();
    }
}
