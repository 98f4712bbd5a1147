package dev.weft.controlplane.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BackoffTest {
    private final Backoff backoff = new Backoff(1_000, 5_000);

    @Test
    void delayDoublesUpToTheLimit() {
        assertThat(LongStream.generate(backoff::next).limit(5)).containsExactly(1_000L, 2_000L, 4_000L, 5_000L, 5_000L);
    }

    @Test
    void resetRestoresTheFirstDelay() {
        backoff.next();
        backoff.reset();

        assertThat(backoff.next()).isEqualTo(1_000);
    }

    @Test
    void peekLeavesTheDelayUnchanged() {
        backoff.next();

        assertThat(backoff.peek()).isEqualTo(2_000);
        assertThat(backoff.next()).isEqualTo(2_000);
    }

    @Test
    void countedDelayFollowsTheSequenceWithoutOverflow() {
        for (int doublings = 0; doublings < 3 * Long.SIZE; doublings++) {
            assertThat(Backoff.delayMillis(1_000, 5_000, doublings)).isEqualTo(backoff.next());
        }
    }
}
