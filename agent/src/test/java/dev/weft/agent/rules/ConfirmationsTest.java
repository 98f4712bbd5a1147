package dev.weft.agent.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.finding.Health;
import dev.weft.agent.kernel.InterfaceConfig;
import dev.weft.agent.reconcile.Reconciler;
import dev.weft.agent.reconcile.Worlds;
import dev.weft.agent.testing.FakeControlPlane;
import dev.weft.agent.testing.FakeKernel;
import dev.weft.agent.testing.MadeUpMesh;
import dev.weft.agent.testing.SampleLedger;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.rules.Applied;
import dev.weft.controlplane.time.Clock;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which members count as having confirmed a decision. */
class ConfirmationsTest {
    private final MadeUpMesh mesh = new MadeUpMesh("lab", "node1", SampleLedger.START);
    private final int second = mesh.join("node2");
    private final Guest phone = new Guest("phone", Samples.key(9), 7, mesh.id(second), null, List.of(), false);

    private static List<String> waiting(EnforcementJson state) {
        return state.waiting().stream()
                .map(member -> member.name() + " " + member.reason())
                .toList();
    }

    private void needsConfirmation(Runnable decision) {
        mesh.confirm(FeatureLevel.CURRENT, 1, second);
        assertThat(EnforcementJson.ofAll(mesh.view()).waiting()).isEmpty();

        decision.run();
        mesh.confirm(FeatureLevel.CURRENT, 1);

        assertThat(waiting(EnforcementJson.ofAll(mesh.view()))).containsExactly("node2 " + EnforcementJson.PENDING);
    }

    @Test
    void machineThatLostPowerBeforeTheRulesWereSignedIsUnconfirmedOnThePage(@TempDir Path folder) {
        mesh.confirm(FeatureLevel.CURRENT, 1, second);
        mesh.kill(1, second);
        mesh.applyRules("deny node1 to node2");
        mesh.confirm(FeatureLevel.CURRENT, 1);
        FakeControlPlane plane = new FakeControlPlane();
        plane.follow(mesh);
        InterfaceConfig config =
                new InterfaceConfig("wg0", 51_820, folder.resolve("key"), 1_420, mesh.wireguardKey(1), 25, false);
        Health health = new Health();
        Reconciler reconciler = new Reconciler(
                new FakeKernel().machine(),
                Worlds.settings(config),
                health,
                Clock.system(),
                Reconciler.DEFAULT_POLL_MILLIS);

        assertThat(new SignedRulesControl(plane, reconciler, health).state().unconfirmed())
                .containsExactly(mesh.id(second).toString());
    }

    @Test
    void guestsApprovalsAndRolesEachNeedAConfirmation() {
        needsConfirmation(() -> mesh.add(phone));
        needsConfirmation(
                () -> mesh.add(new Guest("phone", phone.key(), 7, phone.gateway(), null, List.of("x"), false)));
        needsConfirmation(() -> mesh.state(1, Guest.TOPIC, "phone", null));
        needsConfirmation(() -> mesh.route(second, Offer.EXIT));
        needsConfirmation(() -> mesh.state(1, Offer.APPROVED, Offer.EXIT.approvalKey(mesh.id(second)), null));
        needsConfirmation(() -> mesh.setRole(mesh.id(second), Role.OWNER));
        needsConfirmation(() -> mesh.setRole(mesh.id(second), Role.MEMBER));
    }

    @Test
    void memberThatWasCutOffDoesNotConfirmARemovalByWhatItSaidBeforeTheGuestCame() {
        mesh.confirm(FeatureLevel.CURRENT, 1, second);
        mesh.add(phone);
        mesh.kill(1, second);
        mesh.state(1, Guest.TOPIC, "phone", null);
        mesh.confirm(FeatureLevel.CURRENT, 1);

        assertThat(waiting(EnforcementJson.ofAll(mesh.view()))).containsExactly("node2 " + EnforcementJson.OFFLINE);
    }

    @Test
    void anAgentBeforeVersion08IsNeitherBelievedNorWaitedFor() {
        mesh.applyRules("deny node1 to node2");

        mesh.confirm(FeatureLevel.CURRENT, 1);
        mesh.confirm(9, second);

        assertThat(waiting(EnforcementJson.of(mesh.view()))).containsExactly("node2 " + EnforcementJson.UNREPORTED);
    }

    @Test
    void theAnnouncedWordsAreThoseThatThePreviousVersionReads() {
        Applied applied = new Applied("0123456789ab", "ba9876543210", true, true);
        mesh.announce(
                second,
                "node2",
                List.of(new Service(Service.MESH, 51820, Map.of(Service.MESH_APPLIED, applied.text()))));

        assertThat(applied.text()).isEqualTo("0123456789ab,+ba9876543210,own,failing");
        assertThat(mesh.view().member(mesh.id(second)).flatMap(Applied::by)).contains(applied);
    }
}
