package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Repeats;
import dev.weft.simulator.mesh.SimulatedNode;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * When two halves meet, each learns that the other declared its members dead. A node that is paused at that moment
 * cannot refute this, but was reachable throughout, so its own side does not show it as dead.
 */
@Tag("slow")
class SlowAtHealTest {
    private static final int NODES = 10;

    private final VirtualMesh mesh = new VirtualMesh(1, NODES, 0);

    @ParameterizedTest
    @ValueSource(longs = {200, 800, 1500})
    void nodePausedDuringAHealIsNotShownDeadByItsOwnSide(long stillMillis) {
        mesh.bootAll();
        mesh.runUntil(() -> mesh.allShowAlive(NODES), 10_000);
        List<SimulatedNode> left = mesh.nodes.subList(0, NODES / 2);
        List<SimulatedNode> right = mesh.nodes.subList(NODES / 2, NODES);
        SimulatedNode still = left.get(3);
        for (int round = 0; round < Repeats.of(3, 10); round++) {
            mesh.run(5_000 + 37L * round);
            left.forEach(one -> right.forEach(other -> mesh.breakLink(one, other)));
            mesh.runUntil(() -> left.stream().allMatch(node -> shows(node, right, MemberStatus.DEAD)), 20_000);
            mesh.run(2_000);
            mesh.heal();
            mesh.runUntil(() -> right.stream().anyMatch(node -> !shows(node, left, MemberStatus.DEAD)), 5_000);
            mesh.suspend(still, stillMillis);
            long shownDead = mesh.runUntil(
                    () -> left.stream().anyMatch(node -> shows(node, List.of(still), MemberStatus.DEAD)), 5_000);
            assertThat(shownDead).as("round %d", round).isEqualTo(5_000);
            assertThat(mesh.allShowAlive(NODES)).isTrue();
        }
    }

    private static boolean shows(SimulatedNode node, List<SimulatedNode> targets, MemberStatus status) {
        return targets.stream()
                .allMatch(target -> node.core()
                        .shownView()
                        .member(target.id)
                        .filter(member -> member.status() == status)
                        .isPresent());
    }
}
