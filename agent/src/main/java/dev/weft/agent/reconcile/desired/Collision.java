package dev.weft.agent.reconcile.desired;

import dev.weft.agent.kernel.DesiredInterface;
import dev.weft.agent.kernel.DesiredPeer;
import dev.weft.agent.kernel.Footprint;
import dev.weft.agent.os.network.Route;
import dev.weft.agent.os.network.TableRoute;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.rules.MemberNames;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How the mesh shares its IPv4 range with another network of the machine, such as a café's Wi-Fi or a second mesh. It
 * keeps the addresses of its members, by a route to each, and leaves all others to that network. It gives up a member's
 * address only if the machine needs that for its own connection.
 *
 * @param rivals the routes of the other networks
 * @param kept the members' addresses that stay with the mesh; none if nothing collides
 * @param lost the members' addresses that do not; all of them if this machine's own is one
 */
public record Collision(IpPrefix range, List<Route> rivals, SortedSet<IpPrefix> kept, SortedSet<IpPrefix> lost) {

    /** @param mesh the interface as it would be without other networks */
    static Collision of(Inputs inputs, DesiredInterface mesh) {
        IpPrefix range = inputs.topology().mesh().get(0);
        Inputs.Host host = inputs.host();
        Set<IpPrefix> declined = inputs.settings().choices().declined();
        Optional<IpPrefix> own = mesh.addresses().stream()
                .filter(IpPrefix::isIpv4)
                .map(address -> IpPrefix.host(address.address()))
                .findFirst();
        // Two interfaces can share an address, but a gateway must not have one of this machine's.
        Set<IpPrefix> needed = Stream.of(
                        host.gateways().stream(),
                        host.addresses().stream().filter(address -> !own.equals(Optional.of(address))),
                        declined.stream())
                .flatMap(Function.identity())
                .filter(range::contains)
                .collect(Collectors.toCollection(HashSet::new));
        List<Route> rivals = own.isEmpty() ? List.of() : rivals(range, needed, host.routes());
        if (rivals.isEmpty()) {
            return new Collision(range, rivals, new TreeSet<>(), new TreeSet<>());
        }
        rivals.stream()
                .filter(route -> route.destination().isHost()
                        && route.metric() <= inputs.footprint().sharingMetric())
                .map(Route::destination)
                .forEach(needed::add);
        SortedSet<IpPrefix> kept = new TreeSet<>();
        SortedSet<IpPrefix> lost = new TreeSet<>();
        inputs.snapshot().view().members().stream()
                .filter(MemberNames::isCurrent)
                .flatMap(member -> Stream.ofNullable(member.meshIp4()))
                .map(IpPrefix::host)
                .forEach(address ->
                        (needed.contains(address) || needed.contains(own.orElseThrow()) ? lost : kept).add(address));
        return new Collision(range, rivals, kept, lost);
    }

    /**
     * A wider route loses against the mesh's, which matters only if it is the way to an address that the machine needs.
     */
    private static List<Route> rivals(IpPrefix range, Set<IpPrefix> needed, List<Route> routes) {
        List<Route> overlapping = routes.stream()
                .filter(route ->
                        route.table() == TableRoute.MAIN && route.destination().overlaps(range))
                .toList();
        Stream<Route> toNeeded = needed.stream()
                .sorted()
                .flatMap(address -> overlapping.stream()
                        .filter(route -> route.destination().contains(address))
                        .max(Comparator.comparingInt(
                                route -> route.destination().prefixLength()))
                        .stream());
        return Stream.concat(overlapping.stream().filter(route -> range.contains(route.destination())), toNeeded)
                .distinct()
                .toList();
    }

    public boolean exists() {
        return !rivals.isEmpty();
    }

    /** The interface without the lost addresses, and without the route that its own address would bring. */
    DesiredInterface narrow(DesiredInterface mesh) {
        if (!exists()) {
            return mesh;
        }
        SortedMap<PublicKey32, DesiredPeer> peers = new TreeMap<>(mesh.peers());
        peers.replaceAll((key, peer) -> peer.withAllowedIps(withoutLost(peer.allowedIps().stream())));
        return new DesiredInterface(
                mesh.config(),
                withoutLost(mesh.addresses().stream().map(own -> own.isIpv4() ? IpPrefix.host(own.address()) : own)),
                peers,
                mesh.skipped());
    }

    private SortedSet<IpPrefix> withoutLost(Stream<IpPrefix> addresses) {
        return addresses.filter(address -> !lost.contains(address)).collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Whether a route for the whole range can keep the unused addresses off the uplink, and still lose against every
     * rival.
     */
    boolean keepsTheRest() {
        return exists() && rivals.stream().allMatch(route -> range.contains(route.destination()));
    }

    /** The interfaces of the machine's other meshes in the range. A LAN cannot choose the metric of its routes. */
    List<String> otherMeshes() {
        return rivals.stream()
                .filter(route -> Footprint.isSharingMetric(route.metric()))
                .map(Route::device)
                .distinct()
                .sorted()
                .toList();
    }

    /** The other networks that the machine reaches without a gateway, as far as they lie in the range. */
    List<IpPrefix> localRanges() {
        return rivals.stream()
                .filter(route -> route.gateway() == null && !route.isDefault())
                .map(Route::destination)
                .map(other -> range.contains(other) ? other : range)
                .toList();
    }
}
