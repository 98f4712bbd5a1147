package dev.weft.agent.report;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.routing.Ranges;
import java.net.InetAddress;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Replaces the addresses by which a machine could be found. Private ones stay, since many faults lie in their overlap,
 * unless they contain a hardware address.
 */
final class PublicAddresses {
    private static final String GROUP = "[0-9a-f]{1,4}";
    private static final String GROUPS = "(?:" + GROUP + "(?::" + GROUP + "){0,6})?";
    private static final Pattern IPV4 = Pattern.compile("(?<!\\d)\\d{1,3}(?:\\.\\d{1,3}){3}(?!\\d)");
    private static final Pattern IPV6 = Pattern.compile(
            "(?i)(?<![0-9a-z])(?:" + GROUP + "(?::" + GROUP + "){7}|" + GROUPS + "::" + GROUPS + ")(?![0-9a-z])");
    private static final Pattern HARDWARE = Pattern.compile(
            "(?i)(?<![\\w:])(?!00:00:00|ff:ff:ff)[0-9a-f]{2}(?::[0-9a-f]{2}){5}(?![\\w:])|(?<=enx|wlx)[0-9a-f]{12}");

    /** An IPv6 address that was made of a hardware address, or the multicast group that repeats an address's end. */
    private static final Pattern OF_HARDWARE = Pattern.compile(".{22}fffe.{6}|ff020{19}1ff.{6}");

    /** The starts of ranges, which belong to nobody. */
    private static final Pattern ROUND = Pattern.compile("\\d+\\.0\\.0\\.0|\\p{XDigit}+::|64:ff9b::");

    private PublicAddresses() {}

    static String replace(String text, Labels labels) {
        String rest = Labels.replace(IPV4, text, found -> label(found, labels));
        rest = Labels.replace(IPV6, rest, found -> label(found, labels));
        return Labels.replace(HARDWARE, rest, found -> labels.of("mac", found.replace(":", "")));
    }

    private static String label(String text, Labels labels) {
        InetAddress address;
        try {
            address = Endpoint.parseAddress(text);
        } catch (IllegalArgumentException e) {
            return labels.of("invalid-address", text);
        }
        IpPrefix host = IpPrefix.host(address);
        // Of IPv6's special ranges, one holds hardware addresses, and another those that NAT64 translates.
        boolean isSpecial = host.isIpv4()
                ? Ranges.UNROUTABLE.stream().anyMatch(range -> range.contains(host))
                : address.isAnyLocalAddress() || address.isLoopbackAddress() || address.isMulticastAddress();
        if (!OF_HARDWARE.matcher(HexFormat.of().formatHex(address.getAddress())).matches()
                && (isSpecial || Ranges.isPrivate(host) || ROUND.matcher(text).matches())) {
            return text;
        }
        return labels.of(host.isIpv4() ? "ipv4" : address.isLinkLocalAddress() ? "link-local" : "ipv6", host);
    }
}
