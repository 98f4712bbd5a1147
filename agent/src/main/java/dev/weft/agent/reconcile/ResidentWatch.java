package dev.weft.agent.reconcile;

import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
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
 * Finds the {@link Resident residents} of the networks that this machine offers. Neither half of the evidence is enough:
 * a laptop in a café announces an address of the same range, and a gateway that translates a member's packets lends
 * them its own. Silence ends nothing, so that no address opens because its member is offline.
 */
final class ResidentWatch {
    /** Each peer as it was when last heard from. Every machine notes it, so that a new route is closed from the start. */
    private final Map<PublicKey32, PeerState> lastHeard = new HashMap<>();

    /** The peers at a moment since which the agent has pointed none elsewhere; empty if there is no such reading. */
    private Map<PublicKey32, PeerState> settled = Map.of();

    private Set<Resident> known = Set.of();

    /**
     * Takes the peers at the start of a pass. An endpoint may be one that the agent merely tries, but WireGuard replaces
     * it with the source of each authentic packet.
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

    /** Takes the peers as a pass has left them. */
    void end(Map<PublicKey32, PeerState> peers) {
        settled = peers;
    }

    /** Keeps the present residents in mind, also those that are not stated yet. */
    void follow(View view, NodeId self) {
        known = residents(view, self);
    }

    SortedSet<Resident> residents(View view, NodeId self) {
        List<IpPrefix> lans = OfferedRoute.in(view).stream()
                .filter(route -> route.router().equals(self) && !route.offer().isExit())
                .map(route -> route.offer().lan())
                .toList();
        SortedSet<Resident> residents = new TreeSet<>();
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
