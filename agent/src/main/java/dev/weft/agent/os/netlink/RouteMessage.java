package dev.weft.agent.os.netlink;

import dev.weft.agent.os.LibC;
import dev.weft.agent.os.network.Ipv4Settings;
import dev.weft.agent.os.network.LinkProperties;
import dev.weft.agent.os.network.Route;
import dev.weft.agent.os.network.Rule;
import dev.weft.agent.os.network.TableRoute;
import dev.weft.controlplane.identity.IpPrefix;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * A kernel report that a link, address or route exists or was removed. Irrelevant or unrecognized messages are ignored,
 * since the kernel may be newer than this code.
 */
sealed interface RouteMessage {
    int LINK_NAME = 3;
    int ROUTE_TO = 1;
    int ROUTE_OUT = 4;
    int ROUTE_GATEWAY = 5;
    int ROUTE_METRIC = 6;
    int ROUTE_SOURCE = 7;
    int ROUTE_METRICS = 8;
    int METRIC_MTU = 2;
    int ROUTE_TABLE = 15;
    int KERNEL_PROTOCOL = 2;
    int SCOPE_LINK = 253;

    /** RTN_UNICAST and RTN_UNREACHABLE. */
    int UNICAST = 1;

    int UNREACHABLE = 7;

    /** RTN_BLACKHOLE, _UNREACHABLE, _PROHIBIT and _THROW. Each may replace a route, whose end is then not reported. */
    Set<Integer> DEAD_ENDS = Set.of(6, UNREACHABLE, 8, 9);

    /** The metric that the kernel gives an IPv6 route that names none. */
    int DEFAULT_IPV6_METRIC = 1_024;

    int FAMILY_DETAILS = 26;
    int RULE_PROTOCOL = 21;
    int IPV4_SETTINGS = 1;
    int FORWARDING = 1;
    int RP_FILTER = 8;
    int SOURCE_MARK = 24;
    /** NETCONFA_FORWARDING and NETCONFA_RP_FILTER. */
    int ALL_FORWARDING = 2;

    int ALL_RP_FILTER = 3;
    int IPV6_SETTINGS = 2;
    int IPV6_DISABLED = 26;

    /** The index of the interface; 0 when there is none, or several. */
    int index();

    /** A link; {@code up} says whether it is switched on. */
    record OfLink(
            int index, String name, boolean up, boolean loopback, int mtu, Ipv4Settings ipv4, LinkProperties properties)
            implements RouteMessage {}

    /** An interface address; see {@link LinkProperties} for {@code isTransient}. */
    record OfAddress(int index, IpPrefix address, boolean isTransient) implements RouteMessage {}

    /** A routing rule. */
    record OfRule(Rule rule) implements RouteMessage {
        @Override
        public int index() {
            return 0;
        }
    }

    /** A unicast route or a dead end of any table; see {@link TableRoute} and {@link Route}. */
    record OfRoute(
            int index,
            int type,
            IpPrefix destination,
            int table,
            int mtu,
            int metric,
            boolean hasCarrier,
            boolean isOfKernel,
            boolean isOnLink,
            Optional<InetAddress> gateway)
            implements RouteMessage {
        Route through(String device) {
            return new Route(destination, device, table, hasCarrier, metric, gateway.orElse(null));
        }
    }

    /** Reads one message. */
    static Optional<RouteMessage> read(NetlinkMessage message) {
        try {
            return switch (message.type()) {
                case 16, 17 -> link(message);
                case 20, 21 -> address(message);
                case 24, 25 -> route(message);
                case 32, 33 -> rule(message);
                default -> Optional.empty();
            };
        } catch (IndexOutOfBoundsException e) {
            return Optional.empty();
        }
    }

    /** struct ifinfomsg: family, padding, type, index, flags, change. */
    private static Optional<RouteMessage> link(NetlinkMessage message) {
        Map<Integer, ByteBuffer> attributes = message.attributes(16);
        int index = message.payload().getInt(4);
        int flags = message.payload().getInt(8);
        // Bridges report their ports a second time, under their own address family.
        return message.payload().get(0) != 0
                ? Optional.empty()
                : NetlinkMessage.text(attributes, LINK_NAME)
                        .map(name -> new OfLink(
                                index,
                                name,
                                (flags & 1) != 0,
                                (flags & 8) != 0,
                                NetlinkMessage.number(attributes, 4).orElse(0),
                                new Ipv4Settings(
                                        isIpv4SettingOn(attributes, FORWARDING),
                                        isIpv4SettingOn(attributes, RP_FILTER),
                                        isIpv4SettingOn(attributes, SOURCE_MARK)),
                                properties(attributes)));
    }

