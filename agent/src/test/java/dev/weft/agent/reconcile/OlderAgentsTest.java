package dev.weft.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.finding.Health;
import dev.weft.agent.kernel.InterfaceConfig;
import dev.weft.agent.os.Clock;
import dev.weft.agent.rules.RulesRequestJson;
import dev.weft.agent.rules.SignedRulesControl;
import dev.weft.agent.testing.FakeControlPlane;
import dev.weft.agent.testing.FakeKernel;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Entropy;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members whose agent knows no access rules stay open, and people are told before they rely on them. */
class OlderAgentsTest {
    private final FakeControlPlane plane = new FakeControlPlane();

    private static Member invited(int number, Service... services) {
        return Samples.invitedBy(Worlds.node(1), Worlds.member(number, MemberStatus.ALIVE), services);
    }

    private static Service saying(String ofRules) {
        return new Service(Service.MESH, 51820, Map.of(Service.MESH_RULES, ofRules));
    }

    @Test
    void agentWithoutRuleSupportIsNamedBeforeAndAfterSigning(@TempDir Path folder) {
        Member[] members = {
            Worlds.member(1, MemberStatus.ALIVE),
            invited(2),
            invited(3, saying(Service.RULES_ABLE)),
            invited(4, saying(Service.RULES_ENFORCED))
        };
        plane.snapshot = Worlds.snapshot(1, members);
        Path keyFile = folder.resolve(IdentityKeys.WIREGUARD_FILE);
        IdentityKeys.write(keyFile, PrivateKey32.random(Entropy.secure()));
        PublicKey32 key = new BouncyCastleCrypto().agreementPublicKey(IdentityKeys.read(keyFile));
        LocalSettings settings = Worlds.settings(new InterfaceConfig("wg0", 51_820, keyFile, 1_420, key, 25, false));
        Health health = new Health();
        Reconciler reconciler = new Reconciler(
                new FakeKernel().machine(), settings, health, Clock.system(), Reconciler.DEFAULT_POLL_MILLIS);
        SignedRulesControl rules = new SignedRulesControl(plane, reconciler, health);
        assertThat(rules.check(new RulesRequestJson("deny node4 to all", null, null))
                        .open())
                .containsExactly("node2");

        plane.snapshot = Worlds.withRules(plane.snapshot, 1, "deny " + Worlds.node(4) + " to all");
        reconciler.view(plane.snapshot);
        reconciler.passNow();

        assertThat(rules.warnings()).singleElement().asString().contains("that bind them: node2. ");
    }
}
