package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.nodeplane.replication.CloneEcho;
import dev.weft.controlplane.nodeplane.replication.CloneEvidence;
import dev.weft.simulator.mesh.SimulatedNode;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two machines with one identity are reported for as long as both run, and a single machine never is. */
class CopiedDiskTest {
    private static final List<Service> RUNS_TWICE = List.of(new Service(Service.MESH, 1, Map.of("runsTwice", "yes")));
    private static final int REPORT_SECONDS = 45;
    private static final int CLEAR_SECONDS = 90;
    private static final int CHECK_SECONDS = (int) (CloneEcho.PERIOD_MILLIS / 1_000);

    private final Map<SimulatedNode, Agent> agents = new HashMap<>();
    private VirtualMesh mesh = new VirtualMesh(1, 1, 0);
    private boolean announcesObserved = true;
    private int second;

    /** What an agent adds to the core: it weighs the evidence, and announces the verdict and where it is seen. */
    private final class Agent {
        private final CloneEvidence evidence = new CloneEvidence();
        private final int startedAt = second;

        void tick(SimulatedNode node) {
            if (second > startedAt && (second - startedAt) % CHECK_SECONDS == 0) {
                node.services = evidence.check(node.core().counters()) ? RUNS_TWICE : List.of();
                if (announcesObserved) {
                    mesh.announceObserved(node);
                } else {
                    mesh.announce(node, node.facts());
                }
            }
        }
    }

    /**
     * With about half of all seeds, two runs that start together also report it together, which forks the feed again.
     */
    @ParameterizedTest
    @CsvSource({"3,2,0", "5,2,3", "62,2,60", "4,3,1", "20,3,17", "303,3,300", "8,8,0", "52,8,44", "55,30,25"})
    @Tag("slow")
    void copyIsReportedEverywhereUntilItStops(int seed, int members, int secondsLater) {
        SimulatedNode original = start(seed, members);
        original.halt();
        SimulatedNode copy = copyOf(original);
        boot(original);
        run(secondsLater);
        boot(copy);

        staysReportedUntilOneStops(original, copy);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    @Tag("slow")
    void copyThatRanWhileCutOffIsReportedOnceItIsConnected(int seed) {
        SimulatedNode original = start(seed, 4);
        SimulatedNode copy = copyOf(original);
        mesh.cutOff(copy);
        boot(copy);
        run(30 * seed);
        mesh.heal();

        staysReportedUntilOneStops(copy, original);
    }

    /** Neither has anything to correct in the other's announcement. */
    @ParameterizedTest
    @ValueSource(ints = {2, 5})
    @Tag("slow")
    void copyWithTheSameAddressIsReported(int members) {
        announcesObserved = false;
        SimulatedNode original = start(members, members);
        SimulatedNode copy = copyOf(original);
        copy.address = original.address;
        mesh.putBehindNat(original, outside(0));
        mesh.putBehindNat(copy, outside(1));
        run(20);
        boot(copy);

        staysReportedUntilOneStops(original, copy);
    }

    /** Changes of endpoints alone are then announced only once a minute. */
    @Test
    void copyOfAMachineThatHasRoamedIsReported() {
        SimulatedNode original = start(1, 3);
        for (int move = 0; move < 12; move++) {
            mesh.putBehindNat(original, outside(move));
            run(CHECK_SECONDS);
        }
        SimulatedNode copy = copyOf(original);
        boot(copy);

        staysReportedUntilOneStops(original, copy);
    }

    @Test
    void roamingMachineIsNoClone() {
        SimulatedNode node = start(1, 4);
        raisesNoAlarm(2, step -> mesh.putBehindNat(node, outside(step % 2)));
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 35})
    @Tag("slow")
    void restartingMachineIsNoClone(int seconds) {
        SimulatedNode node = start(seconds, 4);
        raisesNoAlarm(seconds, step -> {
            mesh.losePower(node);
            boot(node);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void restoredMachineIsNoClone(boolean startsCutOff) {
        SimulatedNode node = start(1, 4);
        SimulatedNode backup = node.copyAs(node.index);
        for (int restart = 0; restart < 20; restart++) {
            node.halt();
            boot(node);
            run(4);
        }
        node.halt();
        mesh.nodes.set(node.index, backup);
        if (startsCutOff) {
            mesh.cutOff(backup);
        }
        boot(backup);
        run(15);
        mesh.heal();

        raisesNoAlarm(1, step -> {});
    }

    private void staysReportedUntilOneStops(SimulatedNode staying, SimulatedNode stopping) {
        int forks = forks();
        run(REPORT_SECONDS);
        for (int check = 0; check < 60; check++) {
            assertThat(List.of(staying.services, stopping.services))
                    .as("check %d", check)
                    .containsOnly(RUNS_TWICE);
            assertThat(reporters(staying)).as("check %d", check).isEqualTo(mesh.nodes.size());
            run(CHECK_SECONDS);
        }
        // Runs that began unaware of each other have forked the feed once; their answers must not add to that.
        assertThat(forks() - forks).isLessThanOrEqualTo(1);

        stopping.halt();
        run(CLEAR_SECONDS);
        assertThat(reporters(staying)).isZero();
        long written = mesh.nodes.get(0).core().ledger().feeds().headSequence(staying.id);
        run(CLEAR_SECONDS);
        assertThat(mesh.nodes.get(0).core().ledger().feeds().headSequence(staying.id))
                .isEqualTo(written);
    }

    /** Disturbs the machine at this interval for five minutes, while every datagram is also replayed. */
    private void raisesNoAlarm(int seconds, IntConsumer disturb) {
        mesh.replayAfter(List.of(5L, 4_000L, 15_000L, 70_000L));
        for (int elapsed = 0; elapsed < 300; elapsed++) {
            if (elapsed % seconds == 0) {
                disturb.accept(elapsed / seconds);
            }
            run(1);
            assertThat(mesh.nodes).allMatch(node -> node.services.isEmpty());
        }
    }

    /** Starts a mesh, and returns the member to copy. */
    private SimulatedNode start(long seed, int members) {
        mesh = new VirtualMesh(seed, members, 0);
        mesh.nodes.forEach(this::boot);
        run(10);
        assertThat(mesh.allShowAlive(members)).isTrue();
        return mesh.nodes.get(1);
    }

    private static InetSocketAddress outside(int number) {
        return Endpoint.parse("203.0.113." + (1 + number) + ":40000").toSocketAddress();
    }

    private SimulatedNode copyOf(SimulatedNode original) {
        SimulatedNode copy = original.copyAs(mesh.nodes.size());
        mesh.nodes.add(copy);
        return copy;
    }

    private void boot(SimulatedNode node) {
        agents.put(node, new Agent());
        mesh.boot(node);
    }

    private void run(int seconds) {
        for (int end = second + seconds; second < end; ) {
            second++;
            // The agents' timers are not in step.
            for (SimulatedNode node : mesh.nodes) {
                mesh.run(1_000 / mesh.nodes.size());
                Agent agent = agents.get(node);
                if (agent != null && node.isRunning()) {
                    agent.tick(node);
                }
            }
            mesh.run(1_000 % mesh.nodes.size());
        }
    }

    private long reporters(SimulatedNode cloned) {
        return mesh.nodes.stream()
                .filter(SimulatedNode::isRunning)
                .flatMap(node -> node.core().shownView().member(cloned.id).stream())
                .filter(member ->
                        member.status().isPresent() && member.services().equals(RUNS_TWICE))
                .count();
    }

    private int forks() {
        return mesh.nodes
                .get(0)
                .core()
                .counters()
                .getOrDefault("entries.fork", 0L)
                .intValue();
    }
}
