package dev.weft.controlplane.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The test keeps the true running time, which the clock is not told. */
class AgeClockTest {
    private static final long HOUR = 3_600_000;
    private static final int LIFETIME_HOURS = 168;
    private static final long LIFETIME = LIFETIME_HOURS * HOUR;

    /** Leaps that all go forward, as those of a laptop's sleep, are more than the clock can remember. */
    @ParameterizedTest
    @ValueSource(longs = {-10_000, 1})
    void nothingAgesFasterThanTheProgramRuns(long leastLeapHours) {
        SplittableRandom random = new SplittableRandom(1);
        AgeClock clock = new AgeClock(LIFETIME);
        List<Long> dates = new ArrayList<>();
        long wall = 1_800_000_000_000L;
        for (int hour = 0; hour < 1_000; hour++) {
            wall += HOUR + (hour < 800 ? random.nextLong(leastLeapHours, 10_000) * HOUR : 0);
            clock.see(new Moment(hour * HOUR, wall));
            dates.add(wall);
            if (random.nextInt(10) == 0) {
                String note = clock.note();
                clock = new AgeClock(LIFETIME);
                clock.resume(note);
                clock.see(new Moment(hour * HOUR, wall));
            }

            long earliestYoung = Collections.min(dates.subList(Math.max(0, hour - LIFETIME_HOURS), hour + 1));
            assertThat(clock.millis(LIFETIME) - LIFETIME).isLessThanOrEqualTo(earliestYoung);
            assertThat(clock.note().split(" ")).hasSizeLessThanOrEqualTo(2 * AgeClock.MAX_SETTINGS);
        }
        assertThat(clock.millis(LIFETIME)).as("after a lifetime without a leap").isEqualTo(wall);
    }

    @Test
    void dataWithoutANoteAgesFromItsNewestDate() {
        AgeClock clock = new AgeClock(LIFETIME);
        clock.resume("");
        clock.resumeAt(5 * HOUR);

        clock.see(new Moment(0, 9_000 * HOUR));

        assertThat(clock.millis(LIFETIME)).isEqualTo(5 * HOUR);
    }
}
