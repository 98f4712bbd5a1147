package dev.weft.agent.reconcile;

import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.network.IpPrefix;
import dev.weft.agent.reconcile.plan.Actual;
import dev.weft.agent.wireguard.RelayPorts;
import dev.weft.controlplane.View;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the addresses of peers with a nested tunnel a route with a smaller MTU, since their packets are wrapped twice.
 */
final class NarrowRoutes {
    /** The least that IPv6 allows. It fits whatever the three interfaces' MTUs are, as long as each is 1340 or more. */
    static final int NESTED_MTU = 1_280;

    /** Loses against the routes of {@link RefusedAddresses}. */
    private static final int METRIC = 5_182;

    private static final Logger LOG = LoggerFactory.getLogger(NarrowRoutes.class);

    private final Machine machine;
    private final String interfaceName;
    /** The routes that were last tried to be removed; those that stayed are somebody else's. */
    private Set<IpPrefix> unwanted = Set.of();

    NarrowRoutes(Machine machine, String interfaceName) {
        this.machine = machine;
        this.interfaceName = interfaceName;
    }

    void update(View view, Actual actual) {
        Set<IpPrefix> wanted = actual.peers().values().stream()
                .filter(peer -> actual.mtu() > NESTED_MTU && RelayPorts.isNested(peer, view))
                .flatMap(peer -> peer.allowedIps().stream())
                .filter(address -> isInMesh(address, actual))
                .collect(Collectors.toSet());
        Set<IpPrefix> surplus = actual.routes().stream()
                .filter(route -> !wanted.contains(route) && isInMesh(route, actual))
                .collect(Collectors.toSet());
        List<String> commands = Stream.concat(
                        surplus.stream()
                                .filter(address -> !unwanted.contains(address))
                                .map(address -> "route del " + route(address)),
                        wanted.stream()
                                .filter(address -> !actual.routes().contains(address))
                                .map(address -> "route replace " + route(address) + " mtu " + NESTED_MTU))
                .toList();
        unwanted = surplus;
        try {
            machine.ip(commands);
        } catch (MachineException e) {
            // The other commands still ran, and without its route a packet is fragmented.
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
