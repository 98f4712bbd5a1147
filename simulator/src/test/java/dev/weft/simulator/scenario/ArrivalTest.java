package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Repeats;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TrustChange;
import dev.weft.simulator.mesh.SimulatedNode;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a newcomer detects, and how soon it becomes known, when some members cannot answer it. */
class ArrivalTest {
    private static final Duration LONG = Duration.ofDays(1);

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void newcomerLearnsTheViewFromTheFirstMemberThatAnswers(long seed) {
        VirtualMesh mesh = new VirtualMesh(seed, 2, 0.3);
        SimulatedNode founder = mesh.nodes.get(0);
        SimulatedNode neighbour = mesh.nodes.get(1);
        mesh.bootAll();
        mesh.run(4_000);
        SimulatedNode newcomer = mesh.admit(founder, LONG, false);
        founder.halt();
        mesh.run(3_000);
        long suspicions = mesh.counted("suspicions.written");

        mesh.boot(newcomer);

        assertThat(mesh.runUntil(() -> mesh.allShow(neighbour, MemberStatus.ALIVE), 2_000))
                .isLessThan(50);
        assertThat(mesh.runUntil(() -> mesh.allShow(founder, MemberStatus.DEAD), 2_000))
                .isLessThan(50);
        mesh.run(3_000);
        assertThat(mesh.counted("suspicions.written")).isEqualTo(suspicions);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
    void newcomersAlsoDetectADeath(long seed) {
        int size = 2 + (int) (seed % 3);
        VirtualMesh mesh = new VirtualMesh(seed, size, 0.3);
        SimulatedNode founder = mesh.nodes.get(0);
        mesh.bootAll();
        mesh.run(900);

        founder.halt();

        assertThat(mesh.runUntil(() -> mesh.allShow(founder, MemberStatus.DEAD), 5_000))
                .isLessThan(700);
    }

    /** Nobody knows yet where to ping it. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void aNewcomerThatIsStillStartingIsNotSuspected(long seed) {
        VirtualMesh mesh = new VirtualMesh(seed, 3, 0.3);
        mesh.bootAll();
        mesh.run(4_000);
        SimulatedNode newcomer = mesh.admit(mesh.nodes.get(0), LONG, false);
        mesh.boot(newcomer);
        mesh.run(1);
        mesh.suspend(newcomer, 1_500);
        mesh.run(1_000);
        assertThat(mesh.nodes.get(0).core().ledger().record(newcomer.id)).isPresent();

        mesh.run(3_000);

        assertThat(mesh.allShowAlive(4)).isTrue();
        assertThat(mesh.counted("suspicions.written")).isZero();
    }

    /** The wait for it is bounded. */
    @Test
    void silentNewcomerIsEventuallyDeclaredDead() {
        VirtualMesh mesh = new VirtualMesh(1, 3, 0.3);
        mesh.bootAll();
        mesh.run(4_000);
        SimulatedNode newcomer = mesh.admit(mesh.nodes.get(0), LONG, false);
        mesh.boot(newcomer);
        mesh.run(1);
        newcomer.halt();

        assertThat(mesh.runUntil(() -> mesh.allShow(newcomer, MemberStatus.DEAD), 20_000))
                .isLessThan(8_000);
    }

    /** A member's agent adds peers, so it must know every rule by then. */
    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("slow")
    void aNewcomerIsAMemberOnlyOnceItHoldsTheRules(long seed) {
        VirtualMesh mesh = new VirtualMesh(seed, 4, 0.3);
        SimulatedNode founder = mesh.nodes.get(0);
        mesh.bootAll();
        mesh.run(4_000);
        for (int version = 1; version <= 300; version++) {
            String text = "deny all to all port " + version;
            mesh.command(founder, (core, now) -> core.sign(new TrustChange.SignRules(text, 0, false), now));
            mesh.run(10);
        }
        SimulatedNode newcomer = mesh.admit(founder, LONG, false);

        mesh.boot(newcomer);
        for (int millis = 0; millis < 2_000 && newcomer.core().standing() == Snapshot.Standing.JOINING; millis++) {
            mesh.run(1);
        }

        assertThat(newcomer.core().standing()).isEqualTo(Snapshot.Standing.MEMBER);
        assertThat(newcomer.core().ledgerView().rules())
                .isEqualTo(founder.core().ledgerView().rules());
    }

    @Test
    void rulesThatAMemberHasHeardSurviveAPowerCut() {
        VirtualMesh mesh = new VirtualMesh(1, 2, 0.3);
        SimulatedNode member = mesh.nodes.get(1);
        mesh.bootAll();
        mesh.run(4_000);
        mesh.command(
                mesh.nodes.get(0),
                (core, now) -> core.sign(new TrustChange.SignRules("deny all to all", 0, false), now));
        mesh.run(1_000);

        mesh.losePower(member);
        mesh.boot(member);

        assertThat(member.core().ledgerView().rules()).hasSize(1);
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Repeats.of(1, 4));
    }
}
