package dev.weft.agent.os;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;

class ProcessAgeTest {
    /** Java begins to count when it has started itself. */
    private static final long START_MILLIS = 5_000;

    @Test
    void processAgeMatchesTheJvmUptime() {
        assertThat(ProcessAge.millis())
                .isCloseTo(ManagementFactory.getRuntimeMXBean().getUptime(), within(START_MILLIS));
    }

    @Test
    void startTimeIsParsedAfterAnyProcessName() {
        assertThat(ProcessAge.startMillis("7 (a ) b) S 1 7 7 0 -1 4194560 1 2 3 4 5 6 7 8 20 0 1 0 4711 99 100"))
                .isEqualTo(47_110);
    }
}
