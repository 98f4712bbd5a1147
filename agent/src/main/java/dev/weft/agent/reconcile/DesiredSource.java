package dev.weft.agent.reconcile;

import dev.weft.agent.reconcile.plan.AccessTable;
import dev.weft.agent.reconcile.plan.Desired;
import dev.weft.agent.reconcile.plan.DesiredPeer;
import dev.weft.agent.reconcile.plan.InterfaceConfig;
import dev.weft.agent.reconcile.plan.Paths;
import dev.weft.agent.reconcile.plan.RoutingBuilder;
import dev.weft.agent.reconcile.plan.Topology;
import dev.weft.agent.reconcile.tunnel.SteadyTime;
import dev.weft.agent.wireguard.RelayPorts;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Derives the desired state from a snapshot, the settings and what is known of the tunnels. Only {@link #useKey} and
 * {@link #relays} may be called outside a pass's lock.
 */
final class DesiredSource {
    private final SteadyTime clock;
    private final ActualReader reader;
    private final InterfaceGuard guard;
    private final AccessControl access;
    private final TunnelKeeper tunnels;
    private final Underlay underlay;
    private final RoutingReconciler routing;
    private final LastDesired lastDesired = new LastDesired();
    private final NextKey nextKey = new NextKey();
    private InterfaceConfig config;
    private volatile boolean relays;
    private @Nullable RoutingBuilder routed;
    private RelayPorts ports = RelayPorts.NONE;
    private @Nullable View portsFrom;

    DesiredSource(
            InterfaceConfig config,
            SteadyTime clock,
            ActualReader reader,
            InterfaceGuard guard,
            AccessControl access,
            TunnelKeeper tunnels,
            Underlay underlay,
            RoutingReconciler routing) {
        this.config = config;
        this.relays = config.relay();
        this.clock = clock;
        this.reader = reader;
        this.guard = guard;
        this.access = access;
        this.tunnels = tunnels;
        this.underlay = underlay;
        this.routing = routing;
    }

    /** The interface as it should be. Also derives {@link #routing} anew. */
    Desired desired(Snapshot snapshot) {
        followKey(snapshot);
        if (config.relay() != relays) {
            config = config.withRelay(relays);
        }
        return desired(
                snapshot,
                config.mtu() == InterfaceConfig.MTU_OF_UNDERLAY ? config.withMtu(underlay.mtu()) : config,
                tunnels.silent());
    }

    /** The same, but every peer keeps its addresses, whether or not it answers. */
    Desired withoutSilence(Snapshot snapshot, InterfaceConfig chosen) {
        return desired(snapshot, chosen, Set.of());
    }

    /** What this machine should forward, according to the last desired state; null before the first. */
    @Nullable
    RoutingBuilder routing() {
        return routed;
    }

    /** Whether the last desired state was a relay's. */
    boolean isRelay() {
        return config.relay();
    }

    private Desired desired(Snapshot snapshot, InterfaceConfig chosen, Set<NodeId> silent) {
        View view = snapshot.view();
        Topology topology = topology(snapshot);
        Desired members = Desired.nothing(chosen);
        if (snapshot.standing() != Snapshot.Standing.REVOKED && snapshot.standing() != Snapshot.Standing.LEFT) {
            AccessTable table = access.wanted(snapshot, topology);
            members = lastDesired
                    .of(admitted(view, table), snapshot.self(), chosen, silent, paths(snapshot))
                    .withAccess(table);
        }
        boolean hasIpv6 = reader.carriesIpv6();
        RoutingBuilder beyond = routing.wanted(
                snapshot,
                members.addresses().isEmpty() || access.cannotFilter() ? topology.empty() : topology,
                members.addresses().stream()
                        .filter(address -> hasIpv6 || address.isIpv4())
                        .map(IpPrefix::address)
                        .toList(),
                hasIpv6);
        routed = beyond;
        Map<PublicKey32, Set<IpPrefix>> ranges = new HashMap<>();
        SortedMap<PublicKey32, DesiredPeer> peers = members.peers();
        // A member that claims another's key has no peer, and must not put its ranges on that one.
        beyond.rangesByMember()
                .forEach((id, carried) -> view.member(id)
                        .filter(member -> peers.containsKey(member.wireguardKey())
                                && peers.get(member.wireguardKey())
                                        .allowedIps()
                                        .contains(IpPrefix.host(member.meshIp6())))
                        .ifPresent(member -> ranges.put(member.wireguardKey(), carried)));
        return members.with(ranges, beyond.meshRules());
    }

    Topology topology(Snapshot snapshot) {
        return Topology.of(snapshot.view(), snapshot.self(), clock.systemSeconds());
    }

    /** Without a packet filter, WireGuard is the only gate, and it admits a member to every port or to none. */
    private View admitted(View view, AccessTable table) {
        return table.restricted().isEmpty() || !access.cannotFilter()
                ? view
                : view.withMembers(view.members().stream()
                        .filter(member -> !table.restricted().contains(member.id()))
                        .toList());
    }

    private Paths paths(Snapshot snapshot) {
        RelayPorts needed = snapshot.reach().relays().isEmpty() ? RelayPorts.NONE : ports(snapshot.view());
        return new Paths(snapshot.reach(), tunnels.unreached(), underlay.onLink(), needed);
    }

    @SuppressWarnings("ReferenceEquality") // comparing views by content would cost as much as deriving again
    RelayPorts ports(View view) {
        if (view != portsFrom) {
            ports = RelayPorts.of(view);
            portsFrom = view;
        }
        return ports;
    }

    private void followKey(Snapshot snapshot) {
        nextKey.take(snapshot).ifPresent(next -> {
            config = config.withOwnKey(next);
            guard.ownKeyIs(next);
            tunnels.ownKeyIs(next);
        });
    }

    /** See {@link Reconciler#useKey}. */
    void useKey(PublicKey32 key) {
        nextKey.use(key);
    }

    void relays(boolean now) {
        relays = now;
    }
}
