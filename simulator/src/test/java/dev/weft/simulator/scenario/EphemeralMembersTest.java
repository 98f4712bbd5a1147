package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.simulator.engine.CollectionSizes;
import dev.weft.simulator.mesh.SimulatedNode;
import java.net.Inet4Address;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When an owner removes an ephemeral member, when it must not, and that the member stays out. */
class EphemeralMembersTest {
    private static final long ABSENCE_MILLIS = 120_000;
    private static final long SLACK_MILLIS = 40_000;
    private static final JoinTerms TERMS = new JoinTerms(List.of(), ABSENCE_MILLIS / 1_000);

    private VirtualMesh mesh = new VirtualMesh(0, 1, 0);

    private void start(int permanent, String range) {
        mesh = new VirtualMesh(32, permanent, 0, Ipv4Range.parse(range));
        mesh.nodes.forEach(node -> node.services = List.of(new Service(
                Service.MESH, 51_821, Map.of(FeatureLevel.ATTRIBUTE, String.valueOf(FeatureLevel.CURRENT)))));
        mesh.bootAll();
        mesh.run(5_000);
    }

    private SimulatedNode node(int index) {
        return mesh.nodes.get(index);
    }

    private SimulatedNode runner(JoinTerms terms) {
        InviteToken token = mesh.invite(node(0), new InviteRequest(Duration.ofDays(1), 5, false, terms));
        SimulatedNode runner = mesh.admit(token);
        mesh.boot(runner);
        mesh.run(3_000);
        assertThat(runner.core().standing()).isEqualTo(Snapshot.Standing.MEMBER);
        return runner;
    }

    private boolean knows(int node, SimulatedNode member) {
        return node(node).core().ledgerView().member(member.id).isPresent();
    }

    @Test
    void absentRunnerIsRemovedOnTimeAndLearnsOfItOnReturn() {
        start(3, "10.86.0.0/16");
        SimulatedNode runner = runner(TERMS);
        mesh.losePower(runner);
        mesh.run(ABSENCE_MILLIS);
        assertThat(knows(1, runner)).isTrue();
        mesh.run(SLACK_MILLIS);
        assertThat(knows(1, runner)).isFalse();
        Map<String, Integer> sizes = new HashMap<>();
        CollectionSizes.visit(node(1).core(), Void.class::isInstance, sizes::put);
        assertThat(sizes)
                .as("sessions and verdicts")
                .containsEntry("incoming", 2)
                .containsEntry("doubts", 0);
        mesh.losePower(node(1));
        mesh.boot(node(1));
        assertThat(node(1).disk.load()).noneMatch(entry -> entry.author().equals(runner.id));

        mesh.boot(runner);
        mesh.run(30_000);

        assertThat(runner.core().standing()).isEqualTo(Snapshot.Standing.REVOKED);
        assertThat(runner.core().note()).contains("absent for too long");
        assertThat(List.of(0, 1, 2)).noneMatch(node -> knows(node, runner));
    }

    @Test
    void aRunnerThatWasOnlyCutOffLearnsOfItsRemovalWithoutARestart() {
        start(3, "10.86.0.0/16");
        SimulatedNode runner = runner(TERMS);
        mesh.cutOff(runner);
        mesh.run(ABSENCE_MILLIS + SLACK_MILLIS);
        mesh.heal();
        mesh.run(60_000);

        assertThat(runner.core().standing()).isEqualTo(Snapshot.Standing.REVOKED);
    }

