package dev.weft.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.Clock;
import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.machine.UserSpaceWireGuard;
import dev.weft.agent.os.netlink.Netlink;
import dev.weft.agent.reconcile.plan.InterfaceConfig;
import dev.weft.agent.reconcile.plan.Topology;
import dev.weft.agent.reconcile.tunnel.SteadyTime;
import dev.weft.agent.rules.RulesRequestJson;
import dev.weft.agent.rules.SignedRulesControl;
import dev.weft.agent.testing.FakeControlPlane;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Service;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Members whose agent knows no access rules stay open, and people are told before they rely on them. */
class OlderAgentsTest {
    private static final CommandRunner SILENT = new CommandRunner() {
        @Override
        public String run(List<String> command, String input) {
            return "";
        }

        @Override
        public boolean has(String program) {
            return true;
        }
    };

    private final FakeControlPlane plane = new FakeControlPlane();
    private final AccessControl access = new AccessControl(
            new Machine(SILENT, new Netlink(), addresses -> {}, new UserSpaceWireGuard(Path.of("/nonexistent"))),
            new InterfaceConfig(
                    "wg0",
                    51820,
                    Path.of("/nonexistent"),
                    1420,
                    Worlds.member(1, MemberStatus.ALIVE).wireguardKey(),
                    25,
                    false),
            new SteadyTime(Clock.system()));

    private static Member invited(int number, Service... services) {
        return Samples.invitedBy(Worlds.node(1), Worlds.member(number, MemberStatus.ALIVE), services);
    }

    private static Service saying(String ofRules) {
        return new Service(Service.MESH, 51820, Map.of(Service.MESH_RULES, ofRules));
    }

    @Test
    void whoSaysNothingOfRulesIsNamedBeforeAndAfter() {
        Member[] members = {
            Worlds.member(1, MemberStatus.ALIVE),
            invited(2),
            invited(3, saying(Service.RULES_ABLE)),
            invited(4, saying(Service.RULES_ENFORCED))
        };
        plane.snapshot = Worlds.snapshot(1, members);
        SignedRulesControl rules = new SignedRulesControl(plane, access, Map::of);
        assertThat(rules.check(new RulesRequestJson("deny node4 to all", null, null))
                        .open())
                .containsExactly("node2");

        plane.snapshot = Worlds.saying(plane.snapshot, 1, "deny " + Worlds.node(4) + " to all");
        access.set(access.wanted(plane.snapshot, Topology.of(plane.snapshot.view(), plane.snapshot.self(), 0)), false);

        assertThat(rules.warnings()).singleElement().asString().contains("that bind them: node2. ");
    }
}
