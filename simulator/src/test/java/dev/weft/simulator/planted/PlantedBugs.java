package dev.weft.simulator.planted;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.simulator.planted.PlantedSource.Bug;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that a simulator finds planted bugs: a line of the real source is replaced, the class is recompiled, and seeds
 * are run until an oracle fails. The test also fails if the line no longer exists, which keeps the test class's
 * {@code bugs()} list current. The bugs are independent, and each runs on one thread.
 */
@Execution(ExecutionMode.CONCURRENT)
public abstract class PlantedBugs {
    private final int maxSeedsWithBug;
    private final int seedsWithoutBug;
    private final List<Class<?>> runners;

    @TempDir
    private Path folder;

    protected PlantedBugs(int maxSeedsWithBug, int seedsWithoutBug, Class<?>... runners) {
        this.maxSeedsWithBug = maxSeedsWithBug;
        this.seedsWithoutBug = seedsWithoutBug;
        this.runners = List.of(runners);
    }

    @ParameterizedTest
    @MethodSource("bugs")
    protected void isFound(Bug bug) throws Exception {
        PlantedSource.assertFound(folder, bug, maxSeedsWithBug);
    }

    @Test
    protected void nothingIsFoundWithoutABug() throws Exception {
        for (Class<?> runner : runners) {
            assertThat(PlantedSource.runSeeds(folder, runner, seedsWithoutBug)).isEmpty();
        }
    }
}
