package dev.weft.controlplane.nodeplane.replication;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** How often, and for how long, a node compares digests after its membership has grown. */
class GrowthComparisonTest {
    private final GrowthComparison growthComparison = new GrowthComparison();

    @Test
    void aGrownMembershipIsComparedForASecond() {
        growthComparison.members(2, 1_000);
        assertThat(growthComparison.isDue(1_199)).isFalse();
        int compared = 0;
        for (long now = 1_200; now < 5_000; now += 10) {
            compared += growthComparison.isDue(now) ? 1 : 0;
        }
        assertThat(compared).isEqualTo((int) (GrowthComparison.LASTS_MILLIS / GrowthComparison.PERIOD_MILLIS));
        assertThat(growthComparison.nextWakeMillis()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void stableOrShrinkingMembershipIsNotCompared() {
        growthComparison.members(2, 1_000);
        growthComparison.stop();
        growthComparison.members(2, 2_000);
        growthComparison.members(1, 3_000);
        assertThat(growthComparison.nextWakeMillis()).isEqualTo(Long.MAX_VALUE);
    }
}
