package dev.weft.agent.reconcile;

import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.reconcile.plan.Actual;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.agent.wireguard.RelayPorts;
import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

    void update(View view, Map<NodeId, Integer> limits, Actual actual) {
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
        Set<IpPrefix> surplus = actual.routes().stream()
                .filter(route -> !wanted.containsKey(route) && isInMesh(route, actual))
                .collect(Collectors.toSet());
        List<String> commands = Stream.concat(
                        surplus.stream()
                                .filter(address -> !unwanted.contains(address))
                                .map(address -> "route del " + route(address)),
                        wanted.entrySet().stream()
                                .filter(entry -> !actual.routes().contains(entry.getKey())
                                        || !entry.getValue().equals(written.get(entry.getKey())))
                                .map(entry -> "route replace " + route(entry.getKey()) + " mtu " + entry.getValue()))
                .toList();
        unwanted = surplus;
        written = wanted;
        try {
            machine.ip(commands);
        } catch (MachineException e) {
            // The other commands still ran, and a missing route is tried again.
            LOG.atDebug().addKeyValue("error", e.getMessage()).log("narrowing.failed");
        }
    }

    private String route(IpPrefix address) {
        return address + " dev " + interfaceName + " metric " + METRIC;
    }

    /** Whether it is the single address of another member, in a family that the interface has. */
    private static boolean isInMesh(IpPrefix prefix, Actual actual) {
        return prefix.equals(IpPrefix.host(prefix.address()))
                && actual.addresses().stream()
                        .anyMatch(own ->
                                own.contains(prefix.address()) && !own.address().equals(prefix.address()));
    }
}
