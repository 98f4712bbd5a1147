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
import java.util.Optional;

/** Builds one request to the kernel, in the layout of rtnetlink(7). */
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
    private static final int ACKNOWLEDGE = 0x4;
    private static final int DUMP = 0x300;
    private static final int REPLACE = 0x100;
    private static final int EXCLUSIVE = 0x200;
    private static final int CREATE = 0x400;
    private static final int MAX_BYTES = 512;
    private static final int INFO_KIND = 1;
    private static final int LINK_INFO = 18;
    /** struct ifinfomsg, ifaddrmsg, rtmsg */
    private static final int LINK_BYTES = 16;

    private static final int ADDRESS_BYTES = 8;
    private static final int ROUTE_BYTES = 12;
    private static final int ROUTE_TYPE_OFFSET = 7;
    private static final int SOURCE_LENGTH_OFFSET = 18;
    private static final int ROUTE_FROM = 2;
    private static final int ROUTE_IN = 3;
    private static final int ROUTE_MARK = 16;
    private static final int ROUTE_USER = 25;
    private static final int SCOPE_UNIVERSE = 0;
    private static final int ANY_SCOPE = 255;
    private static final int ANY_PROTOCOL = 0;
    private static final int RULE_BYTES = 12;
    private static final int NESTED = 0x8000;

    private final ByteBuffer buffer = ByteBuffer.allocate(MAX_BYTES).order(ByteOrder.nativeOrder());

    private NetlinkRequest(int type, int flags) {
        buffer.putInt(0).putShort((short) type).putShort((short) (REQUEST | flags));
        buffer.putInt(0).putInt(0);
    }

    /** The kernel only acknowledges it. */
    static NetlinkRequest nothing() {
        return new NetlinkRequest(NO_OPERATION, ACKNOWLEDGE);
    }

    static NetlinkRequest allLinks() {
        NetlinkRequest request = new NetlinkRequest(GET_LINK, DUMP);
        request.skip(LINK_BYTES);
        return request;
    }

    static NetlinkRequest link(int index) {
        NetlinkRequest request = new NetlinkRequest(GET_LINK, ACKNOWLEDGE);
        request.skip(Integer.BYTES);
        request.buffer.putInt(index);
        request.skip(LINK_BYTES - 2 * Integer.BYTES);
        return request;
    }

    static NetlinkRequest link(String name) {
        NetlinkRequest request = new NetlinkRequest(GET_LINK, ACKNOWLEDGE);
        request.skip(LINK_BYTES);
        request.text(RouteMessage.LINK_NAME, name);
        return request;
    }

    /** @param index of the interface, 0 for all */
    static NetlinkRequest addresses(int index) {
        NetlinkRequest request = new NetlinkRequest(GET_ADDRESS, DUMP);
        request.skip(ADDRESS_BYTES - Integer.BYTES);
        request.buffer.putInt(index);
        return request;
    }

    /** @param index of the outgoing interface, 0 for all */
    static NetlinkRequest routes(int family, int type, int index) {
        NetlinkRequest request = new NetlinkRequest(GET_ROUTE, DUMP);
        request.buffer.put((byte) family);
        request.skip(ROUTE_TYPE_OFFSET - 1);
        request.buffer.put((byte) type);
        request.skip(Integer.BYTES);
        if (index != 0) {
            request.number(RouteMessage.ROUTE_OUT, index);
        }
        return request;
    }

    /** The one route that a packet to this address would take. */
    static NetlinkRequest routeTo(InetAddress address) {
        return routeTo(address, Rule.UNDERLAY_MARK);
    }

    private static NetlinkRequest routeTo(InetAddress address, int mark) {
        NetlinkRequest request = new NetlinkRequest(GET_ROUTE, ACKNOWLEDGE);
        request.routeHeader(IpPrefix.host(address));
        request.skip(ROUTE_BYTES - 2);
        request.attribute(RouteMessage.ROUTE_TO, address.getAddress());
        request.number(ROUTE_MARK, mark);
        return request;
    }

    /** It is marked as the kernel's own, since systemd-networkd removes all others. */
    static NetlinkRequest newRoute(TableRoute route, int index, Optional<InetAddress> source) {
        NetlinkRequest request = new NetlinkRequest(NEW_ROUTE, ACKNOWLEDGE | CREATE | REPLACE);
        request.route(
                route,
                index,
                RouteMessage.KERNEL_PROTOCOL,
                route.isOnLink() ? RouteMessage.SCOPE_LINK : SCOPE_UNIVERSE);
        source.ifPresent(own -> request.attribute(RouteMessage.ROUTE_SOURCE, own.getAddress()));
        return request;
    }

    static NetlinkRequest deleteRoute(TableRoute route, int index) {
        NetlinkRequest request = new NetlinkRequest(DELETE_ROUTE, ACKNOWLEDGE);
        request.route(route, index, ANY_PROTOCOL, ANY_SCOPE);
        return request;
    }

    /** struct rtmsg: family, destination length, source length, tos, table, protocol, scope, type, flags. */
    private void route(TableRoute route, int index, int protocol, int scope) {
        routeHeader(route.destination());
        skip(3);
        buffer.put((byte) protocol).put((byte) scope);
        buffer.put((byte) (route.isUnreachable() ? RouteMessage.UNREACHABLE : RouteMessage.UNICAST));
        skip(Integer.BYTES);
        attribute(RouteMessage.ROUTE_TO, route.destination().address().getAddress());
        number(RouteMessage.ROUTE_TABLE, route.table());
        number(RouteMessage.ROUTE_OUT, index);
        number(RouteMessage.ROUTE_METRIC, route.metric());
        if (route.mtu() != 0) {
            nest(3 * Integer.BYTES, RouteMessage.ROUTE_METRICS);
            number(RouteMessage.METRIC_MTU, route.mtu());
        }
    }

    private void routeHeader(IpPrefix destination) {
        buffer.put((byte) (destination.isIpv4() ? LibC.AF_INET : LibC.AF_INET6)).put((byte) destination.prefixLength());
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

    static NetlinkRequest newWireGuard(String name) {
        NetlinkRequest request = new NetlinkRequest(NEW_LINK, ACKNOWLEDGE | CREATE | EXCLUSIVE);
        request.skip(LINK_BYTES);
        request.text(RouteMessage.LINK_NAME, name);
        int start = request.buffer.position();
        request.buffer.putShort((short) 0).putShort((short) LINK_INFO);
        request.text(INFO_KIND, "wireguard");
        request.buffer.putShort(start, (short) (request.buffer.position() - start));
        return request;
    }

    static NetlinkRequest rules(int family) {
        NetlinkRequest request = new NetlinkRequest(GET_RULE, DUMP);
        request.buffer.put((byte) family);
        request.skip(RULE_BYTES - 1);
        return request;
    }

    /** Requests the part of {@code net.ipv*.conf.all} that netlink exposes; struct netconfmsg is one byte. */
    static NetlinkRequest settingsOfAll(int family) {
        NetlinkRequest request = new NetlinkRequest(GET_SETTINGS, ACKNOWLEDGE);
        request.buffer.put((byte) family);
        request.skip(Integer.BYTES - 1);
        request.number(SETTINGS_OF, ALL);
        return request;
    }

    /**
     * An IPV4_DEVCONF_ setting in IFLA_INET_CONF in AF_INET in IFLA_AF_SPEC: the only way to set it without /proc/sys.
     */
    static NetlinkRequest ipv4Setting(int index, int setting, boolean on) {
        NetlinkRequest request = new NetlinkRequest(SET_LINK, ACKNOWLEDGE);
        request.skip(Integer.BYTES);
        request.buffer.putInt(index);
        request.skip(LINK_BYTES - 2 * Integer.BYTES);
        int header = 2 * Short.BYTES;
        request.nest(4 * header + Integer.BYTES, RouteMessage.FAMILY_DETAILS);
        request.nest(3 * header + Integer.BYTES, LibC.AF_INET);
        request.nest(2 * header + Integer.BYTES, RouteMessage.IPV4_SETTINGS);
        request.number(setting, on ? 1 : 0);
        return request;
    }

    /** struct ifinfomsg with no flags, and IFF_UP as the one to change. */
    static NetlinkRequest linkDown(int index) {
        NetlinkRequest request = new NetlinkRequest(SET_LINK, ACKNOWLEDGE);
        request.skip(Integer.BYTES);
        request.buffer.putInt(index).putInt(0).putInt(1);
        return request;
    }

    private void nest(int length, int type) {
        buffer.putShort((short) length).putShort((short) (type | NESTED));
    }

    byte[] bytes(int sequence) {
        buffer.putInt(0, buffer.position()).putInt(8, sequence);
        byte[] bytes = new byte[buffer.position()];
        buffer.get(0, bytes);
        return bytes;
    }

    private void number(int type, int value) {
        buffer.putShort((short) (2 * Integer.BYTES)).putShort((short) type).putInt(value);
    }

    private void text(int type, String text) {
        attribute(type, (text + '\0').getBytes(StandardCharsets.UTF_8));
    }

    private void attribute(int type, byte[] bytes) {
        buffer.putShort((short) (2 * Short.BYTES + bytes.length)).putShort((short) type);
        buffer.put(bytes);
        skip(NetlinkMessage.aligned(bytes.length) - bytes.length);
    }

    private void skip(int bytes) {
        buffer.put(new byte[bytes]);
    }
}
