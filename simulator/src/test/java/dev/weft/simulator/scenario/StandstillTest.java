package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.simulator.mesh.SimulatedNode;
import org.junit.jupiter.api.Test;

/**
 * A machine that was suspended has heard nobody meanwhile, and all its timers are late at once. It blames nobody for
 * that, not even whom it was just waiting for.
 */
class StandstillTest {
    private static final int NODES = 5;

    private final VirtualMesh mesh = new VirtualMesh(1, NODES, 0);

    @Test
    void aNodeThatStalledAccusesNobody() {
        mesh.bootAll();
        mesh.runUntil(() -> mesh.allShowAlive(NODES), 10_000);
        mesh.run(10_000);
        SimulatedNode still = mesh.nodes.get(1);
        SimulatedNode slow = mesh.nodes.get(3);
        for (int i = 0; i < 50; i++) {
            // Hit a different phase of its probe schedule each time.
            mesh.run(5_000 + 37L * i);
            // Too short for an accusation, but a node that pings it now must retry and use helpers.
            mesh.suspend(slow, 300);
            mesh.run(290);
            mesh.suspend(still, 3_000);
            mesh.run(5_000);
        }
        assertThat(still.core().counters().getOrDefault("probes.indirect", 0L))
                .as("times it was waiting for a slow peer")
                .isPositive();
        assertThat(still.core().counters().getOrDefault("suspicions.written", 0L))
                .isZero();
        assertThat(mesh.allShowAlive(NODES)).isTrue();
    }
}
