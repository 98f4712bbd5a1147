package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.ledger.Ledger;
import dev.weft.simulator.engine.CollectionSizes;
import dev.weft.simulator.mesh.SimulatedNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An idle mesh: its traffic stays low, and its state does not grow. */
class RestTest {
    private static final int NODES = 3;
    private static final long SETTLE_MILLIS = 300_000;
    private static final long MINUTE_MILLIS = 60_000;
    private static final long HOUR_MILLIS = 60 * MINUTE_MILLIS;

    /** Five pings and answers in two seconds, without the headers of UDP and IP. */
    private static final long BYTES_PER_SECOND = 200;

    private final VirtualMesh mesh = new VirtualMesh(11, NODES, 0);

    @Test
    void idleTrafficAndMemoryStayFlatForTenMinutes() {
        restsFor(10 * MINUTE_MILLIS);
    }

    @Test
    @Tag("soak")
    void idleTrafficAndMemoryStayFlatForADay() {
        restsFor(24 * HOUR_MILLIS);
    }

    private void restsFor(long millis) {
        mesh.bootAll();
        mesh.run(SETTLE_MILLIS);
        assertThat(mesh.allShowAlive(NODES)).isTrue();
        int kept = kept();
        long said = mesh.counted("bytes.sent");
        long suspicions = mesh.counted("suspicions.written");
        mesh.run(millis);
        assertThat(kept()).as("elements of all collections").isLessThanOrEqualTo(kept);
        assertThat((mesh.counted("bytes.sent") - said) * 1_000 / millis / NODES)
                .as("bytes per second and node")
                .isBetween(1L, BYTES_PER_SECOND);
        assertThat(mesh.counted("suspicions.written")).isEqualTo(suspicions);
    }

    private int kept() {
        int[] sum = {0};
        for (SimulatedNode node : mesh.nodes) {
            CollectionSizes.visit(node.core(), Ledger.class::isInstance, (name, size) -> sum[0] += size);
            sum[0] += (int) node.core().ledger().feeds().entryCount();
        }
        return sum[0];
    }
}
