package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two members that do not reach each other, but everybody else: helpers answer for them, and nobody is accused. */
class BrokenLinkTest {
    private static final int NODES = 5;

    /** How long the members have known each other beforehand. */
    private static final long BEFORE_MILLIS = 10_000;

    private final VirtualMesh mesh = new VirtualMesh(1, NODES, 0);

    /** The round trip between any two of them takes four times as long. */
    @ParameterizedTest
    @ValueSource(longs = {0, 25, 50, 75, 100})
    void brokenLinkCausesNoSuspicionAtAnyLatency(long farMillis) {
        mesh.nodes.forEach(node -> mesh.putFarAway(node, farMillis));
        mesh.bootAll();
        mesh.runUntil(() -> mesh.allShowAlive(NODES), 10_000);
        mesh.run(BEFORE_MILLIS);
        long before = mesh.counted("suspicions.written");
        mesh.breakLink(mesh.nodes.get(1), mesh.nodes.get(3));
        mesh.run(120_000);
        assertThat(mesh.counted("suspicions.written") - before).isZero();
    }
}
