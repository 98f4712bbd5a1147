package dev.weft.simulator.mesh;

import dev.weft.controlplane.identity.StandInCrypto;
import dev.weft.simulator.engine.ManySeeds;
import org.jspecify.annotations.Nullable;

/** Runs only the seeds in which a mass failure is one event; called by reflection in a class loader of its own. */
public final class OutageSeedRunner {
    private OutageSeedRunner() {}

    /** Returns the failure message of any failing seed, or null if all pass. */
    public static @Nullable String anyFinding(long first, int seeds) {
        return ManySeeds.anyFinding(first, seeds, number -> {
            Simulation.run(World.outageSeed(number), new StandInCrypto());
        });
    }
}
