package dev.weft.simulator.mesh;

import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.StandInCrypto;
import dev.weft.simulator.engine.ManySeeds;
import org.jspecify.annotations.Nullable;

/** Runs seeds one after the other; called by reflection in a class loader of its own. */
public final class SeedRunner {
    /** Every nth seed uses real cryptography, which affects only the running time. */
    private static final int REAL_CRYPTO_PERIOD = 50;

    /** Every nth seed runs twice and must produce the same trace. */
    private static final int TWICE_PERIOD = 20;

    private SeedRunner() {}

    /**
     * Runs one seed in the standard way.
     *
     * @throws AssertionError when an oracle does not hold; the message has the seed and the virtual time
     */
    public static SimulationReport run(long seed) {
        boolean real = seed % REAL_CRYPTO_PERIOD == 0;
        Crypto crypto = real ? new BouncyCastleCrypto() : new StandInCrypto();
        SimulationReport report = Simulation.run(seed, crypto);
        if (seed % TWICE_PERIOD == 1) {
            SimulationReport again = Simulation.run(seed, crypto);
            if (again.trace != report.trace) {
                throw new AssertionError("seed " + seed + " does not do the same when it runs again");
            }
            report.ranTwice = 1;
        }
        report.withRealCrypto = real ? 1 : 0;
        return report;
    }

    /** Returns the failure message of any failing seed, or null if all pass. */
    public static @Nullable String anyFinding(long firstSeed, int seeds) {
        return ManySeeds.anyFinding(firstSeed, seeds, seed -> {
            Simulation.run(seed, new StandInCrypto());
        });
    }
}
