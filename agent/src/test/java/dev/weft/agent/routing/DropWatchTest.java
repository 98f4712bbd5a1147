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

    private List<Flow.Counted> look(long before, long after) {
        return watch.look(
                Map.of(ROUTED.before(), before, ROUTED.after(), after), OptionalInt.of(generation), millis += 1_500);
    }

    @BeforeEach
    void dropsFromBeforeTheStartDoNotCount() {
        assertThat(look(100, 0)).isEmpty();
    }

    @Test
    void flowIsBlockedFromTheSecondDropUntilAPacketPasses() {
        assertThat(look(101, 0)).isEmpty();
        assertThat(look(102, 0)).containsExactly(ROUTED);
        millis += 10 * DropWatch.PASSING_COUNTS_MILLIS;
        assertThat(look(102, 0)).containsExactly(ROUTED);
        assertThat(look(103, 1)).isEmpty();
    }

    @Test
    void selectiveFirewallIsNoFaultWhileSomethingPasses() {
        assertThat(look(150, 1)).isEmpty();
        assertThat(look(200, 1)).isEmpty();
        millis += DropWatch.PASSING_COUNTS_MILLIS;
        assertThat(look(200, 1)).as("an idle router").isEmpty();
        assertThat(look(205, 1)).containsExactly(ROUTED);
    }

    @Test
    void changedRulesAreJudgedAfresh() {
        assertThat(look(105, 5)).isEmpty();
        generation++;
        assertThat(look(106, 5)).isEmpty();
        assertThat(look(108, 5)).containsExactly(ROUTED);
        generation++;
        assertThat(look(110, 5)).isEmpty();
    }
}
