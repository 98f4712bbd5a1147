package dev.weft.lab.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeadlineTest {
    @ParameterizedTest
    @CsvSource({"0, 0, 9000, 50", "1000, 5, 9000, 250", "200, 80, 9000, 80", "60000, 900, 9000, 500", "60000, 0, 7, 7"})
    void pausesGrowWithTheWaitAndEndAtTheDeadline(long waitedMillis, long pollMillis, long leftMillis, long millis) {
        assertThat(Deadline.pauseNanos(nanos(waitedMillis), nanos(pollMillis), nanos(leftMillis)))
                .isEqualTo(nanos(millis));
    }

    @Test
    void aWaitThatBacksOffEndsWithItsConditionOrItsDeadline() {
        AtomicInteger polls = new AtomicInteger();
        assertThat(Deadline.unlimited().eventually(() -> polls.incrementAndGet() == 3))
                .isTrue();
        assertThat(polls).hasValue(3);

        Deadline deadline = Deadline.of(Duration.ofMillis(50));
        assertThat(deadline.eventually(() -> false)).isFalse();
        assertThat(deadline.isOver()).isTrue();
    }

    private static long nanos(long millis) {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }
}
