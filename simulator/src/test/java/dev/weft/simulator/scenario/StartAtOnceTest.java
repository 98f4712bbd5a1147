package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Forty-nine nodes join through one founder at the same moment. None has to wait for a probe to reveal the entries that
 * it has missed.
 */
@Tag("slow")
class StartAtOnceTest {
    private static final int NODES = 50;
    private static final int SEEDS = 4;

    /** The worst of 24 seeds took 3.3 s when only probes and the news of others told of a difference. */
    @ParameterizedTest
    @ValueSource(doubles = {0.3, 1})
    void allViewsAreCompleteSoonAndNobodyIsSuspected(double millisPerDatagram) {
        long worst = LongStream.rangeClosed(1, SEEDS)
                .map(seed -> start(seed, millisPerDatagram))
                .max()
                .orElseThrow();
        assertThat(worst).isLessThan(1_000);
    }

    private static long start(long seed, double millisPerDatagram) {
        VirtualMesh mesh = new VirtualMesh(seed, NODES, millisPerDatagram);
        mesh.bootAll();
        long took = mesh.runUntil(() -> mesh.allShowAlive(NODES), 5_000);
        assertThat(mesh.counted("suspicions.written")).isZero();
        return took;
    }
}
