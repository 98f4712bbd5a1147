package dev.weft.simulator.scenario;

import dev.weft.controlplane.ControlPlaneException;
import org.jspecify.annotations.Nullable;

/** Runs the scenarios about owners for any seeds, against planted bugs. */
public final class OwnersSeedRunner {
    private OwnersSeedRunner() {}

    /** The first failure; null if there is none. */
    public static @Nullable String anyFinding(long firstSeed, int seeds) {
        try {
            for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
                new OwnersScenarioTest().twoOwnersWhoRevokeEachOtherAcrossAPartitionLeaveTheSenior(seed);
                new OwnersScenarioTest().aRecoveryReachesEverybodyWhomAThiefHasRevoked(seed);
            }
            return null;
        } catch (AssertionError | ControlPlaneException e) {
            return e.toString();
        }
    }
}
