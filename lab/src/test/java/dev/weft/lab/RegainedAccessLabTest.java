package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.access.Machines;
import dev.weft.agent.access.Network;
import dev.weft.agent.access.PacketCases;
import dev.weft.agent.access.Walk;
import dev.weft.agent.access.Wanderer;
import dev.weft.controlplane.LongForm;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Keys that are no longer trusted, and the walk of {@link Walk}, on real agents with packets. */
@Tag("lab")
@LongForm
class RegainedAccessLabTest {
    private static final int FOUNDING_DEVICES = 9;
    private static final int MAX_NEWCOMERS = 4;

    @Test
    @Timeout(600)
    void neitherAnOwnerThatHasLeftNorAThiefLeavesAPortOpen(@TempDir Path scratch) {
        try (Network network = new Network(new Machines(new LabStage("regained", 5, scratch)))) {
            PacketCases.prepare(network);
            PacketCases.ownerThatHasLeftSignsFromItsBackup(network);
            PacketCases.thiefAddsALineThatAnotherOwnerSignsAgain(network, "recover");
        }
    }

    @Test
    @Timeout(600)
    void neitherAFailedCommandNorARemovedDeviceLeavesAPortOpen(@TempDir Path scratch) {
        try (Network network = new Network(new Machines(new LabStage("decided", 5, scratch)))) {
            PacketCases.prepare(network);
            PacketCases.guestIsRenewedAtAGatewayThatIsOff(network);
            PacketCases.laptopDecidesInItsSessionAndIsRevoked(network);
        }
    }

    /** {@code -Dlab.walkSeed} and {@code -Dlab.accessEpisodes} choose another walk. */
    @Test
    @Timeout(3_600)
    void accessComesAndGoesOnlyAsOwnersWereShown(@TempDir Path scratch) {
        long seed = Long.getLong("lab.walkSeed", 1);
        int hosts = FOUNDING_DEVICES + MAX_NEWCOMERS + Wanderer.FRIENDS;
        try (Network network = new Network(new Machines(new LabStage("shown", hosts, scratch)))) {
            Walk walk = new Walk(network, Walk.Size.OFFICE);
            Wanderer wanderer = new Wanderer(walk, seed, MAX_NEWCOMERS);
            for (int left = Integer.getInteger("lab.accessEpisodes", 2);
                    left > 0 && walk.faults().isEmpty();
                    left--) {
                wanderer.episode();
            }
            Figures.report("the walk with -Dlab.walkSeed=" + seed + ": " + walk.summary());
            assertThat(walk.faults())
                    .as(() -> "-Dlab.walkSeed=" + seed + "\n" + walk.story() + "\n" + network.transcript())
                    .isEmpty();
        }
    }
}
