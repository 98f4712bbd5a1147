package dev.weft.agent.reconcile.desired;

import dev.weft.agent.kernel.ActualKernel;
import dev.weft.agent.kernel.Feature;
import dev.weft.agent.kernel.Footprint;
import dev.weft.agent.kernel.InterfaceConfig;
import dev.weft.agent.kernel.KernelState;
import dev.weft.agent.os.network.Route;
import dev.weft.agent.routing.RouteChoices;
import dev.weft.agent.routing.Topology;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.rules.Rulebook;
import dev.weft.controlplane.rules.RulesInForce;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Everything that the desired state depends on.
 *
 * @param topology the routes and guests of the snapshot that have not expired
 */
public record Inputs(
        Snapshot snapshot,
        Topology topology,
        Settings settings,
        Rules rules,
        Host host,
        Tunnels tunnels,
        Failures failures) {
    /**
     * What this machine's user has chosen.
     *
     * @param guests the guests' interface; null if it is not needed, or its key cannot be read
     * @param exits the chosen exits, the preferred one first, whether or not they still are exits
     * @param user the user whose sockets never enter the mesh by a route or an exit
     */
    public record Settings(
            InterfaceConfig mesh,
            @Nullable InterfaceConfig guests,
            int controlPort,
            int guestPort,
            List<NodeId> exits,
            RouteChoices choices,
            int user) {}

    /**
     * The access rules in force at this moment.
     *
     * @param trialEnds earliest first
     */
    public record Rules(Rulebook rulebook, List<RulesInForce.TrialEnd> trialEnds) {
        /** What tells the rules of one view apart, since rulebooks cannot be compared. */
        public List<?> values() {
            return List.of(
                    rulebook.ruleSets(),
                    trialEnds.stream().map(RulesInForce.TrialEnd::trial).toList());
        }
    }

    /**
     * What the machine has apart from Weft.
     *
     * @param mtu the largest that the paths to the peers allow the interface
     * @param addresses those of its other interfaces, as single hosts
     * @param onLink the networks that its other interfaces are in
     * @param routes those of its other interfaces
     * @param attached the ranges that it routes, and to which it has or once had a route of their own
     * @param hasIpv6 whether the mesh interface may have IPv6 addresses
     */
    public record Host(
            int mtu,
            Set<IpPrefix> addresses,
            Set<IpPrefix> gateways,
            List<IpPrefix> onLink,
            List<Route> routes,
            Set<IpPrefix> attached,
            ActualKernel.Routing routing,
            boolean hasNft,
            boolean hasIpv6,
            boolean forwardsIpv6) {

        /** The addresses that the machine's own connection depends on, and that no route into the mesh may take. */
        public Set<IpPrefix> essentials() {
            return Stream.concat(addresses.stream(), gateways.stream()).collect(Collectors.toSet());
        }
    }

    /**
     * What the path core has decided.
     *
     * @param silent the members whose agent and tunnel are both down
     * @param dropsInSilence whether WireGuard drops packets for them without an error, as wireguard-go does
     * @param unreached the members that got no session in the expected time
     * @param nested the peers whose tunnel runs inside that to a relay
     * @param carriers the router chosen for each range, and the exit whose turn it is
     * @param tables those that open NATs and move tunnels, by name
     */
    public record Tunnels(
            Set<NodeId> silent,
            boolean dropsInSilence,
            SortedSet<NodeId> unreached,
            Set<PublicKey32> nested,
            Map<IpPrefix, NodeId> carriers,
            Map<String, KernelState.Table> tables) {}

    /** What has failed, and what the state must therefore do without; see {@link KernelState}. */
    public record Failures(Set<Feature> withoutTable, Set<Feature> switchedOff) {}

    /** Every component, in a form that can be compared. */
    List<?> values() {
        return List.of(snapshot, topology, settings, rules.values(), host, tunnels, failures);
    }

    Footprint footprint() {
        return new Footprint(settings.mesh().name());
    }

    boolean canWrite(Feature feature) {
        return !failures.withoutTable().contains(feature);
    }
}
