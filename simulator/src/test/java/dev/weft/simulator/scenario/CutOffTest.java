package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.MemberStatus;
import dev.weft.simulator.mesh.SimulatedNode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that hears from no peer is probably cut off itself, so it does not accuse the others at once. */
class CutOffTest {
    private static final int NODES = 10;

    private final VirtualMesh mesh = new VirtualMesh(1, NODES, 0);
    private final SimulatedNode alone = mesh.nodes.get(4);

    @BeforeEach
    void start() {
        mesh.bootAll();
        mesh.runUntil(() -> mesh.allShowAlive(NODES), 10_000);
        mesh.run(10_000);
    }

    /** Its accusations would be shown by all other nodes once it reconnects. */
    @ParameterizedTest
    @ValueSource(longs = {500, 2_000, 4_000})
    void brieflyIsolatedNodeSuspectsNobody(long cutMillis) {
        for (int i = 0; i < 20; i++) {
            // Hit a different phase of its probe schedule each time.
            mesh.run(5_000 + 37L * i);
            mesh.cutOff(alone);
            mesh.run(cutMillis);
            mesh.heal();
            mesh.runUntil(() -> mesh.allShowAlive(NODES), 5_000);
        }
        assertThat(mesh.allShowAlive(NODES)).isTrue();
        assertThat(alone.core().counters().getOrDefault("suspicions.written", 0L))
                .isZero();
    }

    @Test
    void longIsolatedNodeShowsAllOthersAsDead() {
        mesh.cutOff(alone);
        assertThat(mesh.runUntil(() -> alone.core().shownView().count(MemberStatus.DEAD) == NODES - 1, 60_000))
                .isLessThan(20_000);
    }

    /** Of three, two may well be switched off together; so the wait is a short one. */
    @Test
    void lastSurvivorSoonShowsTheOthersAsDead() {
        VirtualMesh small = new VirtualMesh(1, 3, 0);
        small.bootAll();
        small.runUntil(() -> small.allShowAlive(3), 10_000);
        small.run(10_000);
        small.losePower(small.nodes.get(0));
        small.losePower(small.nodes.get(2));
        SimulatedNode left = small.nodes.get(1);
        assertThat(small.runUntil(() -> left.core().shownView().count(MemberStatus.DEAD) == 2, 60_000))
                .isLessThan(12_000);
    }
}
