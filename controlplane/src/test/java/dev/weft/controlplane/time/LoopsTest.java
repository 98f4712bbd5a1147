package dev.weft.controlplane.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LoopsTest {
    private long now = -1_000;
    private final Loops loops = new Loops(new Clock() {
        @Override
        public long monotonicMillis() {
            return now;
        }

        @Override
        public long wallMillis() {
            return 0;
        }
    });
    private final Loops.Loop loop = loops.open("names");

    private static void broken() {
        throw new NoClassDefFoundError("a secret");
    }

    private void failTurns(int turns, long gapMillis) {
        for (int i = 0; i < turns; i++) {
            now += gapMillis;
            assertThat(loop.run(LoopsTest::broken)).isFalse();
        }
    }

    @Test
    void aLoopThatKeepsFailingIsReportedUntilItWorks() {
        failTurns(Loops.FAILING_TURNS - 1, Loops.FAILING_MILLIS);
        assertThat(loops.failures()).isEmpty();
        failTurns(1, 1);
        assertThat(loops.failures()).containsExactly("the task 'names' keeps failing (NoClassDefFoundError)");

        assertThat(loop.run(() -> {})).isTrue();
        assertThat(loops.failures()).isEmpty();
        assertThat(loops.failedTurns()).containsEntry("names", 3L);
    }

    @Test
    void aBurstAndRareFailuresAreOnlyCounted() {
        failTurns(100, 1);
        assertThat(loops.failures()).isEmpty();
        failTurns(5, Loops.MAX_TURN_MILLIS + 1);
        assertThat(loops.failures()).isEmpty();
    }

    @Test
    void aTurnThatHangsIsReportedMeanwhile() {
        List<String> meanwhile = new ArrayList<>();
        loop.run(() -> {
            now += Loops.MAX_TURN_MILLIS + 1;
            meanwhile.addAll(loops.failures());
        });
        assertThat(meanwhile).containsExactly("the task 'names' has been stuck for 120 s");
        assertThat(loops.failures()).isEmpty();
    }

    @Test
    void aThreadThatDiesIsReportedForGood() throws Exception {
        loop.start("test", LoopsTest::broken).get(20, TimeUnit.SECONDS);
        now += 10 * Loops.MAX_TURN_MILLIS;
        assertThat(loops.failures()).singleElement().asString().contains("has ended");
        loop.close();
        assertThat(loops.failures()).isEmpty();
    }

    @Test
    void closingAFormerLoopDoesNotHideItsSuccessor() {
        loops.open("names").run(LoopsTest::broken);
        loop.close();
        assertThat(loops.failedTurns()).containsEntry("names", 1L);
    }
}
