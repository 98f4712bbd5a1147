package dev.weft.agent.path;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.path.Flow.Range;
import dev.weft.controlplane.Endpoint;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PunchScheduleTest {

    private static final Flow FLOW = new Flow(Flow.Port.WIREGUARD, Endpoint.parse("192.0.2.1:51820"));

    @Test
    void endsThatBeganHoursApartPauseTogether() {
        PunchSchedule early = begunAt(7);
        PunchSchedule late = begunAt(7_190);

        assertThat(range(late, true, 7_210)).as("too young to pause").isEqualTo(Range.PEER);
        for (PunchSchedule end : List.of(early, late)) {
            assertThat(Stream.of(7_319, 7_320, 7_359, 7_360, 7_369, 7_370).map(second -> range(end, true, second)))
                    .containsExactly(
                            Range.PEER, Range.NOWHERE, Range.NOWHERE, Range.OWN_ROUTER, Range.OWN_ROUTER, Range.PEER);
        }
    }

    @Test
    void pairThatNeverSucceedsPausesRarely() {
        PunchSchedule schedule = begunAt(0);

        assertThat(IntStream.range(0, 20).filter(round -> range(schedule, false, 120L * round) == Range.NOWHERE))
                .containsExactly(1, 2, 3, 8, 16);
    }

    @Test
    void flowThatWasAnsweredStartsAfresh() {
        PunchSchedule schedule = begunAt(0);
        schedule.at(List.of(), flow -> false, flow -> true, 110);

        assertThat(range(schedule, true, 120)).isEqualTo(Range.PEER);
    }

    private static PunchSchedule begunAt(long second) {
        PunchSchedule schedule = new PunchSchedule();
        range(schedule, true, second);
        return schedule;
    }

    private static Range range(PunchSchedule schedule, boolean usesEveryRound, long second) {
        return schedule.at(List.of(FLOW), flow -> false, flow -> usesEveryRound, second)
                .get(FLOW);
    }
}
