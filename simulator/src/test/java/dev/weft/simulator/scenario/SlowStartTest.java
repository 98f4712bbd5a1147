package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Service;
import dev.weft.simulator.mesh.SimulatedNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A slow machine stands still for seconds while its agent warms up; it says so, and is waited for. */
class SlowStartTest {
    private static final int NODES = 5;
    private static final long STANDSTILL_MILLIS = 6_000;

    private final VirtualMesh mesh = new VirtualMesh(3, NODES, 0);
    private final SimulatedNode slow = mesh.nodes.get(2);

    @Test
    void memberThatAwaitsTheAnswersToItsStartIsNotToldThatItHasNotJoined() {
        VirtualMesh pair = new VirtualMesh(1, 2, 0);
        pair.bootAll();
        pair.runUntil(() -> pair.allShowAlive(2), 10_000);
        SimulatedNode founder = pair.nodes.get(0);
        founder.halt();
        pair.cutOff(founder);
        pair.boot(founder);
        InviteRequest request = new InviteRequest(Duration.ofHours(1), 1, false);

        assertThatThrownBy(() -> pair.invite(founder, request)).hasMessageContaining("still starting");
        pair.run(1_000);
        assertThat(pair.invite(founder, request)).isNotNull();
    }

    @Test
    void nodeThatAnnouncesASlowStartIsNotDeclaredDead() {
        slow.services = List.of(
                new Service(Service.MESH, 51820, Map.of(Service.MESH_STANDSTILL, Long.toString(STANDSTILL_MILLIS))));
        assertThat(millisUntilDead()).as("it resumes before any verdict").isEqualTo(STANDSTILL_MILLIS);
        assertThat(mesh.runUntil(() -> mesh.allShowAlive(NODES), 5_000)).isLessThan(5_000);
        assertThat(mesh.counted("verdicts.written")).isZero();
    }

    @Test
    void nodeWithoutASlowStartIsDeclaredDeadAsUsual() {
        assertThat(millisUntilDead()).isLessThan(5_000);
    }

    @Test
    void invalidStandstillAttributeIsIgnored() {
        slow.services = List.of(new Service(Service.MESH, 51820, Map.of(Service.MESH_STANDSTILL, "-1 day")));
        assertThat(millisUntilDead()).isLessThan(5_000);
    }

    private long millisUntilDead() {
        mesh.bootAll();
        assertThat(mesh.runUntil(() -> mesh.allShowAlive(NODES), 10_000)).isLessThan(10_000);
        mesh.run(3_000);
        mesh.suspend(slow, STANDSTILL_MILLIS);
        return mesh.runUntil(
                () -> mesh.nodes
                        .get(0)
                        .core()
                        .shownView()
                        .member(slow.id)
                        .filter(member -> member.status() == MemberStatus.DEAD)
                        .isPresent(),
                STANDSTILL_MILLIS);
    }
}
