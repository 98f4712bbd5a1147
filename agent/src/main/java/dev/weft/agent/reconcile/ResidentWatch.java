package dev.weft.agent.reconcile;

import dev.weft.agent.hosts.GivenNames;
import dev.weft.agent.reconcile.desired.Inputs;
import dev.weft.agent.routing.Topology;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.OfferedRoute;
import dev.weft.controlplane.routing.Resident;
import dev.weft.controlplane.rules.MemberNames;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the {@link Resident residents} of the networks that this machine offers. Half of the evidence is not enough: a
 * laptop in a café announces an address of the same range, and a gateway that translates a member's packets lends them
 * its own. Silence ends nothing, so that no address opens because its member is offline.
 */
final class ResidentWatch {
    /** Each peer as it was when last heard from. Every machine notes it, so that a new route begins closed. */
    private final Map<PublicKey32, PeerState> lastHeard = new HashMap<>();

    /** The peers at a moment since which the agent has pointed none elsewhere; empty if there is no such reading. */
    private Map<PublicKey32, PeerState> settled = Map.of();

    private Set<Resident> known = Set.of();

    /**
     * Takes the peers before the agent may point any elsewhere. An endpoint may be one that the agent only tries, but
     * WireGuard replaces it with the source of each authentic packet.
     */
    void begin(Map<PublicKey32, PeerState> peers) {
        peers.forEach((key, peer) -> {
            PeerState before = settled.get(key);
            if (before != null && peer.receivedBytes() > before.receivedBytes()) {
                lastHeard.put(key, peer);
            }
        });
        lastHeard.keySet().retainAll(peers.keySet());
        settled = Map.of();
    }

    /** Takes the peers as the agent has left them. */
    void end(Map<PublicKey32, PeerState> peers) {
        settled = peers;
    }

    /** Keeps the present residents in mind, also those that are not stated yet. */
    void follow(View view, NodeId self) {
        known = residents(view, self);
    }

    /** The networks that a member offers, approved or not. */
    static List<IpPrefix> offeredLans(View view, NodeId member) {
        return OfferedRoute.in(view).stream()
                .filter(route -> route.router().equals(member) && !route.offer().isExit())
                .map(route -> route.offer().lan())
                .toList();
    }

    SortedSet<Resident> residents(View view, NodeId self) {
        List<IpPrefix> lans = offeredLans(view, self);
        TreeSet<Resident> residents = new TreeSet<>();
        if (lans.isEmpty()) {
            return residents;
        }
        Map<NodeId, List<Resident>> earlier = Stream.concat(known.stream(), Resident.statedBy(self, view).stream())
                .collect(Collectors.groupingBy(Resident::member));
        Set<Resident> former = new HashSet<>();
        for (Member member : view.members()) {
            List<Resident> before = earlier.getOrDefault(member.id(), List.of());
            InetAddress heard = heardAt(member);
            if (!MemberNames.isCurrent(member)) {
                former.addAll(before);
            } else if (heard == null) {
                residents.addAll(before);
            } else {
                before.stream()
                        .filter(resident -> resident.address().contains(heard)
                                || announces(member, resident.address().address()))
                        .forEach(residents::add);
                if (announces(member, heard)) {
                    residents.add(new Resident(member.id(), IpPrefix.host(heard)));
                }
            }
        }
        // A machine that is out of the mesh may still be in the network, until a member turns up at its address.
        Set<IpPrefix> taken = residents.stream().map(Resident::address).collect(Collectors.toSet());
        former.stream().filter(resident -> !taken.contains(resident.address())).forEach(residents::add);
        residents.removeIf(resident -> lans.stream().noneMatch(lan -> lan.contains(resident.address())));
        return residents;
    }

    /**
     * The endpoints in this machine's routed networks that members announce, and at which it has not found them. A
     * trial in vain stalls a tunnel, so members that no rules restrict are left out, unless hosts there have names:
     * only a member that was found in the network reaches those directly.
     */
    static Map<PublicKey32, List<Endpoint>> unproven(Inputs inputs) {
        Topology topology = inputs.topology();
        List<Offer> routes = topology.ownRoutes();
        boolean hasNames = !routes.isEmpty()
                && GivenNames.of(inputs.snapshot().view()).stream()
                        .flatMap(named -> named.addresses().stream())
                        .anyMatch(address ->
                                routes.stream().anyMatch(route -> route.lan().contains(address)));
        Map<PublicKey32, List<Endpoint>> unproven = new HashMap<>();
        for (Member member :
                routes.isEmpty() ? List.<Member>of() : inputs.snapshot().view().members()) {
            List<Endpoint> claimed = member.endpoints().stream()
                    .filter(endpoint ->
                            routes.stream().anyMatch(route -> route.lan().contains(endpoint.address())))
                    .filter(endpoint -> !topology.residents()
                            .contains(new Resident(member.id(), IpPrefix.host(endpoint.address()))))
                    .toList();
            if (!claimed.isEmpty()
                    && MemberNames.isCurrent(member)
                    && (hasNames || !inputs.rules().rulebook().into(member.id()).isFree())) {
                unproven.put(member.wireguardKey(), claimed);
            }
        }
        return unproven;
    }

    /** A member that claims another's key has no peer, and must not pass for that one. */
    private @Nullable InetAddress heardAt(Member member) {
        PeerState peer = lastHeard.get(member.wireguardKey());
        return peer == null || !peer.allowedIps().contains(IpPrefix.host(member.meshIp6()))
                ? null
                : peer.endpoint().map(Endpoint::address).orElse(null);
    }

    private static boolean announces(Member member, InetAddress address) {
        return member.endpoints().stream()
                .anyMatch(endpoint -> endpoint.address().equals(address));
    }
}
