package dev.weft.controlplane.nodeplane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.MeshSize;
import dev.weft.controlplane.Snapshot.Standing;
import org.junit.jupiter.api.Test;

class PublishPaceTest {
    private final PublishPace pace = new PublishPace(0);

    @Test
    void aSmallMeshNeverWaits() {
        for (int snapshot = 0; snapshot < 100; snapshot++) {
            pace.published(MeshSize.SMALL, 0);
        }

        assertThat(pace.nextMillis(Standing.MEMBER)).isNotPositive();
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
