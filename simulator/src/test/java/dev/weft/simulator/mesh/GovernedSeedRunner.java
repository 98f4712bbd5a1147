package dev.weft.simulator.mesh;

import dev.weft.controlplane.identity.StandInCrypto;
import dev.weft.simulator.engine.ManySeeds;
import org.jspecify.annotations.Nullable;

/** Runs only the seeds in which owners set roles; called by reflection in a class loader of its own. */
public final class GovernedSeedRunner {
    private GovernedSeedRunner() {}

    /** Returns the failure message of any failing seed, or null if all pass. */
    public static @Nullable String anyFinding(long first, int seeds) {
        return ManySeeds.anyFinding(first, seeds, number -> {
            Simulation.run(World.governedSeed(number), new StandInCrypto());
        });
    }
}
