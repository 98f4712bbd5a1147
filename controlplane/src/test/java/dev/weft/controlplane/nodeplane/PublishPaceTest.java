package dev.weft.controlplane.nodeplane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Snapshot.Standing;
import org.junit.jupiter.api.Test;

class PublishPaceTest {
    private final PublishPace pace = new PublishPace(0);

    @Test
    void aFurtherDeathNeverWaitsUnlessManyAreDead() {
        assertThat(PublishPace.isUrgent(0, 1)).isTrue();
        assertThat(PublishPace.isUrgent(19, 20)).isTrue();
        assertThat(PublishPace.isUrgent(20, 21)).isFalse();
        assertThat(PublishPace.isUrgent(4, 4)).isFalse();
        assertThat(PublishPace.isUrgent(4, 3)).isFalse();
    }

    @Test
    void aLargeMeshWaitsAfterTheFirstFewAndNeverLongerThanOneGap() {
        for (int snapshot = 0; snapshot < PublishPace.AT_ONCE; snapshot++) {
            assertThat(pace.nextMillis(Standing.MEMBER)).isNotPositive();
            pace.published(1_000, 0);
        }
        assertThat(pace.nextMillis(Standing.MEMBER)).isEqualTo(PublishPace.MAX_GAP_MILLIS);

        pace.published(1_000, 0);
        assertThat(pace.nextMillis(Standing.MEMBER)).isEqualTo(PublishPace.MAX_GAP_MILLIS);
    }

    @Test
    void aNewcomerWaitsFromItsStartAndAfterEachSnapshot() {
        assertThat(pace.nextMillis(Standing.JOINING)).isEqualTo(PublishPace.JOINING_GAP_MILLIS);

        pace.published(1, 5_000);
        assertThat(pace.nextMillis(Standing.JOINING)).isEqualTo(5_000 + PublishPace.JOINING_GAP_MILLIS);
        assertThat(pace.nextMillis(Standing.MEMBER)).isLessThanOrEqualTo(5_000);
    }
}
