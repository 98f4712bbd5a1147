package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Role;
import dev.weft.controlplane.Snapshot.Standing;
import dev.weft.controlplane.TrustChange;
import dev.weft.simulator.mesh.SimulatedNode;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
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
        for (int i = 0; i < LONG_HISTORY; i++) {
            mesh.invite(founder, VALIDITY, false);
            mesh.run(1_000);
        }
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

    private static SimulatedNode join(VirtualMesh mesh, SimulatedNode node) {
        mesh.boot(node);
        mesh.run(JOIN_MILLIS);
        assertThat(node.core().standing()).as(node.core().note()).isEqualTo(Standing.MEMBER);
        return node;
    }
}
