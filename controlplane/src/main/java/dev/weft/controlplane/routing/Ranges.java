package dev.weft.controlplane.routing;

import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.AddressBytes;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.Ipv6Range;
import java.util.List;
import java.util.stream.Stream;

/** The address ranges that routes, guests and exits must respect. */
public final class Ranges {
    /** The ranges of private networks and of carriers' NATs. */
    public static final List<IpPrefix> PRIVATE =
            of("10.0.0.0/8", "100.64.0.0/10", "172.16.0.0/12", "192.168.0.0/16", "fc00::/7");

    /** Never forwarded: loopback, multicast, and link-local addresses, which include a cloud's metadata service. */
    public static final List<IpPrefix> UNROUTABLE =
            of("0.0.0.0/8", "127.0.0.0/8", "169.254.0.0/16", "224.0.0.0/3", "::/8", "fe80::/10", "ff00::/8");

    public static final List<IpPrefix> EVERYTHING = of("0.0.0.0/0", "::/0");

    private static final int GUEST_PREFIX_LENGTH = 24;

    private Ranges() {}

    private static List<IpPrefix> of(String... texts) {
        return Stream.of(texts).map(IpPrefix::parse).toList();
    }

    /** The members' ranges: IPv4, then IPv6. */
    public static List<IpPrefix> mesh(View view) {
        return List.of(
                view.ipv4Range().toPrefix(), new IpPrefix(view.ipv6Range().first(), Ipv6Range.PREFIX_LENGTH));
    }

    /**
     * The guests' ranges: IPv4, then IPv6. They lie outside the members', from which an older agent could give any
     * address to a newcomer, and follow from the network's id, so that two networks rarely share them.
     */
    public static List<IpPrefix> guests(View view) {
        byte third = view.network().toBytes()[0];
        IpPrefix ipv4 = guestRange(10, 254, third);
        byte[] ipv6 = view.ipv6Range().first().getAddress();
        ipv6[Ipv6Range.PREFIX_LENGTH / Byte.SIZE - 1] ^= 1;
        return List.of(
                ipv4.overlaps(view.ipv4Range().toPrefix()) ? guestRange(172, 31, third) : ipv4,
                new IpPrefix(AddressBytes.toAddress(ipv6), Ipv6Range.PREFIX_LENGTH));
    }

    private static IpPrefix guestRange(int first, int second, byte third) {
        return new IpPrefix(
                AddressBytes.toAddress(new byte[] {(byte) first, (byte) second, third, 0}), GUEST_PREFIX_LENGTH);
    }

    /** The ranges of the approved routes, without those that lie within another. */
    public static List<IpPrefix> routed(View view) {
        List<IpPrefix> all = OfferedRoute.approvedRoutes(view)
                .map(route -> route.offer().range())
                .distinct()
                .toList();
        return all.stream()
                .filter(range -> all.stream().noneMatch(wide -> !wide.equals(range) && wide.contains(range)))
                .toList();
    }

    public static boolean isPrivate(IpPrefix range) {
        return PRIVATE.stream().anyMatch(wide -> wide.contains(range));
    }

    /**
     * Reads a range as a user writes it; an address alone is a range of one.
     *
     * @throws IllegalArgumentException if it is none, or has bits set after its prefix
     */
    public static IpPrefix parse(String text) {
        IpPrefix range;
        try {
            range = IpPrefix.parse(text.strip());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("'" + text + "' is not an address or a range like 192.168.1.0/24", e);
        }
        if (!range.equals(range.network())) {
            throw new IllegalArgumentException(
                    text.strip() + " has host bits set: did you mean " + text(range.network()) + "?");
        }
        return range;
    }

    /** A range as people write it: without the length of a single address, and with IPv6's zeros left out. */
    public static String text(IpPrefix range) {
        String address = range.address().getHostAddress();
        return (range.isIpv4() ? address : address.replaceFirst("(^|:)0(:0)+($|:)", "::"))
                + (range.equals(IpPrefix.host(range.address())) ? "" : "/" + range.prefixLength());
    }
}
