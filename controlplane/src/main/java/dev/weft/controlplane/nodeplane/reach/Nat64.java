package dev.weft.controlplane.nodeplane.reach;

import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.AddressBytes;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.underlay.Translation;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Embeds public IPv4 addresses in the prefix of the network's translator (RFC 6052).
 *
 * @param routed the IPv4 ranges that need no translator, among them the mesh's
 */
public record Nat64(IpPrefix prefix, List<IpPrefix> routed) implements Translation {

    /** It has only IPv4 addresses, so any IPv6 address was made up by a DNS64 resolver (RFC 7050). */
    public static final String NAME = "ipv4only.arpa.";

    /** The two addresses of that name. */
    public static final IpPrefix OF_NAME = IpPrefix.parse("192.0.0.170/31");

    /** The longest first: a prefix may happen to contain the address, but the bytes after the address are zero. */
    private static final List<Integer> LENGTHS = List.of(96, 64, 56, 48, 40, 32);

    private static final IpPrefix NOT_UNICAST = IpPrefix.parse("224.0.0.0/3");
    private static final int RESERVED_BYTE = 8;
    private static final int IPV4_BYTES = 4;

    /** The prefixes that the addresses of {@link #NAME} reveal. */
    public static List<IpPrefix> prefixesIn(List<InetAddress> answers) {
        return answers.stream()
                .filter(answer ->
                        answer instanceof Inet6Address && !answer.isMulticastAddress() && !answer.isLinkLocalAddress())
                .flatMap(answer -> LENGTHS.stream()
                        .filter(length -> OF_NAME.contains(extract(answer, length)))
                        .limit(1)
                        .map(length -> new IpPrefix(answer, length).network()))
                .distinct()
                .toList();
    }

    /** Whether only a translator can lead to the address. One in a private range would be a stranger's. */
    public static boolean isNeededFor(InetAddress address, List<IpPrefix> routed) {
        return address instanceof Inet4Address
                && !Contact.isPrivate(new Endpoint(address, 1))
                && !NOT_UNICAST.contains(address)
                && !address.isAnyLocalAddress()
                && !OF_NAME.contains(address)
                && routed.stream().noneMatch(range -> range.contains(address));
    }

    /** Whether a member is seen through a translator, even one whose prefix is not known yet, or not any more. */
    static boolean standsFor(Endpoint seen, List<Endpoint> announced) {
        return seen.address() instanceof Inet6Address
                && LENGTHS.stream()
                        .map(length -> extract(seen.address(), length))
                        .anyMatch(embedded ->
                                announced.stream().map(Endpoint::address).anyMatch(embedded::equals));
    }

    @Override
    public InetAddress outward(InetAddress announced) {
        if (!isNeededFor(announced, routed)) {
            return announced;
        }
        byte[] bytes = prefix.address().getAddress();
        for (int index = 0; index < IPV4_BYTES; index++) {
            bytes[position(index, prefix.prefixLength())] = announced.getAddress()[index];
        }
        return AddressBytes.toAddress(bytes);
    }

    @Override
    public InetAddress inward(InetAddress source) {
        InetAddress embedded = prefix.contains(source) ? extract(source, prefix.prefixLength()) : source;
        // Nothing from outside may pass for a packet from the mesh or from loopback.
        return outward(embedded).equals(source) ? embedded : source;
    }

    /** A peer's endpoints for WireGuard. The translated ones follow those that are likely to work by themselves. */
    public List<Endpoint> forWireGuard(List<Endpoint> announced) {
        return announced.stream()
                .sorted(Comparator.comparingInt(this::rank))
                .map(endpoint -> new Endpoint(outward(endpoint.address()), endpoint.port()))
                .distinct()
                .toList();
    }

    private int rank(Endpoint endpoint) {
        if (isNeededFor(endpoint.address(), routed)) {
            return 1;
        }
        return Contact.isPrivate(endpoint) && !endpoint.address().isLoopbackAddress() ? 2 : 0;
    }

    /** The paths for the control plane, which would otherwise have members announce addresses that work only here. */
    public DataPath forControlPlane(DataPath path) {
        SortedMap<NodeId, Endpoint> sessions = new TreeMap<>(path.sessions());
        sessions.replaceAll((member, at) -> new Endpoint(inward(at.address()), at.port()));
        return new DataPath(
                sessions, path.unreached(), path.indirect(), path.quiet(), path.mtu(), path.onDemand(), path.dead());
    }

    private static InetAddress extract(InetAddress address, int length) {
        byte[] bytes = new byte[IPV4_BYTES];
        for (int index = 0; index < IPV4_BYTES; index++) {
            bytes[index] = address.getAddress()[position(index, length)];
        }
        return AddressBytes.toAddress(bytes);
    }

    private static int position(int index, int length) {
        int first = length / Byte.SIZE;
        return first <= RESERVED_BYTE && first + index >= RESERVED_BYTE ? first + index + 1 : first + index;
    }
}
