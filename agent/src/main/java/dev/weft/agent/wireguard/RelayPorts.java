package dev.weft.agent.wireguard;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import java.net.Inet4Address;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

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

    /** The first {@link FeatureLevel} that nests tunnels. */
    private static final int LEVEL = 3;

    /**
     * One member's port.
     *
     * @param wireguard where the member's WireGuard listens inside the mesh
     */
    public record Port(int number, Endpoint wireguard) {}

    public RelayPorts {
        ports = Collections.unmodifiableSortedMap(new TreeMap<>(ports));
    }

    /** A member's port follows from its id; if a member with a lower id has that one, it gets the next free one. */
    public static RelayPorts of(View view) {
        Map<NodeId, Port> ports = new HashMap<>();
        BitSet taken = new BitSet(COUNT);
        List<Member> members = view.members().stream()
                .filter(RelayPorts::canNest)
                .sorted(Comparator.comparing(Member::id))
                .limit(COUNT)
                .toList();
        for (Member member : members) {
            int free = taken.nextClearBit(Math.floorMod(member.id().low(), COUNT));
            int index = free < COUNT ? free : taken.nextClearBit(0);
            taken.set(index);
            ports.put(member.id(), new Port(FIRST + index, wireguardOf(member).orElseThrow()));
        }
        return new RelayPorts(ports);
    }

    /** Whether these members, a pair and its relay, are all able to nest the pair's tunnel. */
    public static boolean canNest(View view, NodeId... members) {
        return Stream.of(members)
                .allMatch(id -> view.member(id).filter(RelayPorts::canNest).isPresent());
    }

    private static boolean canNest(Member member) {
        return (member.status().isPresent() || member.status() == MemberStatus.DEAD)
                && FeatureLevel.of(member) >= LEVEL
                && wireguardOf(member).isPresent();
    }

    private static Optional<Endpoint> wireguardOf(Member member) {
        return member.services().stream()
                .filter(service -> service.name().equals(Service.MESH))
                .findFirst()
                .flatMap(mesh -> Optional.ofNullable(member.meshIp4()).map(ipv4 -> new Endpoint(ipv4, mesh.port())));
    }

    /** The endpoint at which a relay passes packets on to a member; empty if one of them has no port. */
    public Optional<Endpoint> endpoint(NodeId relay, NodeId member) {
        Port ofRelay = ports.get(relay);
        Port ofMember = ports.get(member);
        return ofRelay == null || ofMember == null
                ? Optional.empty()
                : Optional.of(new Endpoint(ofRelay.wireguard().address(), ofMember.number()));
    }

    /** Whether packets to the peer go to a relay's port, and so through another tunnel. */
    public static boolean isNested(PeerState peer, View view) {
        return peer.endpoint().filter(at -> isInMesh(at, view)).isPresent();
    }

    /** Whether it is an address at which only a relay's port can be. */
    public static boolean isInMesh(Endpoint endpoint, View view) {
        return endpoint.address() instanceof Inet4Address ipv4
                && view.ipv4Range().contains(ipv4);
    }
}
