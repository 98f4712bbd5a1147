package dev.weft.simulator.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.identity.StandInCrypto;
import dev.weft.simulator.engine.ManySeeds;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs seeds; {@link ManySeeds} says how others are chosen. */
class SimulatorTest {
    private static final long[] SEEDS_THAT_FAILED_ONCE = {
        315, 319, 330, 432, 455, 469, 100167, 100547, 100605, 100817, 101437, 200346, 300034, 300461, 300908, 302227,
        400957, 500337, 500609, 800302, 801026, 900330, 901942, 910406, 1702743, 1711835, 1712948, 1714822, 1720631,
        1721393, 1740039, 1751075, 1763448
    };

    /** Among so many each kind of fault has to occur; the rarest comes about once in 100 seeds. */
    private static final int SEEDS_FOR_EVERY_FAULT = 300;

    @Test
    void everySeedKeepsTheOraclesAndConverges() throws Exception {
        long[] seeds = ManySeeds.ofEveryBuild();
        SimulationReport report = run(seeds);
        assertThat(seeds.length >= SEEDS_FOR_EVERY_FAULT ? report.neverHappened() : List.of())
                .isEmpty();
    }

    /** Seeds in which something was wrong once; the ones that others ran on by then would be other runs now. */
    @Test
    @Tag("slow")
    void whatWasFoundOnceIsNotFoundAgain() throws Exception {
        run(SEEDS_THAT_FAILED_ONCE);
    }

    @Test
    void anotherSeedIsAnotherTrace() {
        assertThat(Simulation.run(78, new StandInCrypto()).trace)
                .isNotEqualTo(Simulation.run(77, new StandInCrypto()).trace);
    }

    @Test
    @Tag("soak")
    void soak() throws Exception {
        run(ManySeeds.ofASoak());
    }

    private static SimulationReport run(long[] seeds) throws InterruptedException {
        SimulationReport total = new SimulationReport();
        new ManySeeds<>("simulator", SeedRunner::run).run(seeds, total::add);
        System.out.println("simulator: " + total);
        return total;
    }
}
