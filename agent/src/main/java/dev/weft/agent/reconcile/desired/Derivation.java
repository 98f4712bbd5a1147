package dev.weft.agent.reconcile.desired;

import dev.weft.agent.kernel.DesiredInterface;
import dev.weft.agent.kernel.DesiredPeer;
import dev.weft.agent.kernel.Feature;
import dev.weft.agent.kernel.Footprint;
import dev.weft.agent.kernel.InterfaceConfig;
import dev.weft.agent.kernel.KernelState;
import dev.weft.agent.os.network.TableRoute;
import dev.weft.agent.routing.Topology;
import dev.weft.agent.wireguard.RelayPorts;
import dev.weft.controlplane.Reach;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.routing.Guest;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Derives the desired state. The result depends on the {@link Inputs} alone; the fields only save time. */
public final class Derivation {
    private final Memo<DesiredState> whole = new Memo<>();
    private final Memo<AccessTable> accessTable = new Memo<>();
    private final Memo<DesiredInterface> meshInterface = new Memo<>();
    private final Memo<Collision> collisions = new Memo<>();
    private final Memo<RelayPorts> relayPorts = new Memo<>();
    private final Memo<String> relayTable = new Memo<>();

    /** Whether no state can be derived yet: a newcomer may lack revocations and access rules. */
    public static boolean isUnknown(Snapshot snapshot) {
        return snapshot.standing() == Snapshot.Standing.JOINING;
    }

    /** Returns the same object as long as the inputs stay the same. */
    public DesiredState derive(Inputs inputs) {
        return whole.of(inputs.snapshot().view(), inputs.values(), () -> deriveAnew(inputs));
    }

    private DesiredState deriveAnew(Inputs inputs) {
        Footprint names = inputs.footprint();
        InterfaceConfig config = inputs.settings().mesh();
        if (config.mtu() == InterfaceConfig.MTU_OF_UNDERLAY) {
            config = config.withMtu(inputs.host().mtu());
        }
        // A node may learn of its revocation before its ledger shows it.
        boolean isMember = inputs.snapshot().standing() != Snapshot.Standing.REVOKED
                && inputs.snapshot().standing() != Snapshot.Standing.LEFT;
        AccessTable access = isMember ? accessTable(inputs) : AccessTable.NONE;
        boolean isCutOff = !access.equals(AccessTable.NONE) && !inputs.canWrite(Feature.ACCESS);
        DesiredInterface alone = isMember
                ? members(inputs, config, isCutOff ? access.restricted() : Set.of())
                : DesiredInterface.of(config, new TreeMap<>());
        Collision collision = collision(inputs, alone);
        DesiredInterface members = collision.narrow(alone);
        Topology topology =
                members.addresses().isEmpty() || isCutOff ? inputs.topology().empty() : inputs.topology();
        RoutingLayout layout = RoutingLayout.of(inputs, topology, members.addresses(), collision, paths(inputs));
        DesiredInterface mesh =
                members.carrying(rangesByPeer(layout, inputs.snapshot().view(), members));

        Map<String, DesiredInterface> interfaces = new TreeMap<>(Map.of(config.name(), mesh));
        InterfaceConfig guests = inputs.settings().guests();
        if (guests != null && !topology.ownGuests().isEmpty()) {
            interfaces.put(guests.name(), guestInterface(guests, topology));
        }

        Map<String, KernelState.Table> tables = new TreeMap<>(Map.of(
                names.accessTable(), new KernelState.Table(access.text(), access.sources()),
                names.routingTable(), new KernelState.Table(new RoutingTable(layout).text(), List.of()),
                names.relayTable(), new KernelState.Table(config.relay() ? relayTable(inputs) : "", List.of())));
        tables.put(
                Footprint.addressTable(topology.mesh()), new KernelState.Table(AddressTable.text(layout), List.of()));
        tables.putAll(inputs.tunnels().tables());
        tables.values().removeIf(table -> table.text().isEmpty());

        Map<TableRoute, Optional<InetAddress>> routes = layout.routes();
        HostRoutes.of(inputs, mesh, collision).forEach(route -> routes.put(route, Optional.empty()));

        KernelState kernel = new KernelState(
                interfaces,
                tables,
                RoutingRules.of(layout),
                routes,
                layout.sysctls(),
                inputs.failures().withoutTable(),
                inputs.failures().switchedOff());
        return new DesiredState(kernel, access, layout, inputs.host().hasNft() ? BootTable.text(layout) : "");
    }

