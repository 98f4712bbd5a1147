package dev.weft.controlplane.nodeplane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.MeshSize;
import org.junit.jupiter.api.Test;

class PublishPaceTest {
    private final PublishPace pace = new PublishPace();

    @Test
    void aSmallMeshNeverWaits() {
        for (int snapshot = 0; snapshot < 100; snapshot++) {
            pace.published(MeshSize.SMALL, 0);
        }

        assertThat(pace.nextMillis()).isNotPositive();
    }

    @Test
    void aLargeMeshWaitsAfterTheFirstFewAndNeverLongerThanOneGap() {
        for (int snapshot = 0; snapshot < PublishPace.AT_ONCE; snapshot++) {
            assertThat(pace.nextMillis()).isNotPositive();
            pace.published(1_000, 0);
        }
        assertThat(pace.nextMillis()).isEqualTo(PublishPace.MAX_GAP_MILLIS);

        pace.published(1_000, 0);
        assertThat(pace.nextMillis()).isEqualTo(PublishPace.MAX_GAP_MILLIS);
    }
}
