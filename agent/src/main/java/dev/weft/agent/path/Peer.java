package dev.weft.agent.path;

import dev.weft.agent.kernel.DesiredPeer;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.agent.wireguard.RelayPorts;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * One peer in a {@link Situation}.
 *
 * @param isOnDemand whether its tunnel needs a session only while it is used
 * @param unproven its endpoints at which this machine, as a router, has to know whether the peer is there
 */
record Peer(
        Member member,
        DesiredPeer wanted,
        PeerState present,
        boolean isOnDemand,
        List<Endpoint> unproven,
        Own own,
        Situation now) {
    /** What is the same for all peers: this machine's announced endpoints, and how it is connected. */
    record Own(List<Endpoint> endpoints, boolean isMetered, boolean isOverTcp) {}

    PublicKey32 key() {
        return wanted.key();
    }

    boolean hasSession() {
        return present.hasSession(now.seconds());
    }

    long sessionSeconds() {
        return now.seconds() - present.latestHandshakeSeconds();
    }

    /** This speaks of its agent. WireGuard runs without one. */
    boolean isDead() {
        return member.status() == MemberStatus.DEAD;
    }

    /** A newcomer has no interface yet, and begins the handshake when it does. */
    static boolean isJoining(Member member) {
        return member.status().isPresent()
                && Service.meshAttribute(member.services(), Service.MESH_APPLIED)
                        .filter(applied -> applied.startsWith(Service.APPLIED_JOINING))
                        .isPresent();
    }

    boolean isAt(Predicate<Endpoint> kind) {
        return present.endpoint().filter(kind).isPresent();
    }

    /** This machine's connection over TCP to it, or else its port on the chosen relay. */
    Optional<Endpoint> detour() {
        return wanted.endpoints().stream()
                .filter(TcpEndpoints::isOutgoing)
                .findFirst()
                .or(() -> wanted.endpoint().filter(now::isNested));
    }

    List<Endpoint> directEndpoints() {
        return wanted.endpoints().stream()
                .filter(endpoint -> !now.isDetour(endpoint))
                .toList();
    }

    /** Its endpoints to which a tunnel that works may move. */
    List<Endpoint> outsideSideVpns() {
        return wanted.endpoints().stream().filter(at -> !now.isInSideVpn(at)).toList();
    }

    /** Whether the endpoint lies in another VPN, although a relay could carry the tunnel. */
    boolean shuns(Endpoint endpoint) {
        return now.isInSideVpn(endpoint) && now.hasRelayFor(member.id());
    }

    boolean hasRouteTo(Endpoint endpoint) {
        return now.isDetour(endpoint)
                || now.uplinks().leadsTo(endpoint.address())
                || now.uplinks().isRouted(endpoint.address());
    }

    /** Whether waiting for a direct session is futile: UDP is blocked here, or no route leads there. */
    boolean needsRelay() {
        List<Endpoint> endpoints = wanted.endpoints();
        return !endpoints.isEmpty()
                && endpoints.stream().noneMatch(TcpEndpoints::isOverTcp)
                && (own.isOverTcp || endpoints.stream().map(Endpoint::address).noneMatch(now.uplinks()::leadsTo));
    }

    /**
     * Whether its relay is not reached directly. Two tunnels that ran inside each other would pass a packet round for
     * ever.
     */
    boolean isStranded() {
        return present.hasHandshake()
                && isAt(port -> now.isNested(port)
                        && now.relayAt(port)
                                .filter(relay -> !RelayPorts.isNested(relay, now.view()))
                                .isEmpty());
    }
}
