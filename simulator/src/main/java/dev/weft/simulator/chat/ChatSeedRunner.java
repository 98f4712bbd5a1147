package dev.weft.simulator.chat;

import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.StandInCrypto;
import dev.weft.simulator.engine.ManySeeds;
import org.jspecify.annotations.Nullable;

/** Runs seeds one after the other; called by reflection in a class loader of its own. */
public final class ChatSeedRunner {
    /** Every nth seed uses real cryptography, which affects only the running time. */
    private static final int REAL_CRYPTO_PERIOD = 50;

    /** Every nth seed runs twice and must produce the same trace. */
    private static final int TWICE_PERIOD = 20;

    private ChatSeedRunner() {}

    /**
     * Runs one seed in the standard way.
     *
     * @throws AssertionError when an oracle does not hold; the message has the seed and the virtual time
     */
    public static ChatReport run(long seed) {
        Crypto crypto = seed % REAL_CRYPTO_PERIOD == 0 ? new BouncyCastleCrypto() : new StandInCrypto();
        ChatReport report = ChatSimulation.run(seed, crypto);
        if (seed % TWICE_PERIOD == 1) {
            if (ChatSimulation.run(seed, crypto).trace != report.trace) {
                throw new AssertionError("seed " + seed + " does not do the same when it runs again");
            }
            report.ranTwice = 1;
        }
        return report;
    }

    /** Returns the failure message of any failing seed, or null if all pass. */
    public static @Nullable String anyFinding(long firstSeed, int seeds) {
        return ManySeeds.anyFinding(firstSeed, seeds, seed -> {
            ChatSimulation.run(seed, new StandInCrypto());
        });
    }
}
