package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.nodeplane.reach.TunnelProbes;
import dev.weft.simulator.mesh.SimulatedNode;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The control plane lets the session of a tunnel on demand lapse, unless it needs that tunnel itself. */
class OnDemandProbesTest {
    private final VirtualMesh mesh = new VirtualMesh(3, 3, 0);
    private final SimulatedNode one = mesh.nodes.get(0);
    private final SimulatedNode other = mesh.nodes.get(1);

    @BeforeEach
    void connect() {
        mesh.bootAll();
        mesh.run(5_000);
        mesh.tunnel(one, other, true);
    }

    @Test
    void aTunnelIsProbedOnlyAtFirstUntilItBecomesStanding() {
        see(true, Set.of(other.id));
        mesh.run(200_000);
        assertThat(quietMillis()).as("longer than a session lasts").isGreaterThan(180_000);

        see(true, Set.of());
        mesh.run(200_000);
        assertThat(quietMillis()).isLessThanOrEqualTo(TunnelProbes.PERIOD_MILLIS);
    }

    @Test
    void aMemberWhoseControlPortIsClosedIsReachedThroughItsIdleTunnel() {
        see(false, Set.of(other.id));
        mesh.breakLink(one, other);
        mesh.run(5_000);

        assertThat(quietMillis()).isLessThan(5_000);
    }

    private void see(boolean hasSession, Set<NodeId> onDemand) {
        SortedMap<NodeId, Endpoint> sessions = new TreeMap<>();
        if (hasSession) {
            sessions.put(other.id, Endpoint.of(other.address));
        }
        mesh.see(one, new DataPath(sessions, new TreeSet<>(), new TreeSet<>(), new TreeSet<>(), 0, onDemand, Set.of()));
    }

    private long quietMillis() {
        return mesh.tunnels().quietMillis(one, other, mesh.clock().millis());
    }
}
