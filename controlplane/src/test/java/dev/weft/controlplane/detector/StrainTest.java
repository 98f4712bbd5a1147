package dev.weft.controlplane.detector;

import static dev.weft.controlplane.detector.DetectorStage.id;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.ledger.event.Event.Evidence;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StrainTest {
    private final Strain strain = new Strain();

    @Test
    void oneUnsteadyMemberSlowsNothingDown() {
        for (long now = 0; now < 50_000; now += 1_000) {
            refute(1, now);
        }

        assertThat(strain.patience(50_000)).isEqualTo(1);
    }

    @Test
    void patienceGrowsWithTheMembersThatRefuteAndEndsAMinuteLater() {
        IntStream.rangeClosed(1, 3).forEach(member -> refute(member, 0));
        assertThat(strain.patience(0)).isEqualTo(2);

        IntStream.rangeClosed(4, 100).forEach(member -> refute(member, 0));
        assertThat(strain.patience(Strain.REMEMBERED_MILLIS - 1)).isEqualTo(Strain.MAX_PATIENCE);
        assertThat(strain.patience(Strain.REMEMBERED_MILLIS)).isEqualTo(1);
    }

    @Test
    void membersThatWereReallyGoneDoNotCount() {
        for (int member = 1; member <= 10; member++) {
            strain.accused(id(member), false, 0);
            strain.accused(id(member), member <= 5, 0);
            strain.cleared(id(member), member <= 5 ? 1 : Strain.PROMPT_MILLIS);
        }

        assertThat(strain.patience(Strain.PROMPT_MILLIS)).isEqualTo(1);
    }

    @Test
    void onlyTimersThatKeepFiringLateCount() {
        strain.woke(60_000);
        assertThat(strain.patience(0)).isEqualTo(1);

        IntStream.range(0, 100).forEach(wake -> strain.woke(25));
        assertThat(strain.patience(0)).isEqualTo(3);

        IntStream.range(0, 20).forEach(wake -> strain.woke(1));
        assertThat(strain.patience(0)).isEqualTo(1);
    }

    @Test
    void aStrainedDetectorWaitsLongerForSilenceButNotForARefusal() {
        assertThat(untilVerdict(true, Evidence.SILENT)).isGreaterThan(3 * untilVerdict(false, Evidence.SILENT));
        assertThat(untilVerdict(true, Evidence.REFUSED)).isEqualTo(untilVerdict(false, Evidence.REFUSED));
    }

    private static long untilVerdict(boolean isStrained, Evidence evidence) {
        DetectorStage stage = new DetectorStage(20, 0).start();
        for (int member = 10; isStrained && member < 18; member++) {
            stage.accuse(id(member), Evidence.SILENT, id(1));
            stage.refute(id(member));
        }
        long start = stage.now;
        stage.silent.add(id(3));
        stage.accuse(id(3), evidence, id(0), id(1));
        stage.run(50_000);
        return stage.deeds(Deed.DeclareDead.class, id(3)).get(0).at() - start;
    }

    private void refute(int member, long now) {
        strain.accused(id(member), false, now);
        strain.cleared(id(member), now);
    }

    @Test
    void anAccusationEndsWithTheMembership() {
        Strain forgetful = new Strain();
        for (int number = 0; number < 6; number++) {
            forgetful.accused(DetectorStage.id(number), false, 0);
            forgetful.forget(DetectorStage.id(number));
            forgetful.cleared(DetectorStage.id(number), 1);
        }
        assertThat(forgetful.patience(2)).isEqualTo(1);
    }
}
