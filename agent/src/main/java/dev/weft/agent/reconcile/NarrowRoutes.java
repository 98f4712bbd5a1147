package dev.weft.agent.reconcile;

import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.network.TableRoute;
import dev.weft.agent.reconcile.plan.Actual;
import dev.weft.agent.reconcile.plan.Plan;
import dev.weft.agent.reconcile.plan.Step;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.agent.wireguard.RelayPorts;
import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a peer's addresses routes with a smaller MTU than the interface's: if its tunnel is nested, so that its packets
 * are wrapped twice, or if probes have shown that its path drops large packets.
 */
final class NarrowRoutes {

    /** Loses against the routes of {@link RefusedAddresses}. */
    private static final int METRIC = 5_182;

    private static final Logger LOG = LoggerFactory.getLogger(NarrowRoutes.class);

    private final Machine machine;
    private final String interfaceName;
    /** The routes that were last tried to be removed; those that stayed are somebody else's. */
    private Set<IpPrefix> unwanted = Set.of();

    private Map<IpPrefix, Integer> written = Map.of();

    NarrowRoutes(Machine machine, String interfaceName) {
        this.machine = machine;
        this.interfaceName = interfaceName;
    }

    /** The steps that {@link #update} would take. */
    List<Step> plan(View view, Map<NodeId, Integer> limits, Actual actual) {
        return steps(wanted(view, limits, actual), actual);
    }

    void update(View view, Map<NodeId, Integer> limits, Actual actual) {
        Map<IpPrefix, Integer> wanted = wanted(view, limits, actual);
        Plan plan = new Plan(steps(wanted, actual));
        unwanted = surplus(wanted, actual);
        written = wanted;
        try {
            machine.ip(plan.routeCommands()
                    .map(command -> command + " metric " + METRIC)
                    .toList());
        } catch (MachineException e) {
            // The other commands still ran, and a missing route is tried again.
            LOG.atDebug().addKeyValue("error", e.getMessage()).log("narrowing.failed");
        }
    }

    private List<Step> steps(Map<IpPrefix, Integer> wanted, Actual actual) {
        List<Step> steps = new ArrayList<>();
        surplus(wanted, actual).stream()
                .filter(address -> !unwanted.contains(address))
                .forEach(address -> steps.add(new Step.RemoveTableRoute(route(address, 0))));
        wanted.forEach((address, mtu) -> {
            if (!actual.routes().contains(address) || !mtu.equals(written.get(address))) {
                steps.add(new Step.AddTableRoute(route(address, mtu)));
            }
        });
        return steps;
    }

    private static Map<IpPrefix, Integer> wanted(View view, Map<NodeId, Integer> limits, Actual actual) {
        Map<PublicKey32, Integer> limitsByKey = new HashMap<>();
        limits.forEach(
                (id, bytes) -> view.member(id).ifPresent(member -> limitsByKey.put(member.wireguardKey(), bytes)));
        Map<IpPrefix, Integer> wanted = new TreeMap<>();
        for (PeerState peer : actual.peers().values()) {
            int full = RelayPorts.isNested(peer, view) ? DataPath.NESTED_MTU : actual.mtu();
            int mtu = Math.min(full, limitsByKey.getOrDefault(peer.key(), full));
            if (mtu < actual.mtu()) {
                peer.allowedIps().stream()
                        .filter(address -> isInMesh(address, actual))
                        .forEach(address -> wanted.put(address, mtu));
            }
        }
        return wanted;
    }

    private static Set<IpPrefix> surplus(Map<IpPrefix, Integer> wanted, Actual actual) {
        return actual.routes().stream()
                .filter(route -> !wanted.containsKey(route) && isInMesh(route, actual))
                .collect(Collectors.toSet());
    }

    private TableRoute route(IpPrefix address, int mtu) {
        return new TableRoute(address, interfaceName, TableRoute.MAIN, mtu);
    }

    /** Whether it is the single address of another member, in a family that the interface has. */
    private static boolean isInMesh(IpPrefix prefix, Actual actual) {
        return prefix.equals(IpPrefix.host(prefix.address()))
                && actual.addresses().stream()
                        .anyMatch(own ->
                                own.contains(prefix.address()) && !own.address().equals(prefix.address()));
    }
}
