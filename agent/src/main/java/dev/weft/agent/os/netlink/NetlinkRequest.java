package dev.weft.agent.os.netlink;

import dev.weft.agent.os.LibC;
import dev.weft.agent.os.network.Lookup;
import dev.weft.agent.os.network.Rule;
import dev.weft.agent.os.network.TableRoute;
import dev.weft.controlplane.identity.IpPrefix;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;

/** Builds one request to the kernel, in the layout of netlink(7). Those of rtnetlink(7) are made here. */
final class NetlinkRequest {
    static final int NEW_LINK = 16;
    static final int GET_LINK = 18;
    static final int GET_ADDRESS = 22;
    static final int SET_LINK = 19;
    static final int NEW_ROUTE = 24;
    static final int DELETE_ROUTE = 25;
    static final int GET_ROUTE = 26;
    static final int GET_RULE = 34;
    static final int GET_SETTINGS = 82;
    /** NETCONFA_IFINDEX, and NETCONFA_IFINDEX_ALL. */
    private static final int SETTINGS_OF = 1;

    private static final int NO_OPERATION = 1;
    private static final int ALL = -1;

    private static final int REQUEST = 0x1;
    static final int ACKNOWLEDGE = 0x4;
    static final int DUMP = 0x300;
    private static final int REPLACE = 0x100;
    private static final int EXCLUSIVE = 0x200;
    private static final int CREATE = 0x400;
    private static final int FIRST_BYTES = 512;
    private static final int INFO_KIND = 1;
    private static final int LINK_INFO = 18;
    private static final int IFF_UP = 1;
    private static final int SOURCE_LENGTH_OFFSET = 18;
    private static final int ROUTE_FROM = 2;
    private static final int ROUTE_IN = 3;
    private static final int ROUTE_MARK = 16;
    private static final int ROUTE_USER = 25;
    private static final int SCOPE_UNIVERSE = 0;
    private static final int ANY_SCOPE = 255;
    private static final int ANY_PROTOCOL = 0;
    private static final int NESTED = 0x8000;

    private ByteBuffer buffer = ByteBuffer.allocate(FIRST_BYTES).order(ByteOrder.nativeOrder());

    NetlinkRequest(int type, int flags) {
        buffer.putInt(0).putShort((short) type).putShort((short) (REQUEST | flags));
        buffer.putInt(0).putInt(0);
    }

    /** The kernel only acknowledges it. */
    static NetlinkRequest nothing() {
        return new NetlinkRequest(NO_OPERATION, ACKNOWLEDGE);
    }

    static NetlinkRequest allLinks() {
        return new NetlinkRequest(GET_LINK, DUMP).ofLink(0, 0);
    }

    static NetlinkRequest link(int index) {
        return new NetlinkRequest(GET_LINK, ACKNOWLEDGE).ofLink(index, 0);
    }

    static NetlinkRequest link(String name) {
        return link(0).text(RouteMessage.LINK_NAME, name);
    }

    static NetlinkRequest linkDown(int index) {
        return new NetlinkRequest(SET_LINK, ACKNOWLEDGE).ofLink(index, IFF_UP);
    }

    static NetlinkRequest newWireGuard(String name) {
        return new NetlinkRequest(NEW_LINK, ACKNOWLEDGE | CREATE | EXCLUSIVE)
                .ofLink(0, 0)
                .text(RouteMessage.LINK_NAME, name)
                .nest(LINK_INFO, info -> info.text(INFO_KIND, "wireguard"));
    }

    /**
     * An IPV4_DEVCONF_ setting in IFLA_INET_CONF in AF_INET in IFLA_AF_SPEC: the only way to set it without /proc/sys.
     */
    static NetlinkRequest ipv4Setting(int index, int setting, boolean on) {
        Consumer<NetlinkRequest> ofIpv4 =
                ipv4 -> ipv4.nest(NESTED | RouteMessage.IPV4_SETTINGS, all -> all.number(setting, on ? 1 : 0));
        return new NetlinkRequest(SET_LINK, ACKNOWLEDGE)
                .ofLink(index, 0)
                .nest(NESTED | RouteMessage.FAMILY_DETAILS, details -> details.nest(NESTED | LibC.AF_INET, ofIpv4));
    }

    /** @param index of the interface, 0 for all */
    static NetlinkRequest addresses(int index) {
        // struct ifaddrmsg: family, prefix length, flags and scope, then the index.
        return new NetlinkRequest(GET_ADDRESS, DUMP).ints(0, index);
    }

    /** @param index of the outgoing interface, 0 for all */
    static NetlinkRequest routes(int family, int type, int index) {
        NetlinkRequest request = new NetlinkRequest(GET_ROUTE, DUMP).ofRoute(family, 0, 0, 0, type);
        return index == 0 ? request : request.number(RouteMessage.ROUTE_OUT, index);
    }

    /** The one route that a packet to this address would take. */
    static NetlinkRequest routeTo(InetAddress address) {
        return routeTo(address, Rule.UNDERLAY_MARK);
    }

    private static NetlinkRequest routeTo(InetAddress address, int mark) {
        return new NetlinkRequest(GET_ROUTE, ACKNOWLEDGE)
                .to(IpPrefix.host(address), 0, 0, 0)
                .number(ROUTE_MARK, mark);
    }

