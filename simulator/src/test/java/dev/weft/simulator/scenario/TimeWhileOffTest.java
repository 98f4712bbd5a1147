package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.simulator.mesh.SimulatedNode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The ledger ages while a machine sleeps, but not because its clock is wrong. */
class TimeWhileOffTest {
    private static final long WEEK_MILLIS = 7 * 86_400_000L;
    private static final long NIGHT_MILLIS = 16 * 3_600_000L;
    private static final long COMPARED_MILLIS = 90_000;

    private final VirtualMesh mesh = new VirtualMesh(1, 3, 0);
    private final SimulatedNode laptop = mesh.nodes.get(2);
    private long before;

    @BeforeEach
    void start() {
        mesh.nodes.forEach(node -> node.announcesLevel = true);
        mesh.bootAll();
        mesh.run(COMPARED_MILLIS);
        before = laptop.core().age().millis(WEEK_MILLIS);
    }

    private long aged() {
        return laptop.core().age().millis(WEEK_MILLIS) - before;
    }

    @Test
    void aLeapThatTheOthersConfirmIsBelieved() {
        mesh.nodes.forEach(node -> node.clockOffsetMillis = NIGHT_MILLIS);
        mesh.run(COMPARED_MILLIS);
        long asked = mesh.counted("sent.time");
        mesh.run(2 * COMPARED_MILLIS);

        assertThat(aged()).isGreaterThan(NIGHT_MILLIS);
        assertThat(mesh.counted("sent.time")).isEqualTo(asked);
    }

    @Test
    void aLeapOfOneClockIsNot() {
        laptop.clockOffsetMillis = NIGHT_MILLIS;
        mesh.run(3 * COMPARED_MILLIS);

        assertThat(aged()).isLessThan(4 * COMPARED_MILLIS);
    }
}
