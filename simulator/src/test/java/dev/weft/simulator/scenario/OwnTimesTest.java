package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.nodeplane.replication.ClockAheadDetector;
import dev.weft.simulator.mesh.SimulatedNode;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A member whose clock was wrong for a while, and what the others show of it after that. */
class OwnTimesTest {
    private static final long YEARS = Duration.ofDays(1_500).toMillis();
    private static final long SOON_MILLIS = 3 * ClockAheadDetector.PERIOD_MILLIS;

    private final VirtualMesh mesh = new VirtualMesh(9, 4, 0);
    private final SimulatedNode other = mesh.nodes.get(0);
    private final SimulatedNode wrong = mesh.nodes.get(2);

    @BeforeEach
    void boot() {
        mesh.bootAll();
        mesh.run(5_000);
    }

    private void announce() {
        wrong.changeFacts();
        mesh.announce(wrong, wrong.facts());
        mesh.run(5_000);
    }

    private Instant shownSince() {
        Member member = other.core().shownView().member(wrong.id).orElseThrow();
        return member.since();
    }

    private Instant now() {
        return Instant.ofEpochMilli(mesh.clock().wallMillis());
    }

    @Test
    void shownTimesRecoverSoonAfterTheClockIsCorrected() {
        wrong.clockOffsetMillis = YEARS;
        announce();
        assertThat(shownSince()).isAfter(now().plus(Duration.ofDays(1_000)));
        wrong.clockOffsetMillis = 0;
        mesh.run(SOON_MILLIS);
        assertThat(shownSince()).isBetween(now().minusMillis(SOON_MILLIS + 5_000), now());
        mesh.run(2 * SOON_MILLIS);
        announce();
        assertThat(shownSince()).isBetween(now().minusMillis(5_001), now());
        assertThat(mesh.counted("entries.time-went-back")).isZero();
    }

    /** Its feed has not grown: the correction was announced only once. */
    @Test
    void clockCorrectionIsAnnouncedOnceAndSurvivesARestart() {
        wrong.clockOffsetMillis = YEARS;
        announce();
        wrong.clockOffsetMillis = 0;
        mesh.run(SOON_MILLIS);
        wrong.halt();
        mesh.boot(wrong);
        mesh.run(1_000);
        long length = other.core().ledger().feeds().headSequence(wrong.id);
        assertThat(shownSince()).isBetween(now().minusMillis(1_001), now());
        mesh.run(2 * SOON_MILLIS);
        assertThat(other.core().ledger().feeds().headSequence(wrong.id)).isEqualTo(length);
    }

    /** From here that looks the same; but the others have written what would be in the future. */
    @Test
    void aClockThatIsBehindIsNotBelieved() {
        Instant before = shownSince();
        wrong.clockOffsetMillis = -YEARS;
        mesh.run(SOON_MILLIS);
        assertThat(shownSince()).isEqualTo(before);
    }
}