    /** IFLA_LINKINFO with IFLA_INFO_KIND, IFLA_MASTER, and IFLA_LINK without IFLA_LINK_NETNSID. */
    private static LinkProperties properties(Map<Integer, ByteBuffer> attributes) {
        String kind = Optional.ofNullable(attributes.get(18))
                .map(NetlinkMessage::nested)
                .flatMap(info -> NetlinkMessage.text(info, 1))
                .orElse("");
        return new LinkProperties(
                kind,
                NetlinkMessage.number(attributes, 10).orElse(0),
                kind.equals("veth") && attributes.containsKey(5) && !attributes.containsKey(37),
                // A link without IPv6 settings has no IPv6.
                setting(attributes, LibC.AF_INET6, IPV6_SETTINGS, IPV6_DISABLED).orElse(1) == 0,
                Set.of());
    }

    /** The IPv4 settings are numbered from 1. */
    private static boolean isIpv4SettingOn(Map<Integer, ByteBuffer> attributes, int number) {
        return setting(attributes, LibC.AF_INET, IPV4_SETTINGS, number - 1).orElse(0) != 0;
    }

    /** A family's settings are an int array. */
    private static Optional<Integer> setting(Map<Integer, ByteBuffer> attributes, int family, int array, int index) {
        return Optional.ofNullable(attributes.get(FAMILY_DETAILS))
                .map(details -> NetlinkMessage.nested(details).get(family))
                .map(ofFamily -> NetlinkMessage.nested(ofFamily).get(array))
                .filter(settings -> settings.remaining() >= (index + 1) * Integer.BYTES)
                .map(settings -> settings.getInt(index * Integer.BYTES));
    }

    /**
     * struct fib_rule_hdr: family, destination length, source length, tos, table, 2 reserved, action, flags. The
     * attributes are FRA_SRC, _FWMARK and _FWMASK, _UID_RANGE, _IP_PROTO, _SPORT_RANGE, _GOTO and _SUPPRESS_PREFIXLEN.
     */
    private static Optional<RouteMessage> rule(NetlinkMessage message) {
        Map<Integer, ByteBuffer> attributes = message.attributes(12);
        int length = Byte.toUnsignedInt(message.payload().get(1));
        int sourceLength = Byte.toUnsignedInt(message.payload().get(2));
        Optional<IpPrefix> destination = prefix(message, attributes.get(1), length);
        if (length > 0 && destination.isEmpty()) {
            return Optional.empty();
        }
        StringJoiner effect = new StringJoiner(" ");
        // FIB_RULE_INVERT
        if ((message.payload().getInt(8) & 0x2) != 0) {
            effect.add("not");
        }
        prefix(message, attributes.get(2), sourceLength).ifPresent(source -> effect.add("from " + source));
        NetlinkMessage.number(attributes, 10)
                .ifPresent(mark -> effect.add("fwmark 0x%x/0x%x"
                        .formatted(mark, NetlinkMessage.number(attributes, 16).orElse(-1))));
        Optional.ofNullable(attributes.get(20))
                .ifPresent(users -> effect.add("uidrange " + Integer.toUnsignedString(users.getInt(0)) + "-"
                        + Integer.toUnsignedString(users.getInt(4))));
        Optional.ofNullable(attributes.get(22)).ifPresent(protocol -> effect.add("ipproto " + protocol.get(0)));
        Optional.ofNullable(attributes.get(23))
                .ifPresent(ports -> effect.add("sport " + Short.toUnsignedInt(ports.getShort(0))));
        int table = table(message, attributes);
        switch (message.payload().get(7)) {
            case 1 -> effect.add(table == TableRoute.MAIN ? Rule.LOOKUP_MAIN : "lookup " + table);
            case 2 -> effect.add("goto " + NetlinkMessage.number(attributes, 4).orElse(0));
            case 3 -> effect.add(Rule.NOP);
            case 8 -> effect.add(Rule.PROHIBIT);
            default -> {
                return Optional.empty();
            }
        }
        NetlinkMessage.number(attributes, 14)
                .filter(limit -> limit >= 0)
                .ifPresent(limit -> effect.add("suppress_prefixlength " + limit));
        return Optional.of(new OfRule(new Rule(
                NetlinkMessage.number(attributes, 6).orElse(0),
                message.payload().get(0) == LibC.AF_INET,
                NetlinkMessage.text(attributes, LINK_NAME).orElse(""),
                length == 0 ? null : destination.get(),
                effect.toString(),
                isKernelProtocol(attributes.get(RULE_PROTOCOL)))));
    }

    /** The header has only one byte for the table. */
    private static int table(NetlinkMessage message, Map<Integer, ByteBuffer> attributes) {
        return NetlinkMessage.number(attributes, ROUTE_TABLE)
                .orElse(Byte.toUnsignedInt(message.payload().get(4)));
    }

    /** RTA_METRICS with RTAX_MTU; 0 if the route has none. */
    private static int mtu(Map<Integer, ByteBuffer> attributes) {
        return Optional.ofNullable(attributes.get(ROUTE_METRICS))
                .map(NetlinkMessage::nested)
                .flatMap(metrics -> NetlinkMessage.number(metrics, METRIC_MTU))
                .orElse(0);
    }

