package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.http.json.MemberJson;
import dev.weft.agent.http.json.TunnelJson;
import dev.weft.controlplane.MeshSize;
import dev.weft.lab.network.Uplink;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabTool;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Tunnels on demand between whole agents. The last four nodes join a mesh that is large already. */
@WithLab(nodes = MeshSize.SMALL + 5, start = TestLab.Start.HOSTS)
@Timeout(900)
@EnabledIfSystemProperty(named = "lab.large", matches = "true")
class LargeMeshLabTest {
    private static final int LARGE = MeshSize.SMALL + 1;
    private static final int OPEN = LARGE + 1;
    private static final int FIREWALLED = LARGE + 2;
    private static final int HOME = LARGE + 3;
    private static final int OTHER_HOME = LARGE + 4;

    @FromLab
    private static Lab lab;

    @Test
    void everyPairConnectsWhenItIsNeeded() {
        lab.connect(HOME, Uplink.EASY);
        lab.connect(OTHER_HOME, Uplink.EASY);
        LabTool.run(lab.inNode(FIREWALLED, List.of("nft", "-f", "-")), """
                table inet guard {
                  chain in {
                    type filter hook input priority 0; policy accept;
                    iifname "eth0" udp dport 51820 ct state new drop
                  }
                }
                """);
        MeshStart start = new MeshStart(lab, line -> {});
        start.run(LARGE);
        start.join(OPEN, OTHER_HOME);
        Mesh mesh = new Mesh(lab);
        LabWait.await(
                lab,
                HOME,
                "the NATs are opened unasked",
                () -> tunnel(mesh, HOME, OTHER_HOME).equals("up"));
        assertThat(mesh.pings(HOME, OTHER_HOME)).isTrue();
        LabWait.await(lab, 5, "also for the others", () -> tunnel(mesh, 5, HOME).equals("up"));

        int idle = idleTo(mesh, OPEN);
        assertThat(lab.attempt(OPEN, List.of("weft", "status")).output())
                .contains(" idle")
                .doesNotContain(" down");
        assertThat(mesh.pings(idle, OPEN)).isTrue();
        assertThat(tunnel(mesh, idle, OPEN)).isEqualTo("up");

        int caller = idleTo(mesh, FIREWALLED);
        Deadline clock = Deadline.unlimited();
        // A newcomer's failed handshakes are excused at first.
        assertThat(Deadline.of(Duration.ofSeconds(90)).until(() -> mesh.pings(caller, FIREWALLED)))
                .as("the firewall is opened from inside")
                .isTrue();
        Figures.report("first ping to a member behind a firewall after " + clock.elapsedMillis() + " ms");

        assertThat(Deadline.of(Duration.ofMinutes(7))
                        .eventually(() -> tunnel(mesh, idle, OPEN).equals("idle")))
                .as("an unused session lapses")
                .isTrue();
        assertThat(tunnel(mesh, caller, FIREWALLED)).isEqualTo("up");
        assertThat(tunnel(mesh, HOME, OTHER_HOME)).isEqualTo("up");
        assertThat(mesh.pings(OPEN, idle)).isTrue();
    }

    /** A late probe may have woken a few tunnels. */
    private static int idleTo(Mesh mesh, int member) {
        return IntStream.range(2, LARGE)
                .filter(node -> tunnel(mesh, node, member).equals("idle"))
                .findFirst()
                .orElseThrow();
    }

    private static String tunnel(Mesh mesh, int from, int to) {
        return mesh.member(from, to)
                .map(MemberJson::tunnel)
                .map(TunnelJson::state)
                .orElse("");
    }
}
