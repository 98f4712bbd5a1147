package dev.weft.controlplane.detector;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When an unanswered probe indicates that this node is isolated, not that its target is down. */
class IsolationTest {
    private static final DetectorConfig CONFIG = DetectorConfig.DEFAULT;
    private static final long STARTED = 1_000;
    private static final long ASKED = 2_000;
    private static final long ENDED = 2_400;

    private final Isolation isolation = new Isolation(CONFIG);
    private final Probe probe = new Probe(1, ASKED - 200, null, false);

    @BeforeEach
    void start() {
        isolation.start(STARTED);
        probe.askedHelpers = 3;
        probe.askedAt = ASKED;
    }

    @Test
    void totalSilenceSinceHelpersWereAskedMeansIsolation() {
        assertThat(isolation.heard(ASKED - 1)).as("nothing seemed wrong").isFalse();
        assertThat(isolation.explains(probe, ENDED)).isTrue();
        assertThat(isolation.heard(ENDED + 1))
                .as("until now it seemed to be cut off")
                .isTrue();
        assertThat(isolation.heard(ENDED + 2)).isFalse();
    }

    @Test
    void nodeThatHearsAnyPeerIsNotIsolated() {
        isolation.heard(ASKED);
        assertThat(isolation.explains(probe, ENDED)).isFalse();
    }

    @Test
    void probeWithoutHelpersDoesNotIndicateIsolation() {
        probe.askedHelpers = 0;
        assertThat(isolation.explains(probe, ENDED)).isFalse();
    }

    @Test
    void isolationDelaysAccusationsOnlyForALimitedTime() {
        assertThat(isolation.explains(probe, STARTED + CONFIG.isolationMillis() - 1))
                .isTrue();
        assertThat(isolation.explains(probe, STARTED + CONFIG.isolationMillis()))
                .isFalse();
    }
}
