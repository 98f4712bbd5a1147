package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member with high latency, as over a satellite link: its peers measure it and wait accordingly. */
@Tag("slow")
class FarAwayTest {
    private static final int NODES = 10;
    /** One round of the probe schedule at this mesh size. */
    private static final long ROUND_MILLIS = 400;

    /** Each probes each in nine rounds, and little is known of a peer before its third answer. */
    private static final long LEARNT_MILLIS = 40_000;

    private static final long WATCHED_MILLIS = 120_000;

    private final VirtualMesh mesh = new VirtualMesh(1, NODES, 0);

    /** At most 1.4 s there and back: less than the longest wait for an answer. */
    @ParameterizedTest
    @ValueSource(longs = {100, 200, 300, 400, 500, 600, 700})
    void distantMemberIsNotSuspectedAndRarelyNeedsARetry(long oneWayMillis) {
        mesh.bootAll();
        mesh.runUntil(() -> mesh.allShowAlive(NODES), 5_000);
        mesh.putFarAway(mesh.nodes.get(3), oneWayMillis);
        mesh.run(LEARNT_MILLIS);
        long suspicions = mesh.counted("suspicions.written");
        long asked = mesh.counted("sent.ping-request");
        long pings = spent("sent.ping", WATCHED_MILLIS);
        assertThat(mesh.counted("suspicions.written") - suspicions)
                .as("suspicions since")
                .isZero();
        assertThat(mesh.counted("verdicts.written"))
                .as("verdicts, from the beginning")
                .isZero();
        assertThat(mesh.counted("sent.ping-request") - asked)
                .as("requests to helpers since")
                .isZero();
        assertThat(pings)
                .as("one ping a round and node, with hardly any repeated")
                .isLessThan(pingsAtRest() * 11 / 10);
    }

    private static long pingsAtRest() {
        return NODES * WATCHED_MILLIS / ROUND_MILLIS;
    }

    private long spent(String counter, long millis) {
        long before = mesh.counted(counter);
        mesh.run(millis);
        return mesh.counted(counter) - before;
    }
}