    private AccessTable accessTable(Inputs inputs) {
        Inputs.Rules rules = inputs.rules();
        InterfaceConfig config = inputs.settings().mesh();
        AccessTable.OwnPorts ports = new AccessTable.OwnPorts(inputs.settings().controlPort(), config.listenPort());
        View view = inputs.snapshot().view();
        return accessTable.of(
                view,
                List.of(rules.values(), inputs.topology(), config.name(), ports),
                () -> AccessTable.of(
                        rules.rulebook(), rules.trialEnds(), view, inputs.topology(), config.name(), ports));
    }

    /**
     * @param cutOff without a packet filter, WireGuard is the only gate, and admits a member to every port or to none
     */
    private DesiredInterface members(Inputs inputs, InterfaceConfig config, Set<NodeId> cutOff) {
        Snapshot snapshot = inputs.snapshot();
        View view = snapshot.view();
        Paths paths = paths(inputs);
        Set<NodeId> silent = inputs.tunnels().silent();
        boolean hasIpv6 = inputs.host().hasIpv6();
        return meshInterface.of(view, List.of(snapshot.self(), config, cutOff, silent, paths, hasIpv6), () -> {
            View admitted = cutOff.isEmpty()
                    ? view
                    : view.withMembers(view.members().stream()
                            .filter(member -> !cutOff.contains(member.id()))
                            .toList());
            DesiredInterface members = MeshInterface.of(admitted, snapshot.self(), config, silent, paths);
            return hasIpv6 ? members : members.withoutIpv6();
        });
    }

    private Collision collision(Inputs inputs, DesiredInterface alone) {
        return collisions.of(
                inputs.snapshot().view(),
                List.of(inputs.host().routes(), inputs.host().addresses(), inputs.settings(), alone.addresses()),
                () -> Collision.of(inputs, alone));
    }

    private Paths paths(Inputs inputs) {
        Reach reach = inputs.snapshot().reach();
        RelayPorts ports = reach.relays().isEmpty() ? RelayPorts.NONE : relayPorts(inputs);
        return new Paths(reach, inputs.tunnels().unreached(), inputs.host().onLink(), ports);
    }

    private RelayPorts relayPorts(Inputs inputs) {
        View view = inputs.snapshot().view();
        return relayPorts.of(view, List.of(), () -> RelayPorts.of(view));
    }

    private String relayTable(Inputs inputs) {
        NodeId self = inputs.snapshot().self();
        return relayTable.of(
                inputs.snapshot().view(),
                List.of(self, inputs.footprint()),
                () -> RelayTable.text(inputs.footprint(), relayPorts(inputs), self));
    }

    /** A member that claims another's key has no peer, and must not put its ranges on that one. */
    private static Map<PublicKey32, Set<IpPrefix>> rangesByPeer(
            RoutingLayout layout, View view, DesiredInterface members) {
        Map<PublicKey32, Set<IpPrefix>> ranges = new HashMap<>();
        layout.rangesByMember()
                .forEach((id, carried) -> view.member(id).ifPresent(member -> {
                    DesiredPeer peer = members.peers().get(member.wireguardKey());
                    if (peer != null && peer.allowedIps().contains(IpPrefix.host(member.meshIp6()))) {
                        ranges.put(peer.key(), carried);
                    }
                }));
        return ranges;
    }

    private static DesiredInterface guestInterface(InterfaceConfig config, Topology topology) {
        SortedMap<PublicKey32, DesiredPeer> peers = new TreeMap<>();
        for (Guest guest : topology.ownGuests()) {
            SortedSet<IpPrefix> addresses = new TreeSet<>(topology.addresses(List.of(guest)));
            peers.put(guest.key(), new DesiredPeer(guest.key(), guest.name(), addresses, List.of(), 0));
        }
        return DesiredInterface.of(config, peers);
    }
}
