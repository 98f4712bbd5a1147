package dev.weft.agent.wireguard;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.rules.MemberNames;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The ports on a relay's mesh address that stand for the members. Every agent derives them from its view, so they are
 * the same on all relays, need no message, and survive restarts. The derivation is therefore part of the protocol.
 *
 * @param ports the members that can nest a tunnel inside another, each with its port
 */
public record RelayPorts(Map<NodeId, Port> ports) {
    public static final RelayPorts NONE = new RelayPorts(Map.of());

    /** The ports begin above those that Linux gives to outgoing connections. */
    static final int FIRST = 61_000;

    static final int COUNT = 65_536 - FIRST;

    /**
     * One member's port.
     *
     * @param ipv4 where the member's WireGuard listens inside the mesh; null if the range had no address left for it
     * @param ipv6 the same by IPv6
     */
    public record Port(int number, @Nullable Endpoint ipv4, Endpoint ipv6) {}

    public RelayPorts {
        ports = Collections.unmodifiableSortedMap(new TreeMap<>(ports));
    }

    /**
     * A member's port follows from its id; if a member with a lower id has that one, it gets the next free one. Those
     * without an IPv4 address come last, since version 0.8 gives them none.
     */
    public static RelayPorts of(View view) {
        Map<NodeId, Port> ports = new HashMap<>();
        BitSet taken = new BitSet(COUNT);
        List<Member> members = view.members().stream()
                .filter(RelayPorts::canNest)
                .sorted(Comparator.comparing((Member member) -> member.meshIp4() == null)
                        .thenComparing(Member::id))
                .limit(COUNT)
                .toList();
        for (Member member : members) {
            int free = taken.nextClearBit(Math.floorMod(member.id().low(), COUNT));
            int index = free < COUNT ? free : taken.nextClearBit(0);
            taken.set(index);
            int port = meshOf(member).orElseThrow().port();
            Inet4Address ipv4 = member.meshIp4();
            ports.put(
                    member.id(),
                    new Port(
                            FIRST + index,
                            ipv4 == null ? null : new Endpoint(ipv4, port),
                            new Endpoint(member.meshIp6(), port)));
        }
        return new RelayPorts(ports);
    }

    /** Whether these members, a pair and its relay, are all able to nest the pair's tunnel. */
    public static boolean canNest(View view, NodeId... members) {
        return Stream.of(members)
                .allMatch(id -> view.member(id).filter(RelayPorts::canNest).isPresent());
    }

    private static boolean canNest(Member member) {
        return MemberNames.isCurrent(member) && meshOf(member).isPresent();
    }

    private static Optional<Service> meshOf(Member member) {
        return member.services().stream()
                .filter(service -> service.name().equals(Service.MESH))
                .findFirst();
    }

    /**
     * The endpoint at which a relay passes one member's packets on to another; empty if one of the three has no port. A
     * relay does not translate between the families, so it is one of IPv6 unless all have IPv4.
     */
    public Optional<Endpoint> endpoint(NodeId relay, NodeId from, NodeId to) {
        Port ofRelay = ports.get(relay);
        Port ofSender = ports.get(from);
        Port ofReceiver = ports.get(to);
        if (ofRelay == null || ofSender == null || ofReceiver == null) {
            return Optional.empty();
        }
        Endpoint ipv4 = ofSender.ipv4() == null || ofReceiver.ipv4() == null ? null : ofRelay.ipv4();
        return Optional.of(new Endpoint((ipv4 == null ? ofRelay.ipv6() : ipv4).address(), ofReceiver.number()));
    }

    /** Whether packets to the peer go to a relay's port, and so through another tunnel. */
    public static boolean isNested(PeerState peer, View view) {
        return peer.endpoint().filter(at -> isInMesh(at, view)).isPresent();
    }

    /** Whether it is an address at which only a relay's port can be. */
    public static boolean isInMesh(Endpoint endpoint, View view) {
        return endpoint.address() instanceof Inet4Address ipv4
                ? view.ipv4Range().contains(ipv4)
                : view.ipv6Range().contains((Inet6Address) endpoint.address());
    }
}