    /**
     * Checks for RTPROT_KERNEL. Older kernels do not report the protocol; nothing can be done there, so the check
     * passes.
     */
    private static boolean isKernelProtocol(@Nullable ByteBuffer protocol) {
        return protocol == null || protocol.remaining() == 0 || protocol.get(0) == KERNEL_PROTOCOL;
    }

    /**
     * struct ifaddrmsg: family, prefix length, flags, scope, index. On a point-to-point link, the local address is
     * used.
     */
    private static Optional<RouteMessage> address(NetlinkMessage message) {
        Map<Integer, ByteBuffer> attributes = message.attributes(8);
        int index = message.payload().getInt(4);
        int prefixLength = Byte.toUnsignedInt(message.payload().get(1));
        ByteBuffer local = attributes.get(2);
        return prefix(message, local == null ? attributes.get(1) : local, prefixLength)
                .map(prefix -> new OfAddress(index, prefix, hasTransientFlag(message, attributes)));
    }

    /** IFA_F_TEMPORARY, _DADFAILED, _DEPRECATED and _TENTATIVE; the first means something else for IPv4. */
    private static boolean hasTransientFlag(NetlinkMessage message, Map<Integer, ByteBuffer> attributes) {
        int flags = NetlinkMessage.number(attributes, 8)
                .orElse(Byte.toUnsignedInt(message.payload().get(2)));
        boolean isIpv6 = message.payload().get(0) == LibC.AF_INET6;
        return (flags & (isIpv6 ? 0x01 | 0x08 | 0x20 | 0x40 : 0x20)) != 0;
    }

    /** The source address in the response to a single route lookup. */
    static Optional<InetAddress> source(NetlinkMessage message) {
        return message.type() == 24
                ? prefix(message, message.attributes(12).get(ROUTE_SOURCE), 0).map(IpPrefix::address)
                : Optional.empty();
    }

    /** Whether a setting in RTM_NEWNETCONF is on. */
    static Optional<Boolean> isOn(NetlinkMessage message, int setting) {
        return message.type() == 80
                ? NetlinkMessage.number(message.attributes(1), setting).map(value -> value != 0)
                : Optional.empty();
    }

    /**
     * The result of a single route lookup.
     *
     * @param index of the interface
     * @param mtu the configured or learned MTU of this path; 0 if the interface's MTU applies
     */
    record RouteLookup(int index, int mtu) {}

    static Optional<RouteLookup> routeLookup(NetlinkMessage message) {
        Map<Integer, ByteBuffer> attributes = message.attributes(12);
        return message.type() == 24
                ? NetlinkMessage.number(attributes, ROUTE_OUT).map(index -> new RouteLookup(index, mtu(attributes)))
                : Optional.empty();
    }

    /** struct rtmsg: family, destination length, source length, tos, table, protocol, scope, type, flags. */
    private static Optional<RouteMessage> route(NetlinkMessage message) {
        int type = message.payload().get(7);
        int flags = message.payload().getInt(8);
        boolean cached = (flags & 0x200) != 0;
        boolean isLinkDown = (flags & 0x10) != 0;
        if ((type != UNICAST && !DEAD_ENDS.contains(type)) || cached) {
            return Optional.empty();
        }
        Map<Integer, ByteBuffer> attributes = message.attributes(12);
        int length = Byte.toUnsignedInt(message.payload().get(1));
        ByteBuffer destination = length == 0 ? ByteBuffer.allocate(addressBytes(message)) : attributes.get(1);
        int index = NetlinkMessage.number(attributes, ROUTE_OUT).orElse(0);
        int metric = NetlinkMessage.number(attributes, ROUTE_METRIC).orElse(0);
        return prefix(message, destination, length)
                .map(range -> new OfRoute(
                        index,
                        type,
                        range,
                        table(message, attributes),
                        mtu(attributes),
                        !range.isIpv4() && metric == DEFAULT_IPV6_METRIC ? 0 : metric,
                        !isLinkDown,
                        message.payload().get(5) == KERNEL_PROTOCOL,
                        Byte.toUnsignedInt(message.payload().get(6)) == SCOPE_LINK,
                        prefix(message, attributes.get(ROUTE_GATEWAY), 0).map(IpPrefix::address)));
    }

    private static Optional<IpPrefix> prefix(NetlinkMessage message, @Nullable ByteBuffer value, int length) {
        if (value == null || value.remaining() > addressBytes(message)) {
            return Optional.empty();
        }
        try {
            byte[] address = Arrays.copyOf(NetlinkMessage.bytes(value), addressBytes(message));
            return Optional.of(new IpPrefix(InetAddress.getByAddress(address), length));
        } catch (UnknownHostException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static int addressBytes(NetlinkMessage message) {
        int family = message.payload().get(0);
        return family == LibC.AF_INET ? 4 : family == LibC.AF_INET6 ? 16 : 0;
    }
}
