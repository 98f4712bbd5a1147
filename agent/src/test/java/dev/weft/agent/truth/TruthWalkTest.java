package dev.weft.agent.truth;

import dev.weft.controlplane.planes.PlaneKind;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code -Dtruth.first=7 -Dtruth.seeds=1 -Dtruth.verbose=true} repeats one walk, and prints what the agents told. */
@Tag("slow")
@Timeout(300)
class TruthWalkTest {
    private static final int STEPS = 30;

    static IntStream seeds() {
        int first = Integer.getInteger("truth.first", 1);
        return IntStream.range(first, first + Integer.getInteger("truth.seeds", 2));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void whatIsSaidIsWhatWasDone(int seed, @TempDir Path folder) {
        System.out.println("seed " + seed);
        PlaneKind first = seed % 10 == 3 ? PlaneKind.STATIC : seed % 2 == 0 ? PlaneKind.COORDINATOR : PlaneKind.GOSSIP;
        try (Site site = VirtualSites.of(folder, 5 + seed % 3, seed);
                Story story = new Story(site)) {
            new FaultWalk(story, first, seed).run(STEPS);
        }
    }
}
