package dev.weft.simulator.planted;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.weft.simulator.planted.PlantedSource.Bug;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that a simulator finds planted bugs: a line of the real source is replaced, the class is recompiled, and seeds
 * are run until an oracle fails. The bugs are independent, and each runs on one thread.
 *
 * <p>Only the first bug of the test class's {@code bugs()} list is searched for, unless {@code -Dplanted.all=true} is
 * set. The lines of the others must still exist, which keeps the list current.
 */
@Execution(ExecutionMode.CONCURRENT)
public abstract class PlantedBugs {
    private static final int SEARCHED_IN_EVERY_BUILD = 1;
    private static final int SEEDS_WITHOUT_BUG_IN_EVERY_BUILD = 1;
    private static final boolean SEARCH_ALL = Boolean.getBoolean("planted.all");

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
    protected void lineOfThePlantedBugExists(Bug bug) throws Exception {
        assertThat(Files.readString(bug.source())).containsOnlyOnce(bug.line());
    }

    @ParameterizedTest
    @MethodSource("bugs")
    protected void simulatorFindsThePlantedBug(Bug bug, ArgumentsAccessor invocation) throws Exception {
        assumeTrue(
                SEARCH_ALL || invocation.getInvocationIndex() <= SEARCHED_IN_EVERY_BUILD,
                "./run check planted searches for this bug");
        PlantedSource.assertFound(folder, bug, maxSeedsWithBug);
    }

    @Test
    protected void simulatorFindsNothingWithoutABug() throws Exception {
        int seeds = SEARCH_ALL ? seedsWithoutBug : SEEDS_WITHOUT_BUG_IN_EVERY_BUILD;
        for (Class<?> runner : runners) {
            // A runner that is a test runs its first seeds anyway.
            if (SEARCH_ALL || !runner.getSimpleName().endsWith("Test")) {
                assertThat(PlantedSource.runSeeds(folder, runner, seeds)).isEmpty();
            }
        }
    }
}
