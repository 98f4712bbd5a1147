package dev.weft.lab;

import dev.weft.agent.access.LostOwnerTest;
import dev.weft.agent.story.ClonedMemberTest;
import dev.weft.agent.story.LostServerTest;
import dev.weft.agent.story.PlaneSwapTest;
import dev.weft.agent.story.RelaysTest;
import dev.weft.agent.story.ResetDiskTest;
import dev.weft.agent.story.ShortLivedTest;
import dev.weft.agent.story.Stage;
import dev.weft.controlplane.LongForm;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Stories of the virtual world with real agents and packets, which shows that the world's models tell the truth. */
@Tag("lab")
@LongForm
@Timeout(600)
class StoriesLabTest {
    @TempDir
    private Path scratch;

    private void play(int hosts, Consumer<Stage> story) {
        try (Stage stage = new LabStage("story", hosts, scratch)) {
            story.accept(stage);
        }
    }

    @Test
    void aRelayDies() {
        play(4, new RelaysTest()::anotherRelayTakesOverWhenOneDies);
    }

    @Test
    void aServerIsReplaced() {
        play(4, new LostServerTest()::aSuccessorBehindAOneToOneNatIsCalledAndRelaysByItself);
    }

    @Test
    void aLaptopThatWasOffReplacesTheOwner() {
        play(6, new LostOwnerTest()::aReplacementByALaptopThatWasOffOpensNothing);
    }

    @Test
    void anOwnerThatWasOffRevokesAnother() {
        play(5, new LostOwnerTest()::aSecondOwnersRevocationOpensNothing);
    }

    @Test
    void anOwnerIsDemotedAndPromotedWhileItIsCutOff() {
        play(5, new LostOwnerTest()::aPromotionGivesNoForceToWhatWasSignedWithoutTheRight);
    }

    @Test
    void aRestoredOwnerWritesACheckpointAlone() {
        play(4, new LostOwnerTest()::aRestoredOwnersCheckpointReleasesNoRules);
    }

    @Test
    void aDiskIsCopied() {
        play(3, new ClonedMemberTest()::clonesAreReportedEverywhereAndOneCommandSeparatesThem);
    }

    @Test
    void aDiskIsResetAtEachBoot() {
        play(2, new ResetDiskTest()::aFounderOutlivesMoreBootsThanItMayFork);
    }

    @Test
    void aRunnerComesAndGoes() {
        play(3, new ShortLivedTest()::aRunnerIsBoundByItsTagWhileItsInviterIsOffAndLeavesWhenItIsStopped);
    }

    @Test
    void aCoordinatorDies() {
        play(4, new PlaneSwapTest()::anAbsentMemberFollowsTheSwitchAndADyingCoordinatorBlocksNone);
    }
}
