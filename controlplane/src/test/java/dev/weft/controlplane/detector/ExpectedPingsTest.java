package dev.weft.controlplane.detector;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.identity.NodeId;
import org.junit.jupiter.api.Test;

class ExpectedPingsTest {
    private static final NodeId PEER = new NodeId(1, 1);
    private static final long ROUND_MILLIS = 500;
    private static final int MEMBERS = 3;
    private static final long PERIOD_MILLIS = (MEMBERS - 1) * ROUND_MILLIS;

    private final ExpectedPings pings = new ExpectedPings();

    private void pinged(long now) {
        pings.pinged(PEER, MEMBERS, ROUND_MILLIS, now);
    }

    private boolean isMissing(long now) {
        return pings.missing(MEMBERS, ROUND_MILLIS, now).contains(PEER);
    }

    private void isRegularUpTo(long now) {
        pinged(now - PERIOD_MILLIS);
        pinged(now);
    }

    @Test
    void missingPingIsReportedOnceAndPromptly() {
        isRegularUpTo(2_000);
        long due = 2_000 + PERIOD_MILLIS + ExpectedPings.PATIENCE_MILLIS;
        assertThat(pings.nextMillis()).isEqualTo(due);
        assertThat(isMissing(due - 1)).isFalse();
        assertThat(isMissing(due)).isTrue();
        assertThat(isMissing(due)).isFalse();
    }

    @Test
    void slightlyLatePingEndsTheWait() {
        isRegularUpTo(2_000);
        pinged(2_000 + PERIOD_MILLIS + 20);
        assertThat(isMissing(2_000 + PERIOD_MILLIS + 40)).isFalse();
    }

    @Test
    void irregularPingsCreateNoExpectation() {
        pinged(1_000);
        pinged(1_300);
        assertThat(pings.nextMillis()).isEqualTo(Long.MAX_VALUE);
        isRegularUpTo(5_000);
        pinged(5_300);
        assertThat(pings.nextMillis())
                .as("irregular pings do not change the expectation")
                .isEqualTo(5_000 + PERIOD_MILLIS + ExpectedPings.PATIENCE_MILLIS);
    }

    @Test
    void silentPeerIsReportedMissingOnlyTwice() {
        isRegularUpTo(2_000);
        int missed = 0;
        for (long now = 2_000; now < 60_000; now += 10) {
            missed += isMissing(now) ? 1 : 0;
        }
        assertThat(missed).isEqualTo(2);
    }

    @Test
    void changeOfMeshSizeResetsExpectations() {
        isRegularUpTo(2_000);
        assertThat(pings.missing(MEMBERS + 1, ROUND_MILLIS, 10_000)).isEmpty();
        assertThat(pings.nextMillis()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void aLargeMeshExpectsNothing() {
        for (long now = 0; now < 100_000; now += ExpectedPings.MAX_MEMBERS * 1_000) {
            pings.pinged(PEER, ExpectedPings.MAX_MEMBERS + 1, 1_000, now);
        }
        assertThat(pings.nextMillis()).isEqualTo(Long.MAX_VALUE);
    }
}
