package dev.weft.controlplane.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.coordinator.CoordinatorState.Phase;
import dev.weft.controlplane.time.Moment;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class CoordinatorStateTrackerTest {
    @Test
    void whatWasHeardBeforeASleepIsStaleAfterIt() {
        Instant heard = Instant.ofEpochMilli(1_000_000);
        var state = new CoordinatorStateTracker.Expiring(
                new CoordinatorState(Phase.IN_STEP, heard, heard, ""),
                500,
                3_000,
                CoordinatorAddress.parse("hub", "sha256//" + "A".repeat(43) + "="));

        assertThat(state.at(new Moment(1_500, 1_001_000)).phase()).isEqualTo(Phase.IN_STEP);
        assertThat(state.at(new Moment(1_500, 1_041_000)).phase()).isEqualTo(Phase.AWAY);
    }
}
