package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabTool;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Another VPN's routes appear beside a running mesh. */
@WithLab(nodes = 2)
class OtherRoutesLabTest {
    private static final Duration LIMIT = Duration.ofSeconds(45);

    @FromLab
    private static Lab lab;

    @Test
    void aWiderRouteIsAcceptedAndOneThatTakesTrafficIsNamed() {
        String other = new Mesh(lab).addresses(2).get(0);

        shell("ip link add vpn0 up type veth peer name vpn1; ip link set vpn1 up");
        shell("ip address add 192.0.2.1/32 dev vpn0; ip route add 10.0.0.0/8 dev vpn0");
        lab.end(List.of(1), false);
        lab.start(List.of(1));
        assertThat(Deadline.of(LIMIT).eventually(() -> new Mesh(lab).pings(1, other)))
                .isTrue();
        assertThat(status()).doesNotContain("route");

        shell("ip route add " + other + "/32 dev vpn0");
        await(other + "/32 dev vpn0 of this machine; that network takes the IPv4 address of node2");

        shell("ip route delete " + other + "/32; ip rule add lookup 52; ip route add 10.0.0.0/8 dev vpn0 table 52");
        await("the route 10.0.0.0/8 dev vpn0 of table 52 takes it");
        String remedy = "ip rule add to 10.86.0.0/16 lookup main";
        assertThat(status()).contains(remedy).doesNotContain("firewall");
        assertThat(new Mesh(lab).pings(1, other)).isFalse();

        shell(remedy);
        assertThat(Deadline.of(LIMIT).eventually(() -> new Mesh(lab).pings(1, other) && !status().contains("route")))
                .as(() -> status())
                .isTrue();
    }

    private static void await(String text) {
        assertThat(Deadline.of(LIMIT).eventually(() -> status().contains(text)))
                .as(() -> status())
                .isTrue();
    }

    private static String status() {
        return shell("weft status || true").replaceAll("\\s+", " ");
    }

    private static String shell(String script) {
        LabTool.Outcome outcome = lab.attempt(1, List.of("sh", "-ec", script));
        assertThat(outcome.exitCode()).as(outcome.errors()).isZero();
        return outcome.output();
    }
}
