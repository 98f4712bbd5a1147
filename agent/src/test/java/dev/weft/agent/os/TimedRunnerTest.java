package dev.weft.agent.os;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.weft.agent.testing.FakeClock;
import dev.weft.controlplane.metrics.MetricsText;
import dev.weft.controlplane.metrics.PrometheusText;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimedRunnerTest {
    private final FakeClock clock = new FakeClock();

    @Test
    void runsAreMeasuredByProgramAndFailuresCounted() {
        CommandRunner runner = new CommandRunner() {
            @Override
            public String run(List<String> command, String input) {
                clock.nowMillis += 20;
                if (command.contains("wrong")) {
                    throw new IllegalStateException("wrong");
                }
                return "done";
            }

            @Override
            public boolean has(String program) {
                return program.equals("wg");
            }
        };
        TimedRunner timed = new TimedRunner(runner, clock);

        assertThat(timed.run(List.of("wg", "show"), "")).isEqualTo("done");
        assertThatIllegalStateException().isThrownBy(() -> timed.run(List.of("wg", "wrong"), ""));

        assertThat(timed.has("wg")).isTrue();
        MetricsText text = new MetricsText();
        timed.write(text);
        PrometheusText metrics = PrometheusText.parse(text.toString());
        assertThat(metrics.value("weft_command_seconds_sum{program=wg}")).isEqualTo(0.04);
        assertThat(metrics.value("weft_command_seconds_count{program=wg}")).isEqualTo(2);
        assertThat(metrics.value("weft_command_failures_total{program=wg}")).isEqualTo(1);
    }
}
