package dev.weft.controlplane.nodeplane.replication;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RepeatScheduleTest {
    private static final long LAST =
            RepeatSchedule.REPEAT_DELAYS_MILLIS.get(RepeatSchedule.REPEAT_DELAYS_MILLIS.size() - 1);

    private final RepeatSchedule<String> repeatSchedule = new RepeatSchedule<>();

    @Test
    void repeatsFollowTheScheduleAndThenEnd() {
        assertThat(repeatSchedule.nextWakeMillis()).isEqualTo(Long.MAX_VALUE);
        repeatSchedule.on("alive", 1_000);
        for (long again : RepeatSchedule.REPEAT_DELAYS_MILLIS) {
            assertThat(repeatSchedule.due(1_000 + again - 1)).isEmpty();
            assertThat(repeatSchedule.nextWakeMillis()).isEqualTo(1_000 + again);
            assertThat(repeatSchedule.due(1_000 + again)).contains("alive");
        }
        assertThat(repeatSchedule.nextWakeMillis()).isEqualTo(Long.MAX_VALUE);
        assertThat(repeatSchedule.due(100_000)).isEmpty();
    }

    @Test
    void overdueRepeatsAreMergedIntoOne() {
        repeatSchedule.on("alive", 1_000);
        assertThat(repeatSchedule.due(1_000 + LAST)).contains("alive");
        assertThat(repeatSchedule.due(1_000 + LAST)).isEmpty();
        assertThat(repeatSchedule.nextWakeMillis()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void newValueRestartsTheScheduleAndStopEndsIt() {
        long first = RepeatSchedule.REPEAT_DELAYS_MILLIS.get(0);
        repeatSchedule.on("alive", 0);
        repeatSchedule.on("still alive", 50);
        assertThat(repeatSchedule.due(first)).isEmpty();
        assertThat(repeatSchedule.due(50 + first)).contains("still alive");
        repeatSchedule.stop();
        assertThat(repeatSchedule.due(100_000)).isEmpty();
        assertThat(repeatSchedule.nextWakeMillis()).isEqualTo(Long.MAX_VALUE);
    }
}
