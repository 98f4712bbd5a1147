package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Plain;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.simulator.mesh.SimulatedNode;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Nodes that another control plane leads: they answer, and do not ask. */
class PassiveTest {
    private static final int NODES = 6;

    private final VirtualMesh mesh = new VirtualMesh(7, NODES, 0);
    private final List<SimulatedNode> nodes = mesh.nodes;

    private void begin() {
        mesh.bootAll();
        assertThat(mesh.runUntil(() -> mesh.allShowAlive(NODES), 10_000)).isLessThan(10_000);
        mesh.run(5_000);
    }

    private void setPassive(boolean passive, int... indexes) {
        for (int index : indexes) {
            mesh.setPassive(nodes.get(index), passive);
        }
    }

    @Test
    void passiveNodesAmongThemselvesAreSilent() {
        begin();
        setPassive(true, 0, 1, 2, 3, 4, 5);
        mesh.run(1_000);
        long before = mesh.counted("datagrams.sent");
        mesh.run(600_000);
        assertThat(before).isPositive();
        assertThat(mesh.counted("datagrams.sent")).isEqualTo(before);
        assertThat(mesh.allShowAlive(NODES)).isTrue();
    }

    @Test
    void activeAndPassiveNodesSeeEachOtherAlive() {
        begin();
        setPassive(true, 1, 3, 5);
        mesh.run(120_000);
        assertThat(mesh.counted("suspicions.written")).isZero();
        assertThat(mesh.allShowAlive(NODES)).isTrue();
    }

    @Test
    void switchingBackAndForthCausesNoFalseVerdict() {
        begin();
        for (int round = 0; round < 40; round++) {
            setPassive(round % 2 == 0, round % NODES, (round * 5 + 1) % NODES);
            mesh.run(700 + 331L * (round % 7));
        }
        setPassive(true, 0, 1, 2, 3, 4, 5);
        mesh.run(60_000);
        setPassive(false, 0, 1, 2, 3, 4, 5);
        mesh.run(30_000);
        assertThat(mesh.counted("suspicions.written")).isZero();
        assertThat(mesh.allShowAlive(NODES)).isTrue();
    }

    @Test
    void deadPassiveNodeIsDetectedByActiveNodes() {
        begin();
        setPassive(true, 1, 2);
        mesh.run(5_000);
        mesh.losePower(nodes.get(1));
        assertThat(mesh.runUntil(() -> mesh.allShow(nodes.get(1), MemberStatus.DEAD), 20_000))
                .as("also the other passive one, which is told")
                .isLessThan(20_000);
    }

    @Test
    void suspectedPassiveNodeRefutesAtOnce() {
        begin();
        SimulatedNode doubted = nodes.get(1);
        mesh.setPassive(doubted, true);
        mesh.run(5_000);
        for (int round = 0; round < 5; round++) {
            mesh.suspend(doubted, 1_500);
            mesh.run(10_000);
        }
        assertThat(mesh.counted("refutations")).isPositive();
        assertThat(mesh.counted("verdicts.written")).isZero();
        assertThat(mesh.allShowAlive(NODES)).isTrue();
    }

    @Test
    void passiveNodesAnnouncementReachesAllMembers() {
        begin();
        setPassive(true, 0, 1, 2);
        mesh.run(1_000);
        nodes.get(1).changeFacts();
        mesh.announce(nodes.get(1), nodes.get(1).facts());
        mesh.run(3_000);
        assertThat(nodes)
                .allSatisfy(node -> assertThat(node.core()
                                .shownView()
                                .member(nodes.get(1).id)
                                .orElseThrow()
                                .services())
                        .hasSize(1));
    }

    @Test
    void passiveNewcomerCompletesItsJoinWithoutProbing() {
        nodes.forEach(node -> {
            if (node.index != 0) {
                node.startsPassive = true;
            }
        });
        mesh.bootAll();
        mesh.run(10_000);
        assertThat(mesh.allShowAlive(NODES)).isTrue();
        assertThat(nodes.get(1).core().counters().getOrDefault("probes.sent", 0L))
                .isZero();
    }

    @Test
    void entriesFromAnotherSourceAreAcceptedInAnyOrder() {
        begin();
        SimulatedNode cutOff = nodes.get(4);
        mesh.setPassive(cutOff, true);
        SimulatedNode late = mesh.admit(nodes.get(0), Duration.ofHours(1), false);
        mesh.run(1_000);
        mesh.cutOff(cutOff);
        mesh.boot(late);
        mesh.run(5_000);
        assertThat(cutOff.core().ledgerView().members()).hasSize(NODES);
        mesh.carry(nodes.get(0), cutOff);
        assertThat(cutOff.core().ledgerView().member(late.id)).isPresent();
    }

    /** A service tells everybody of a new member but one; passive nodes do not pass on what others say, either. */
    @Test
    void hiddenMemberIsFoundByASyncThroughATunnel() {
        begin();
        for (SimulatedNode one : nodes) {
            SortedMap<NodeId, Endpoint> others = new TreeMap<>();
            nodes.stream().filter(other -> other != one).forEach(other -> {
                mesh.tunnel(one, other, true);
                others.put(other.id, Endpoint.of(other.address));
            });
            mesh.see(one, Plain.dataPath(others, new TreeSet<>(), new TreeSet<>()));
        }
        SimulatedNode deceived = nodes.get(4);
        SimulatedNode late = mesh.admit(nodes.get(0), Duration.ofHours(1), false);
        late.startsPassive = true;
        mesh.run(1_000);
        setPassive(true, 0, 1, 2, 3, 4, 5);
        mesh.cutOff(deceived);
        mesh.boot(late);
        mesh.run(5_000);
        for (int told : new int[] {1, 2, 3, 5}) {
            mesh.carry(nodes.get(0), nodes.get(told));
        }
        assertThat(nodes.get(1).core().ledgerView().member(late.id)).isPresent();
        assertThat(deceived.core().ledgerView().member(late.id)).isEmpty();

        assertThat(mesh.runUntil(
                        () -> deceived.core().ledgerView().member(late.id).isPresent(), 300_000))
                .isLessThan(120_000);
    }
}
