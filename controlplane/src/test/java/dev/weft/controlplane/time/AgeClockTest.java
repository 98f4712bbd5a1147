package dev.weft.controlplane.time;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.identity.NodeId;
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
    private static final long DAY = 24 * HOUR;
    private static final long START = 1_800_000_000_000L;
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

    /** A machine that is switched on once a day, and keeps its note. */
    private static final class Laptop {
        private String note = "";

        /** For how long the others have run. */
        private long steady = 1_000 * DAY;

        /** Returns the time by which it deletes at the end. */
        long run(long wall, long hours, long... othersAheadHours) {
            AgeClock clock = new AgeClock(LIFETIME);
            clock.resume(note);
            clock.see(new Moment(0, wall));
            for (int i = 0; i < othersAheadHours.length; i++) {
                clock.hear(new NodeId(0, i), new AgeClock.Reading(wall + othersAheadHours[i] * HOUR + 3_000, steady));
            }
            clock.see(new Moment(60_000, wall + 60_000));
            clock.see(new Moment(hours * HOUR, wall + hours * HOUR));
            note = clock.note();
            return clock.millis(LIFETIME);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {2, 8})
    void timeWhileItIsOffCountsOnceOthersAgree(long hoursPerDay) {
        Laptop laptop = new Laptop();
        laptop.steady = 0;
        for (long wall = START; wall < START + 100 * DAY; wall += DAY) {
            assertThat(laptop.run(wall, hoursPerDay, 0)).isEqualTo(wall + hoursPerDay * HOUR);
        }
        laptop.steady = 400 * DAY;
        assertThat(laptop.run(START + 400 * DAY, 1, 0, 0, 5)).isEqualTo(START + 400 * DAY + HOUR);
    }

    @Test
    void aClockThatMostOthersContradictAgesNothing() {
        Laptop laptop = new Laptop();
        laptop.run(START, 1, 0);

        assertThat(laptop.run(START + 400 * DAY, 1)).isEqualTo(START + 2 * HOUR);
        assertThat(laptop.run(START + 500 * DAY, 1, 0, -12_000)).isEqualTo(START + 3 * HOUR);
        assertThat(laptop.run(START + 600 * DAY, 1, 9, 9, 0, 0, 0))
                .as("only the first are heard")
                .isEqualTo(START + 4 * HOUR);
    }

    @Test
    void whatAClockThatWasBehindHasDatedGetsItsWholeLifetime() {
        Laptop laptop = new Laptop();
        laptop.run(START, 1, 0);
        long dated = START + 2 * HOUR;
        laptop.run(dated, 1);

        assertThat(laptop.run(START + 90 * DAY, 1, 0) - LIFETIME).isLessThan(dated);
        assertThat(laptop.run(START + 96 * DAY, 1, 0) - LIFETIME).isLessThan(dated);
        assertThat(laptop.run(START + 98 * DAY, 1, 0)).isEqualTo(START + 98 * DAY + HOUR);
    }

    @Test
    void clocksThatAreAllSetWronglyAtOnceAgeNothing() {
        Laptop laptop = new Laptop();
        laptop.steady = 0;
        laptop.run(START, 1, 0);
        assertThat(laptop.run(START + 5 * DAY, 1, 0, 0)).isEqualTo(START + 2 * HOUR);
        laptop.run(DAY, 1, 0, 0);

        assertThat(laptop.run(START + DAY, 1, 0, 0)).isEqualTo(DAY + 2 * HOUR);
    }
}