    @Test
    void runnerThatReturnsInTimeResetsItsAbsence() {
        start(2, "10.86.0.0/16");
        SimulatedNode runner = runner(TERMS);
        for (int absence = 0; absence < 3; absence++) {
            mesh.losePower(runner);
            mesh.run(ABSENCE_MILLIS - 10_000);
            mesh.boot(runner);
            mesh.run(2_000);
        }
        assertThat(mesh.allShow(runner, MemberStatus.ALIVE)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    @Tag("slow")
    void aJudgeThatIsCutOffRemovesNobody(int permanent) {
        start(permanent, "10.86.0.0/16");
        SimulatedNode far = runner(TERMS);
        SimulatedNode near = runner(TERMS);
        // Where there are other permanent members, a runner stays on the judge's side.
        List<SimulatedNode> side = permanent == 1 ? List.of(node(0)) : List.of(node(0), near);
        side.forEach(one -> mesh.nodes.stream()
                .filter(other -> !side.contains(other))
                .forEach(other -> mesh.breakLink(one, other)));
        mesh.run(5 * ABSENCE_MILLIS);
        assertThat(node(0).core().ledgerView().member(far.id).orElseThrow().status())
                .isEqualTo(MemberStatus.DEAD);
        mesh.heal();
        mesh.run(2 * ABSENCE_MILLIS);

        assertThat(mesh.allShowAlive(permanent + 2)).isTrue();
    }

    @Test
    void theTimeForWhichTheJudgeWasSuspendedDoesNotCount() {
        start(2, "10.86.0.0/16");
        SimulatedNode runner = runner(TERMS);
        mesh.losePower(runner);
        mesh.run(40_000);
        mesh.suspend(node(0), 3 * ABSENCE_MILLIS);
        mesh.boot(runner);
        mesh.run(5 * ABSENCE_MILLIS);

        assertThat(mesh.allShowAlive(3)).isTrue();
    }

    @Test
    void machinesThatHaveLongBeenOffDoNotHoldUpARemoval() {
        start(5, "10.86.0.0/16");
        List.of(2, 3, 4).forEach(laptop -> mesh.losePower(node(laptop)));
        mesh.run(60_000);
        mesh.skip(Duration.ofHours(2).toMillis());
        SimulatedNode runner = runner(TERMS);
        mesh.losePower(runner);
        mesh.run(ABSENCE_MILLIS + SLACK_MILLIS);

        assertThat(knows(1, runner)).isFalse();
    }

    @Test
    @Tag("slow")
    void forgettingMembersChangesNoOtherMembersAddress() {
        start(2, "10.86.0.0/24");
        Map<NodeId, Inet4Address> first = new HashMap<>();
        for (int round = 0; round < 2; round++) {
            List<SimulatedNode> runners = new ArrayList<>();
            for (int count = 0; count < 25; count++) {
                runners.add(runner(TERMS));
            }
            for (int count = 0; count < 8; count++) {
                runner(JoinTerms.NONE);
            }
            node(1).core().ledgerView().members().forEach(member -> first.putIfAbsent(member.id(), member.meshIp4()));
            runners.forEach(mesh::leave);
            mesh.run(ABSENCE_MILLIS + SLACK_MILLIS);

            assertThat(node(1).core().ledgerView().members())
                    .hasSize(10 + 8 * round)
                    .allSatisfy(
                            member -> assertThat(member.meshIp4()).isNotNull().isEqualTo(first.get(member.id())));
        }
        assertThat(node(1).disk.load()).anyMatch(entry -> entry.kind() == EventCodec.ADDRESSES_KEPT);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theForgottenStayOutWhenTheirJudgeIsRevokedOrDemoted(boolean revoked) {
        start(4, "10.86.0.0/16");
        mesh.command(node(0), (core, at) -> core.sign(new TrustChange.SetRole(node(1).id, Role.OWNER), at));
        SimulatedNode runner = runner(TERMS);
        long before = node(1).core().ledger().feeds().headSequence(node(0).id);
        // This member still holds the runner's feed when it returns.
        mesh.losePower(node(3));
        mesh.losePower(runner);
        mesh.run(ABSENCE_MILLIS + SLACK_MILLIS);
        assertThat(knows(2, runner)).isFalse();

        mesh.command(node(1), (core, at) -> {
            if (revoked) {
                core.sign(new TrustChange.Revoke(node(0).id, OptionalLong.of(before), Readmissions.NONE), at);
            } else {
                core.sign(new TrustChange.SetRole(node(0).id, Role.MEMBER), at);
            }
        });
        mesh.run(1_000);
        mesh.boot(node(3));
        mesh.boot(runner);
        mesh.run(60_000);

        assertThat(List.of(1, 2, 3)).noneMatch(node -> knows(node, runner));
        assertThat(node(3).core().ledger().digest())
                .isEqualTo(node(1).core().ledger().digest());
    }
}
