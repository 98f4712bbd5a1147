package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.decision.json.RoutesJson;
import dev.weft.agent.http.json.FindingJson;
import dev.weft.agent.plane.PlaneJson;
import dev.weft.agent.plane.PlaneRequestJson;
import dev.weft.controlplane.LongForm;
import dev.weft.controlplane.Prerequisite;
import dev.weft.controlplane.routing.Offer;
import dev.weft.lab.process.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * An exit under a DNS name gets another address. Its user's agent runs as root behind a NAT, so the exit cannot tell
 * it. A third host is that NAT, the name server and the whole internet, and notes what leaves beside the tunnel.
 */
@Tag("lab")
@Timeout(300)
class MovedExitLabTest {
    private static final int EXIT = 1;
    private static final int USER = 2;
    private static final int INTERNET = 3;
    private static final String SITE = "203.0.113.9";
    private static final String OLD_ADDRESS = "198.18.0.1";
    private static final String NEW_ADDRESS = "198.18.0.101";
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final Path PROGRAMS =
            Path.of("../target/host-programs").toAbsolutePath().normalize();

    /** Answers from the files in /run/zone, and notes who has asked for what. */
    private static final String NAME_SERVER = """
            use IO::Socket::IP;
            my $socket = IO::Socket::IP->new(LocalHost => "198.18.0.4", LocalPort => 53, Type => SOCK_DGRAM) or die $@;
            while ($socket->recv(my $query, 512)) {
              my ($labels, $type) = substr($query, 12) =~ /^([^\\0]*)\\0(..)/s;
              my $name = lc join ".", unpack "(C/a)*", $labels;
              open my $log, ">>", "/run/asked"; print $log $socket->peerhost, " $name\\n"; close $log;
              my $known = open my $record, "<", "/run/zone/$name";
              my $answer = $known && $type eq "\\0\\1" ? pack("nnnNnC4", 0xc00c, 1, 1, 1, 4, split /\\./, <$record>) : "";
              $socket->send(substr($query, 0, 2) . pack("n5", $known ? 0x8180 : 0x8183, 1, $answer ? 1 : 0, 0, 0) . "$labels\\0$type\\0\\1$answer");
            }
            """;

    @TempDir
    private Path scratch;

    private LivingNetwork network;
    private Sites sites;

    @BeforeEach
    void buildInternet() throws IOException {
        network = new LivingNetwork("moved", INTERNET, scratch);
        sites = new Sites(network);
        sites.lan(USER, "192.168.5.2/24");
        sites.plug(INTERNET, USER, "192.168.5.1/24");
        sites.address(INTERNET, "eth0", "198.18.0.4/32");
        sites.address(INTERNET, "lo", SITE + "/32");
        sites.sh(EXIT, "ip route replace default via 198.18.0.3");
        sites.sh(USER, "ip route replace default via 192.168.5.1");
        List.of(EXIT, USER).forEach(node -> sites.sh(node, """
                rm -f /etc/resolv.conf; printf 'nameserver 198.18.0.4\\noptions timeout:1 attempts:1\\n' >/etc/resolv.conf
                echo 'hosts: files dns' >/etc/nsswitch.conf
                """));
        sites.sh(INTERNET, """
                mkdir /run/zone; echo 198.18.0.1 >/run/zone/exit.test; echo 203.0.113.9 | tee /run/zone/site.test /run/zone/coordinator.test
                echo 1 >/proc/sys/net/ipv4/ip_forward
                nft -f - <<'END'
                table ip uplink {
                  counter leaked {}
                  chain in {
                    type filter hook prerouting priority raw;
                    ip saddr != 192.168.5.2 accept
                    ip daddr { 192.168.5.1, 224.0.0.0/4 } accept
                    udp sport { 51820, 51821 } accept
                    ip daddr 198.18.0.4 meta l4proto { tcp, udp } th dport 53 accept
                    ip daddr { 198.18.0.1, 198.18.0.101 } tcp dport 443 accept
                    meta l4proto { tcp, udp } th dport 51825 accept
                    counter name leaked
                  }
                  chain through {
                    type filter hook forward priority filter;
                    iifname "eth0" ct state new drop
                  }
                  chain out {
                    type nat hook postrouting priority srcnat;
                    ip saddr 192.168.5.2 masquerade
                  }
                }
                END
                """);
        sites.serve(INTERNET, "site", 80);
        sites.start(INTERNET, "perl", "-e", NAME_SERVER);
    }

    @AfterEach
    void down() {
        sites.close();
        network.close();
    }

    @Test
    @LongForm
    void rootAgentNamesTheSilentServerAndThenFindsItsExit() {
        enrolUser();
        useExit();

        sites.sh(INTERNET, "nft insert rule ip uplink in udp dport 53 drop");
        moveExit();
        await("the warning names the cause", () -> findings().contains("(asked: 198.18.0.4, 192.168.5.1)"));
        assertThat(findings()).doesNotContain("DNS record");
        sites.sh(
                INTERNET,
                "nft delete rule ip uplink in handle $(nft -a list chain ip uplink in | sed -n 's/.*53 drop # handle //p')");

        assertRecoveryWithoutLeak();
    }

