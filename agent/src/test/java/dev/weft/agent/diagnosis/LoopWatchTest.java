package dev.weft.agent.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.testing.FakeClock;
import dev.weft.controlplane.metrics.MetricsText;
import dev.weft.controlplane.metrics.PrometheusText;
import org.junit.jupiter.api.Test;

class LoopWatchTest {
    private final FakeClock clock = new FakeClock();
    private final LoopWatch watch = new LoopWatch(clock);

    @Test
    void eventLoopWaitIsMeasured() {
        long asked = watch.asked();
        clock.nowMillis += 20;
        watch.answered(asked);
        clock.nowMillis += 10 * LoopWatch.STUCK_AFTER_MILLIS;

        MetricsText text = new MetricsText();
        watch.write(text);
        PrometheusText metrics = PrometheusText.parse(text.toString());
        assertThat(watch.failures()).isEmpty();
        assertThat(metrics.value("weft_event_loop_wait_seconds_sum")).isEqualTo(0.02);
        assertThat(metrics.value("weft_event_loop_wait_seconds_bucket{le=0.01}"))
                .isZero();
        assertThat(metrics.value("weft_event_loop_wait_seconds_bucket{le=0.05}"))
                .isEqualTo(1);
    }

    @Test
    void stuckLoopIsAFailureUntilItAnswers() {
        long first = watch.asked();
        clock.nowMillis += LoopWatch.STUCK_AFTER_MILLIS;
        assertThat(watch.failures()).isEmpty();
        long later = watch.asked();
        clock.nowMillis += 1_000;

        assertThat(watch.failures()).containsExactly("the event loop of the control plane has not answered for 31 s");
        watch.answered(first);
        assertThat(watch.failures()).isEmpty();
        assertThat(later).isGreaterThan(first);
    }
}
