package dev.weft.agent.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DropWatchTest {
    private static final Flow.Counted ROUTED = new Flow.Counted(Flow.ROUTED, true);

    private final DropWatch watch = new DropWatch();
    private int generation = 1;
    private long millis;

    private List<Flow.Counted> update(long before, long after) {
        return watch.update(
                Map.of(ROUTED.before(), before, ROUTED.after(), after), OptionalInt.of(generation), millis += 1_500);
    }

    @BeforeEach
    void dropsFromBeforeTheStartDoNotCount() {
        assertThat(update(100, 0)).isEmpty();
    }

    @Test
    void flowIsBlockedFromTheSecondDropUntilAPacketPasses() {
        assertThat(update(101, 0)).isEmpty();
        assertThat(update(102, 0)).containsExactly(ROUTED);
        millis += 10 * DropWatch.RECENT_PASS_MILLIS;
        assertThat(update(102, 0)).containsExactly(ROUTED);
        assertThat(update(103, 1)).isEmpty();
    }

    @Test
    void selectiveFirewallIsNotAFaultWhileSomePacketsPass() {
        assertThat(update(150, 1)).isEmpty();
        assertThat(update(200, 1)).isEmpty();
        millis += DropWatch.RECENT_PASS_MILLIS;
        assertThat(update(200, 1)).as("an idle router").isEmpty();
        assertThat(update(205, 1)).containsExactly(ROUTED);
    }

    @Test
    void changedRulesAreJudgedAfresh() {
        assertThat(update(105, 5)).isEmpty();
        generation++;
        assertThat(update(106, 5)).isEmpty();
        assertThat(update(108, 5)).containsExactly(ROUTED);
        generation++;
        assertThat(update(110, 5)).isEmpty();
    }
}