    @Test
    void agentBehindSystemdResolvedFindsItsExit() {
        Prerequisite.require(Files.isDirectory(PROGRAMS), "systemd-resolved");
        enrolUser();
        Path script = Path.of("src/test/resources/dev/weft/lab/host-profile.sh").toAbsolutePath();
        sites.sh(USER, "bash '%s' resolved start '%s'".formatted(script, PROGRAMS));
        useExit();
        await(
                "systemd-resolved asks the exit",
                () -> sites.sh(USER, "weft hosts --apply; resolvectl domain wg0")
                        .contains("~."));

        moveExit();

        assertRecoveryWithoutLeak();
    }

    @Test
    @LongForm
    void rootAgentWithoutUdpFindsItsExitOverTcp() {
        sites.sh(INTERNET, "nft add rule ip uplink through meta l4proto udp drop");
        enrolUser("relay = true", "tcpUrl = \"wss://exit.test\"");
        useExit();

        moveExit();

        assertRecoveryWithoutLeak();
    }

    @Test
    @LongForm
    void rootAgentReachesItsCoordinatorWhileTheExitIsOff() {
        enrolUser();
        String id = network.status(EXIT).network().id();
        sites.sh(INTERNET, "weft coordinator --network " + id + " </dev/null >/run/coordinator.log 2>&1 &");
        useExit();
        String findKey = "grep -m1 -o 'sha256//[A-Za-z0-9+/]*=' /run/coordinator.log || true";
        await("the coordinator runs", () -> !sites.sh(INTERNET, findKey).isEmpty());
        String key = sites.sh(INTERNET, findKey).strip();
        network.powerOff(EXIT);

        // The change succeeds only once both HTTPS and the reports by UDP have got through.
        PlaneJson plane = network.agent(USER)
                .post(
                        "/v1/plane",
                        new PlaneRequestJson("coordinator", "coordinator.test:51825", key, null, false),
                        PlaneJson.class);

        assertThat(plane.plane()).isEqualTo("coordinator");
        assertThat(plane.trouble()).isEmpty();
        assertOthersStayConfined();
        // Whether the agent has missed its exit yet, and so has looked it up, is a matter of timing.
        assertThat(namesAskedDirectly()).contains("coordinator.test").isSubsetOf("exit.test", "coordinator.test");
    }

    private void enrolUser(String... exitSettings) {
        network.configure(EXIT, "publicEndpoint = \"exit.test:51820\"", String.join("\n", exitSettings));
        network.enrol(USER, EXIT, false);
    }

    private void useExit() {
        network.agent(EXIT)
                .post("/v1/routes", new RoutesJson.Request(Offer.EXIT_KEY, null, null, true), RoutesJson.class);
        network.start(USER);
        network.settle(List.of(EXIT, USER));
        network.agent(USER).post("/v1/exit", new RoutesJson.Request(null, "node1", null, null), RoutesJson.class);
        sites.awaitPage(USER, "site.test", "site sees " + OLD_ADDRESS);
        sites.sh(INTERNET, "nft reset counters; : >/run/asked");
    }

    private void moveExit() {
        sites.sh(EXIT, """
                length=$(ip -o -4 address show dev eth0 | sed 's,.*/\\([0-9]*\\) .*,\\1,')
                ip address flush dev eth0; ip address add %s/$length dev eth0; ip route replace default via 198.18.0.3
                """.formatted(NEW_ADDRESS));
        assertOthersStayConfined();
        sites.sh(INTERNET, "echo " + NEW_ADDRESS + " >/run/zone/exit.test");
    }

    /** These programs run as root, like the agent. */
    private void assertOthersStayConfined() {
        assertThat(sites.sh(USER, """
                curl --silent --noproxy '*' --max-time 1 203.0.113.9 & timeout 2 getent ahostsv4 secret.test & wait
                """)).isEmpty();
        assertThat(sites.sh(INTERNET, "nft list counters")).contains("packets 0 ");
    }

    private void assertRecoveryWithoutLeak() {
        await("traffic resumes", () -> sites.fetch(USER, "site.test").equals("site sees " + NEW_ADDRESS));
        assertThat(sites.sh(INTERNET, "nft list counters")).contains("packets 0 ");
        assertThat(namesAskedDirectly()).containsOnly("exit.test");
    }

    private List<String> namesAskedDirectly() {
        return sites.sh(INTERNET, "sed -n 's/^192.168.5.2 //p' /run/asked")
                .lines()
                .toList();
    }

    private String findings() {
        return network.status(USER).findings().stream()
                .map(FindingJson::evidence)
                .toList()
                .toString();
    }

    private void await(String what, BooleanSupplier condition) {
        assertThat(Deadline.of(LIMIT).eventually(condition))
                .as(() -> what + "\n" + findings() + "\n" + network.log(USER))
                .isTrue();
    }
}
