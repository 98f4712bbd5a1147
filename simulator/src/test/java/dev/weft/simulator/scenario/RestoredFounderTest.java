package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.Repeats;
import dev.weft.controlplane.Snapshot.Standing;
import dev.weft.simulator.mesh.SimulatedNode;
import java.time.Duration;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The founder was restored from backups while it reached nobody, so its long feed has forks far from its end. */
class RestoredFounderTest {
    private static final int RESTORES = 4;
    private static final int NEWCOMERS = 10;

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("slow")
    void everyLaterNewcomerCompletesItsFirstSync(long seed) {
        Random random = new Random(seed);
        VirtualMesh mesh = new VirtualMesh(seed, 2, 0);
        mesh.bootAll();
        mesh.runUntil(() -> mesh.allShowAlive(2), 10_000);
        for (int restore = 0; restore < RESTORES; restore++) {
            SimulatedNode founder = mesh.nodes.get(0);
            write(mesh, founder, 30 + random.nextInt(30));
            SimulatedNode backup = founder.copyAs(0);
            write(mesh, founder, 3);
            founder.halt();
            mesh.nodes.set(0, backup);
            mesh.cutOff(backup);
            mesh.boot(backup);
            mesh.run(5_000);
            // Without a decision, it would drop what it has signed alone, and fork nothing.
            mesh.invite(backup, new InviteRequest(Duration.ofHours(1), 1, false));
            write(mesh, backup, 5);
            mesh.heal();
            mesh.run(20_000);
        }
        SimulatedNode founder = mesh.nodes.get(0);
        assertThat(founder.core().ledger().feeds().forkedAt(founder.id)).isPresent();

        for (int number = 0; number < NEWCOMERS; number++) {
            write(mesh, founder, 5);
            SimulatedNode newcomer = mesh.admit(founder, Duration.ofHours(1), false);
            mesh.boot(newcomer);
            mesh.runUntil(() -> newcomer.core().standing() == Standing.MEMBER, 10_000);
            assertThat(newcomer.core().standing()).as("newcomer %d", number).isEqualTo(Standing.MEMBER);
        }
    }

    private static void write(VirtualMesh mesh, SimulatedNode node, int entries) {
        for (int entry = 0; entry < entries; entry++) {
            node.changeFacts();
            mesh.announce(node, node.facts());
            mesh.run(2_000);
        }
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Repeats.of(2, 5));
    }
}
