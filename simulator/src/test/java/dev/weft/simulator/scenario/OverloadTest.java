package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Plain;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.simulator.mesh.SimulatedNode;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Load must never feed itself: a mesh that is short of CPU gets slower, but does not fall apart. */
@Tag("slow")
class OverloadTest {
    private static final long SEED = Long.getLong("simulator.seed", 1);
    private static final List<Service> JOINING =
            List.of(new Service(Service.MESH, 51_820, Map.of(Service.MESH_APPLIED, Service.APPLIED_JOINING)));

    /** As in a lab, each newcomer starts when at most one other is still joining. */
    @Test
    void aHundredNodesJoinWithoutAFalseVerdict() {
        VirtualMesh mesh = new VirtualMesh(SEED, 100, 0);
        // Starting Java takes the other processor.
        mesh.runOn(new SharedProcessors(1));
        for (SimulatedNode node : mesh.nodes) {
            node.services = node.index == 0 ? List.of() : JOINING;
            mesh.boot(node);
            mesh.run(1_000);
            assertThat(mesh.runUntil(() -> stillJoining(mesh) < 2, 30_000))
                    .as("seed %d, node %d", SEED, node.index)
                    .isLessThan(30_000);
        }

        assertOneViewWithin(mesh, 10_000);
        assertThat(mesh.counted("verdicts.written")).as("seed %d", SEED).isZero();
    }

    @Test
    void aStarvedMeshPronouncesNobodyDead() {
        SharedProcessors processors = new SharedProcessors(0.03);
        VirtualMesh mesh = settled(30, processors);
        mesh.run(120_000);
        processors.leave(2);

        assertOneViewWithin(mesh, 10_000);
        assertThat(mesh.counted("verdicts.written")).as("seed %d", SEED).isZero();
    }

    @Test
    void anAgentThatStallsInAStarvedMeshKeepsItsTunnel() {
        VirtualMesh mesh = settled(30, new SharedProcessors(0.03));
        SimulatedNode caller = mesh.nodes.get(4);
        SimulatedNode stalling = mesh.nodes.get(15);
        SortedMap<NodeId, Endpoint> session = new TreeMap<>(Map.of(stalling.id, Endpoint.of(stalling.address)));
        mesh.tunnel(caller, stalling, true);
        mesh.see(caller, Plain.dataPath(session, new TreeSet<>(), new TreeSet<>()));
        mesh.run(20_000);
        BooleanSupplier isSilent =
                () -> !caller.core().reachability().reach().silent().isEmpty();
        DataPath unanswered = Plain.dataPath(session, new TreeSet<>(), new TreeSet<>(session.keySet()));

        mesh.suspend(stalling, 9_000);
        mesh.see(caller, unanswered);
        assertThat(mesh.runUntil(isSilent, 30_000)).as("seed %d", SEED).isGreaterThanOrEqualTo(30_000);

        mesh.tunnel(caller, stalling, false);
        mesh.see(caller, unanswered);
        assertThat(mesh.runUntil(isSilent, 120_000))
                .as("a dead tunnel, seed %d", SEED)
                .isLessThan(120_000);
    }

    @Test
    void aSplitInHalvesIsNoticedAndHeals() {
        int half = 30;
        VirtualMesh mesh = settled(2 * half, new SharedProcessors(2));
        for (SimulatedNode one : mesh.nodes.subList(0, half)) {
            mesh.nodes.subList(half, 2 * half).forEach(other -> mesh.breakLink(one, other));
        }
        assertThat(mesh.runUntil(() -> mesh.allShowAlive(half), 30_000))
                .as("seed %d", SEED)
                .isLessThan(30_000);
        mesh.run(30_000);
        mesh.heal();

        assertOneViewWithin(mesh, 45_000);
    }

    @Test
    void afterARestartOfAllOnlyTheMissingOneIsPronouncedDead() {
        int size = 60;
        VirtualMesh mesh = settled(size, new SharedProcessors(1));
        mesh.nodes.forEach(SimulatedNode::halt);
        SimulatedNode missing = mesh.nodes.get(size - 1);
        for (SimulatedNode node : mesh.nodes.subList(0, size - 1)) {
            mesh.boot(node);
            mesh.run(400);
        }
        assertThat(mesh.counted("verdicts.written")).as("seed %d", SEED).isZero();

        long millis =
                mesh.runUntil(() -> mesh.allShow(missing, MemberStatus.DEAD) && mesh.allShowAlive(size - 1), 60_000);
        System.out.printf(
                "measured: the missing one of %d simulated nodes is shown as dead after %d ms%n", size, millis);
        assertThat(millis).as("seed %d", SEED).isLessThan(60_000);
    }

    /** Announces the end of each finished join, as an agent does, and counts the others. */
    private static int stillJoining(VirtualMesh mesh) {
        int joining = 0;
        for (SimulatedNode node : mesh.nodes) {
            if (node.services.equals(JOINING) && node.core().standing() == Snapshot.Standing.MEMBER) {
                node.services = List.of();
                mesh.announce(node, node.facts());
            } else if (node.services.equals(JOINING)) {
                joining++;
            }
        }
        return joining;
    }

    private static VirtualMesh settled(int size, SharedProcessors processors) {
        VirtualMesh mesh = new VirtualMesh(SEED, size, 0);
        mesh.bootAll();
        mesh.run(10_000);
        mesh.runOn(processors);
        return mesh;
    }

    private static void assertOneViewWithin(VirtualMesh mesh, long limitMillis) {
        long millis = mesh.runUntil(() -> mesh.allShowAlive(mesh.nodes.size()), limitMillis);
        System.out.printf(
                "measured: %d simulated nodes have one view after %d ms, with %d suspicions and %d verdicts%n",
                mesh.nodes.size(), millis, mesh.counted("suspicions.written"), mesh.counted("verdicts.written"));
        assertThat(millis).as("seed %d", SEED).isLessThan(limitMillis);
    }
}
