package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.lab.process.LabTool;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Founding and joining on machines that have wg-quick's wg0 on port 51820. */
@WithLab(nodes = 3, start = TestLab.Start.HOSTS)
class ExistingTunnelLabTest {
    private static final String CONFIGURE = """
            printf '[Interface]\\nPrivateKey = %s\\nListenPort = 51820\\n' "$(wg genkey)" |
                install -D -m 600 /dev/stdin /etc/wireguard/wg0.conf
            """;
    private static final String TUNNEL_UP = "wg-quick up wg0 </dev/null >>/etc/wireguard/log 2>&1\n";
    private static final String AGENT = "weft agent </dev/null >/run/agent.log 2>&1 & echo $! >/run/agent.pid";
    private static final String MOVED = "interface = \"wg1\", listenPort = 51830, controlPort = 51831";

    @FromLab
    private static Lab lab;

    @Test
    void runningAndStoppedTunnelsKeepTheirNameAndPort() {
        shell(1, CONFIGURE + TUNNEL_UP + "rm /etc/wireguard/wg0.conf");
        assertThat(shell(1, "weft init"))
                .contains(MOVED, "the name wg0, by an existing interface", "UDP port 51820, by ");
        shell(1, AGENT);
        await(1, "weft status");

        assertThat(shell(2, CONFIGURE + "weft join " + shell(1, "weft invite")))
                .contains(MOVED, "UDP port 51820, by /etc/wireguard/wg0.conf");
        shell(2, AGENT);
        await(2, "ping -c 1 -W 1 node1.weft");
        assertThat(shell(2, TUNNEL_UP + "wg show all listen-port")).contains("wg0\t51820", "wg1\t51830");

        shell(1, "weft revoke node2 --yes");
        await(2, "weft status | grep 'was revoked'");
        shell(2, "kill $(cat /run/agent.pid)");
        await(2, "! ss -Hlun | grep :51831");
        assertThat(shell(2, "weft init"))
                .as("its own former interface is not in the way")
                .doesNotContain("in use");
        assertThat(shell(2, "wg show interfaces")).isEqualTo("wg0\n");
    }

    @Test
    void portThatTheUserHasSetIsKept() {
        shell(3, CONFIGURE + "mkdir -p /etc/weft; echo 'listenPort = 51820' >/etc/weft/weft.toml");

        assertThat(shell(3, "weft init")).contains("interface = \"wg1\"").doesNotContain("listenPort");
    }

    private static void await(int node, String script) {
        LabWait.await(
                lab,
                node,
                script,
                () -> lab.attempt(node, List.of("sh", "-c", script)).exitCode() == 0);
    }

    private static String shell(int node, String script) {
        LabTool.Outcome outcome = lab.attempt(node, List.of("sh", "-ec", script));
        assertThat(outcome.exitCode()).as(outcome.errors()).isZero();
        return outcome.output();
    }
}
