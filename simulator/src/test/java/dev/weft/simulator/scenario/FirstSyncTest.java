package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.Snapshot.Standing;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.nodeplane.core.Phase;
import dev.weft.simulator.mesh.SimulatedNode;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A newcomer passes through the network's past, in which its only source may not have counted. */
class FirstSyncTest {
    private static final Duration VALIDITY = Duration.ofDays(1);
    private static final long JOIN_MILLIS = 30_000;

    /** More entries than one response to a sync holds. */
    private static final int LONG_HISTORY = 200;

    @ParameterizedTest(name = "seed {0}, {1} former members, loss {2}")
    @CsvSource({"1, 0, 0", "2, 0, 0.2", "3, 40, 0", "4, 40, 0.2"})
    @Tag("slow")
    void newcomerJoinsThroughMemberWhoseInviterWasOnceDemoted(long seed, int formerMembers, double loss) {
        VirtualMesh mesh = new VirtualMesh(seed, 1 + formerMembers, 0);
        SimulatedNode founder = mesh.nodes.get(0);
        mesh.bootAll();
        mesh.run(10_000);
        mesh.nodes.stream().skip(1).forEach(mesh::leave);
        mesh.run(10_000);
        SimulatedNode admin = join(mesh, mesh.admit(founder, VALIDITY, true));
        mesh.command(founder, (core, at) -> core.sign(new TrustChange.SetRole(admin.id, Role.MEMBER), at));
        writeLongHistory(mesh, founder);
        mesh.command(founder, (core, at) -> core.sign(new TrustChange.SetRole(admin.id, Role.ADMIN), at));
        mesh.run(5_000);
        SimulatedNode source = join(mesh, mesh.admit(admin, VALIDITY, false));
        SimulatedNode newcomer = mesh.admit(founder, VALIDITY, false);
        mesh.run(5_000);
        founder.halt();
        admin.halt();
        mesh.lose(loss);

        join(mesh, newcomer);

        assertThat(newcomer.core().ledger().overruledBy(source.id)).isEmpty();
    }

    @Test
    void newcomerThatFindsItsTokenUsedUpStopsAtOnce() {
        VirtualMesh mesh = new VirtualMesh(1, 2, 0);
        SimulatedNode founder = mesh.nodes.get(0);
        SimulatedNode other = mesh.nodes.get(1);
        mesh.bootAll();
        writeLongHistory(mesh, founder);
        InviteToken token = mesh.invite(founder, new InviteRequest(VALIDITY, 1, false));
        SimulatedNode first = mesh.admit(token);
        mesh.run(1_000);
        SimulatedNode second = mesh.admit(token);
        mesh.breakLink(founder, other);
        mesh.breakLink(founder, first);
        mesh.breakLink(other, second);
        mesh.boot(first);
        mesh.run(100);
        mesh.putFarAway(second, 50);
        mesh.boot(second);
        mesh.runUntil(() -> second.core().isCatchingUp(), JOIN_MILLIS);
        mesh.carry(other, founder);

        mesh.runUntil(() -> second.core().standing() == Standing.REVOKED, JOIN_MILLIS);

        assertThat(second.core().note()).contains("used up");
        assertThat(second.core().phase()).as("it has no feed left to sign in").isEqualTo(Phase.GONE);
    }

    private static void writeLongHistory(VirtualMesh mesh, SimulatedNode founder) {
        for (int i = 0; i < LONG_HISTORY; i++) {
            mesh.invite(founder, VALIDITY, false);
            mesh.run(1_000);
        }
    }

    private static SimulatedNode join(VirtualMesh mesh, SimulatedNode node) {
        mesh.boot(node);
        mesh.run(JOIN_MILLIS);
        assertThat(node.core().standing()).as(node.core().note()).isEqualTo(Standing.MEMBER);
        return node;
    }
}
