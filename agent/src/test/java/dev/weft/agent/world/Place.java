package dev.weft.agent.world;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One connection to the internet. LANs have the same range, as those of many homes do, apart from the mobile links that
 * symmetric NATs stand for.
 */
public final class Place {
    private static final int FIRST_LEASE = 101;

    final Kind kind;
    final Segment segment;

    private final World world;
    private final String lan;
    private final List<Router> routers = new ArrayList<>();
    private List<IpPrefix> latest = List.of();
    private int lastLease = FIRST_LEASE - 1;

    Place(Kind kind, String lan, World world) {
        this.lan = lan;
        this.kind = kind;
        this.world = world;
        Segment outside = world.internet;
        int count = switch (kind) {
            case PUBLIC, IPV6_ONLY, DUAL_STACK -> 0;
            case DOUBLE -> 2;
            default -> 1;
        };
        while (routers.size() < count) {
            InetAddress outer = Endpoint.parseAddress(routers.isEmpty() ? world.nextIpv4() : "100.64.0.2");
            Router router = new Router(kind, outside, outer, first(), world.time, world.random);
            routers.add(router);
            outside = router.inside;
        }
        segment = outside;
    }

    private InetAddress first() {
        return Endpoint.parseAddress(lan + "." + FIRST_LEASE);
    }

    public Kind kind() {
        return kind;
    }

    /**
     * Linux gives a new flow the outer port of the latest one. So once a second machine or an unsolicited packet has
     * displaced a port, a router acts like a symmetric NAT.
     */
    public boolean keepsPorts() {
        return lastLease <= FIRST_LEASE && kind != Kind.ACCEPTING;
    }

    /** Whether packets that nobody has asked for get to the machine that has this address here. */
    public boolean isOpenTo(InetAddress address) {
        return routers.isEmpty() || ((kind == Kind.ONE_TO_ONE || kind == Kind.PORT_FORWARD) && address.equals(first()));
    }

    Optional<InetAddress> outerAddress() {
        return routers.stream().findFirst().map(Router::address);
    }

    List<IpPrefix> lease() {
        Stream<String> texts = switch (kind) {
            case PUBLIC -> Stream.of(world.nextIpv4() + "/32");
            case IPV6_ONLY -> Stream.of(world.nextIpv6() + "/64");
            case DUAL_STACK -> Stream.of(world.nextIpv4() + "/32", world.nextIpv6() + "/64");
            default -> Stream.of(lan + "." + ++lastLease + "/24");
        };
        latest = texts.map(IpPrefix::parse).toList();
        return latest;
    }

    /** That of the machine which came last. */
    public Optional<InetAddress> lastIpv6() {
        return latest.stream().filter(own -> !own.isIpv4()).findFirst().map(IpPrefix::address);
    }

    /** The outer router forgets its mappings. */
    public void rebootRouter(boolean getsNewAddress) {
        routers.stream()
                .findFirst()
                .ifPresent(outer ->
                        outer.reboot(getsNewAddress ? Endpoint.parseAddress(world.nextIpv4()) : outer.address()));
    }

    /** The outer router gets an address that another machine has had. */
    public void takeOuterAddress(InetAddress address) {
        routers.get(0).reboot(address);
    }

    /** Its one router hands what comes for the outer port to the first machine. */
    public void forward(int outerPort, int innerPort) {
        routers.get(0).forwarded.put(outerPort, innerPort);
    }

    /** Its machines no longer reach each other. */
    public void isolateClients() {
        segment.drops = datagram -> datagram.from().address().isSiteLocalAddress()
                && datagram.to().address().isSiteLocalAddress();
    }
}