    /** @param input the index of the interface on which it arrives; 0 for none */
    static NetlinkRequest routeOf(Lookup packet, int input) {
        NetlinkRequest request = routeTo(packet.destination(), packet.mark());
        // The agent's user is exempt from its own routing rules, and root never is.
        request.number(input == 0 ? ROUTE_USER : ROUTE_IN, input);
        InetAddress source = packet.source();
        if (source != null) {
            request.buffer.put(
                    SOURCE_LENGTH_OFFSET, (byte) IpPrefix.host(source).prefixLength());
            request.attribute(ROUTE_FROM, source.getAddress());
        }
        return request;
    }

    /** It is marked as the kernel's own, since systemd-networkd removes all others. */
    static NetlinkRequest newRoute(TableRoute route, int index, Optional<InetAddress> source) {
        int scope = route.isOnLink() ? RouteMessage.SCOPE_LINK : SCOPE_UNIVERSE;
        NetlinkRequest request = new NetlinkRequest(NEW_ROUTE, ACKNOWLEDGE | CREATE | REPLACE)
                .route(route, index, RouteMessage.KERNEL_PROTOCOL, scope);
        source.ifPresent(own -> request.attribute(RouteMessage.ROUTE_SOURCE, own.getAddress()));
        return request;
    }

    static NetlinkRequest deleteRoute(TableRoute route, int index) {
        return new NetlinkRequest(DELETE_ROUTE, ACKNOWLEDGE).route(route, index, ANY_PROTOCOL, ANY_SCOPE);
    }

    static NetlinkRequest rules(int family) {
        // struct fib_rule_hdr has the layout of struct rtmsg.
        return new NetlinkRequest(GET_RULE, DUMP).ofRoute(family, 0, 0, 0, 0);
    }

    /** Requests the part of {@code net.ipv*.conf.all} that netlink exposes; struct netconfmsg is one byte. */
    static NetlinkRequest settingsOfAll(int family) {
        return new NetlinkRequest(GET_SETTINGS, ACKNOWLEDGE)
                .octets(family, 0, 0, 0)
                .number(SETTINGS_OF, ALL);
    }

    /** struct ifinfomsg: family and type, index, flags, and those of the flags that are to change. */
    private NetlinkRequest ofLink(int index, int clearedFlags) {
        return ints(0, index, 0, clearedFlags);
    }

    /** struct rtmsg: family, destination length, source length, tos, table, protocol, scope, type, flags. */
    private NetlinkRequest ofRoute(int family, int length, int protocol, int scope, int type) {
        return octets(family, length, 0, 0, 0, protocol, scope, type).ints(0);
    }

    private NetlinkRequest to(IpPrefix range, int protocol, int scope, int type) {
        return ofRoute(range.isIpv4() ? LibC.AF_INET : LibC.AF_INET6, range.prefixLength(), protocol, scope, type)
                .attribute(RouteMessage.ROUTE_TO, range.address().getAddress());
    }

    private NetlinkRequest route(TableRoute route, int index, int protocol, int scope) {
        int type = route.isUnreachable() ? RouteMessage.UNREACHABLE : RouteMessage.UNICAST;
        to(route.destination(), protocol, scope, type)
                .number(RouteMessage.ROUTE_TABLE, route.table())
                .number(RouteMessage.ROUTE_OUT, index)
                .number(RouteMessage.ROUTE_METRIC, route.metric());
        return route.mtu() == 0
                ? this
                : nest(NESTED | RouteMessage.ROUTE_METRICS, all -> all.number(RouteMessage.METRIC_MTU, route.mtu()));
    }

    /** Adds fields of one byte each. */
    NetlinkRequest octets(int... fields) {
        for (int field : fields) {
            buffer.put((byte) field);
        }
        return this;
    }

    private NetlinkRequest ints(int... fields) {
        for (int field : fields) {
            buffer.putInt(field);
        }
        return this;
    }

    private NetlinkRequest nest(int type, Consumer<NetlinkRequest> content) {
        int start = buffer.position();
        content.accept(attribute(type, new byte[0]));
        buffer.putShort(start, (short) (buffer.position() - start));
        return this;
    }

    private NetlinkRequest number(int type, int value) {
        buffer.putShort((short) (2 * Integer.BYTES)).putShort((short) type).putInt(value);
        return this;
    }

    NetlinkRequest text(int type, String text) {
        return attribute(type, (text + '\0').getBytes(StandardCharsets.UTF_8));
    }

    NetlinkRequest attribute(int type, byte[] value) {
        int length = 2 * Short.BYTES + value.length;
        int end = buffer.position() + NetlinkMessage.aligned(length);
        if (end > buffer.capacity()) {
            buffer = ByteBuffer.allocate(2 * end).order(ByteOrder.nativeOrder()).put(buffer.flip());
        }
        buffer.putShort((short) length).putShort((short) type).put(value).position(end);
        return this;
    }

    byte[] bytes(int sequence) {
        buffer.putInt(0, buffer.position()).putInt(8, sequence);
        return Arrays.copyOf(buffer.array(), buffer.position());
    }
}
