package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.LocalFacts;
import dev.weft.simulator.mesh.SimulatedNode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Members that stay away cost little, and are found again all the same. */
class AbsenceTest {
    private static final int NODES = 4;
    private static final int SEEDS = 2;
    private static final long MINUTE_MILLIS = 60_000;
    private static final long LONG_MILLIS = 11 * MINUTE_MILLIS;
    private static final long QUICK_MILLIS = 2_000;

    @ParameterizedTest
    @CsvSource({"1, 1, 2000", "2, 2, 2000", "2, 9, 2000", "1, 11, 30000", "2, 11, 30000"})
    void splitHealsInTime(int side, int minutes, long limitMillis) {
        for (int seed = 0; seed < SEEDS; seed++) {
            VirtualMesh mesh = healedAfter(seed, side, minutes * MINUTE_MILLIS + seed * 777L);
            assertThat(millisUntilWhole(mesh)).as("seed %d", seed).isLessThan(limitMillis);
        }
    }

    @Test
    void memberThatStartsSpeaksFirst() {
        VirtualMesh mesh = healedAfter(1, 1, LONG_MILLIS + 2_000);
        mesh.nodes.get(0).halt();
        mesh.boot(mesh.nodes.get(0));
        assertThat(millisUntilWhole(mesh)).isLessThan(QUICK_MILLIS);
    }

    @Test
    void memberThatWakesSpeaksFirst() {
        VirtualMesh mesh = started(1);
        mesh.suspend(mesh.nodes.get(0), LONG_MILLIS);
        mesh.run(LONG_MILLIS);
        assertThat(millisUntilWhole(mesh)).isLessThan(QUICK_MILLIS);
    }

    @Test
    void memberThatMovesSpeaksFirst() {
        assertThat(millisUntilWhole(healedAfter(1, 1, LONG_MILLIS + 2_000)))
                .as("without a move")
                .isGreaterThan(QUICK_MILLIS);
        VirtualMesh mesh = healedAfter(1, 1, LONG_MILLIS + 2_000);
        SimulatedNode node = mesh.nodes.get(0);
        LocalFacts old = node.facts();
        List<Endpoint> more = List.of(Endpoint.parse("192.0.2.9:51821"), Endpoint.of(node.address));
        mesh.announce(node, new LocalFacts(old.name(), old.wireguardKey(), old.endpoints(), more, old.services()));
        assertThat(millisUntilWhole(mesh)).isLessThan(QUICK_MILLIS);
    }

    @Test
    void searchForTheDeadCostsLessAsTimePasses() {
        VirtualMesh mesh = started(1);
        long allUp = bytesPerSecond(mesh, NODES);
        mesh.nodes.subList(2, NODES).forEach(mesh::losePower);
        mesh.run(MINUTE_MILLIS);
        assertThat(bytesPerSecond(mesh, 2) - allUp).isBetween(1L, 100L);
        mesh.run(5 * MINUTE_MILLIS);
        assertThat(bytesPerSecond(mesh, 2) - allUp).isBetween(1L, 25L);
    }

    private static long bytesPerSecond(VirtualMesh mesh, int running) {
        long before = mesh.counted("bytes.sent");
        mesh.run(5 * MINUTE_MILLIS);
        return (mesh.counted("bytes.sent") - before) * 1_000 / (5 * MINUTE_MILLIS) / running;
    }

    private static VirtualMesh started(int seed) {
        VirtualMesh mesh = new VirtualMesh(seed, NODES, 0);
        mesh.bootAll();
        mesh.run(MINUTE_MILLIS);
        assertThat(mesh.allShowAlive(NODES)).isTrue();
        return mesh;
    }

    private static VirtualMesh healedAfter(int seed, int side, long millis) {
        VirtualMesh mesh = started(seed);
        for (SimulatedNode one : mesh.nodes.subList(0, side)) {
            mesh.nodes.subList(side, NODES).forEach(other -> mesh.breakLink(one, other));
        }
        mesh.run(millis);
        assertThat(mesh.allShowAlive(NODES)).isFalse();
        mesh.heal();
        return mesh;
    }

    private static long millisUntilWhole(VirtualMesh mesh) {
        return mesh.runUntil(() -> mesh.allShowAlive(NODES), MINUTE_MILLIS);
    }
}
