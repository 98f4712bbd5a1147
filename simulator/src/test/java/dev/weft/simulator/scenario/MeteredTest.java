package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Metered;
import dev.weft.controlplane.Plain;
import dev.weft.controlplane.Service;
import dev.weft.simulator.mesh.SimulatedNode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a metered member saves, and what that costs it and the others. The first nodes are the metered ones. */
class MeteredTest {
    private static final long MINUTE_MILLIS = 60_000;
    private static final long NOTICED_MILLIS = 20_000;
    private static final int SEEDS = 10;

    @ParameterizedTest
    @ValueSource(ints = {2, 4, 10})
    void trafficDoesNotGrowWithTheMesh(int size) {
        VirtualMesh mesh = started(1, size, 1);
        long before = bytesOfFirst(mesh);
        mesh.run(5 * MINUTE_MILLIS);
        assertThat((bytesOfFirst(mesh) - before) / 300)
                .as("bytes a second, without headers")
                .isBetween(1L, 10L);
        assertThat(mesh.counted("suspicions.written")).isZero();
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "4, 1", "4, 3", "4, 4"})
    void everyFailureIsNoticedInTime(int size, int metered) {
        for (int victim = 0; victim < size; victim++) {
            assertThat(millisUntilDead(started(victim, size, metered), victim, true))
                    .isLessThan(NOTICED_MILLIS);
        }
    }

    @ParameterizedTest
    @CsvSource({"3, true", "4, true", "4, false"})
    void othersAreNoticedAsSoonAsWithoutIt(int size, boolean losesPower) {
        assertThat(meanMillisUntilDead(size, 1, losesPower)).isLessThan(meanMillisUntilDead(size, 0, losesPower) + 100);
    }

    @Test
    void failureTogetherWithItsWatcherIsNoticed() {
        for (int other = 1; other < 4; other++) {
            VirtualMesh mesh = started(1, 4, 1);
            mesh.losePower(mesh.nodes.get(other));
            assertThat(millisUntilDead(mesh, 0, true)).isLessThan(NOTICED_MILLIS);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void helpsOnlyIfNobodyElseCan(int size) {
        VirtualMesh mesh = started(1, size, 1);
        long before = countedByFirst(mesh, "received.ping-request");
        mesh.breakLink(mesh.nodes.get(1), mesh.nodes.get(2));
        mesh.run(MINUTE_MILLIS);
        assertThat(countedByFirst(mesh, "received.ping-request") > before).isEqualTo(size == 3);
        assertThat(mesh.counted("suspicions.written")).isZero();
    }

    @Test
    void briefLossOfItsLinkMakesItAccuseNobody() {
        VirtualMesh mesh = started(1, 4, 1);
        for (int gap = 0; gap < 20; gap++) {
            mesh.cutOff(mesh.nodes.get(0));
            mesh.run(3_000);
            mesh.heal();
            mesh.run(8_000);
        }
        assertThat(countedByFirst(mesh, "suspicions.written")).isZero();
    }

    @Test
    void cutOffItShowsAllOthersAsDeadAndReturnsAtOnce() {
        VirtualMesh mesh = started(1, 6, 1);
        mesh.cutOff(mesh.nodes.get(0));
        mesh.run(MINUTE_MILLIS);
        assertThat(mesh.nodes.get(0).core().shownView().count(MemberStatus.DEAD))
                .isEqualTo(5);
        mesh.heal();
        assertThat(mesh.runUntil(() -> mesh.allShowAlive(6), MINUTE_MILLIS)).isLessThan(3_000);
    }

    @Test
    void newsReachesItThroughTheTunnelWhenItsNatHasClosed() {
        VirtualMesh mesh = started(1, 4, 1);
        SimulatedNode metered = mesh.nodes.get(0);
        SimulatedNode author = mesh.nodes.get(1);
        mesh.tunnel(metered, author, true);
        mesh.see(
                author,
                Plain.dataPath(
                        new TreeMap<>(Map.of(metered.id, Endpoint.of(metered.address))),
                        new TreeSet<>(),
                        new TreeSet<>()));
        mesh.breakLink(author, metered);
        mesh.run(MINUTE_MILLIS);
        mesh.leave(author);
        mesh.run(VirtualMesh.DELAY_MILLIS);
        assertThat(mesh.allShow(author, MemberStatus.LEFT)).isTrue();
    }

    private static double meanMillisUntilDead(int size, int metered, boolean losesPower) {
        return IntStream.range(0, SEEDS)
                .mapToLong(seed -> millisUntilDead(started(seed, size, metered), size - 1, losesPower))
                .average()
                .orElseThrow();
    }

    private static long millisUntilDead(VirtualMesh mesh, int index, boolean losesPower) {
        SimulatedNode victim = mesh.nodes.get(index);
        victim.hostIsUp = !losesPower;
        victim.halt();
        return mesh.runUntil(() -> mesh.allShow(victim, MemberStatus.DEAD), MINUTE_MILLIS);
    }

    private static long bytesOfFirst(VirtualMesh mesh) {
        return countedByFirst(mesh, "bytes.sent") + countedByFirst(mesh, "bytes.received");
    }

    private static long countedByFirst(VirtualMesh mesh, String counter) {
        return mesh.nodes.get(0).core().counters().getOrDefault(counter, 0L);
    }

    private static VirtualMesh started(int seed, int size, int metered) {
        VirtualMesh mesh = new VirtualMesh(seed, size, 0);
        mesh.nodes.forEach(node -> node.services = services(FeatureLevel.CURRENT, node.index < metered));
        mesh.bootAll();
        mesh.run(20_000);
        assertThat(mesh.allShowAlive(size)).isTrue();
        return mesh;
    }

    private static List<Service> services(int level, boolean isMetered) {
        Map<String, String> attributes = new TreeMap<>(Map.of(FeatureLevel.ATTRIBUTE, Integer.toString(level)));
        if (isMetered) {
            attributes.put(Metered.ATTRIBUTE, "yes");
        }
        return List.of(new Service(Service.MESH, 51_820, attributes));
    }
}
