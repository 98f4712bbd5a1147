package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Forty-nine that join by one founder in the same moment: nobody waits until a probe happens to find what it has
 * missed.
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
