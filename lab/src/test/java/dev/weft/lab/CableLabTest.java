package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.LongForm;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabTool;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A laptop on a mobile link is plugged into a server's LAN. The mobile link has a queue, so packets are always under
 * way on it, and each of them draws WireGuard back there.
 */
@Tag("lab")
class CableLabTest {
    private static final int FAR = NatLab.OPEN;
    private static final int CARRIER = 2;
    private static final int LAPTOP = NatLab.BEHIND_A;
    private static final int HOME_ROUTER = 4;
    private static final int SERVER = NatLab.BEHIND_B;
    private static final String MOBILE = "eth0";
    private static final String CABLE = "eth1";
    private static final Duration MOVE_LIMIT = Duration.ofSeconds(10);
    private static final Pattern PACKETS = Pattern.compile("_(eth.) \\{\\s+packets ([0-9]+)");

    /** Keeps 64 kB under way to an echo server of its own kind, and ends if the connection does. */
    private static final String ECHO = """
            use IO::Socket::IP; alarm 300; my $socket;
            if (@ARGV) {
              select(undef, undef, undef, 0.1) until $socket = IO::Socket::IP->new(PeerHost => $ARGV[0], PeerPort => 7000);
              syswrite($socket, "x" x 65536);
            } else { $socket = IO::Socket::IP->new(LocalHost => "0.0.0.0", LocalPort => 7000, Listen => 1)->accept }
            while (sysread($socket, my $block, 2048)) { syswrite($socket, $block); select(undef, undef, undef, 0.01) }
            """;

    @AutoClose
    private final NatLab nat = new NatLab("cable", NatLab.Kind.ENDPOINT_INDEPENDENT);

    @Test
    void busyTunnelsMoveToTheCableAndBack() {
        start();
        connect(SERVER);
        connect(FAR);

        plug();
        awaitOnly(CABLE);
        assertThat(endpoint(LAPTOP, SERVER)).isEqualTo("192.168.1.2:51820");
        assertThat(endpoint(SERVER, LAPTOP)).isEqualTo("192.168.1.3:51820");
        assertThat(usesOnly(CABLE, 4)).as("they stay on the cable").isTrue();
        assertThat(nat.weft(LAPTOP, "status")).doesNotContain("symmetric NAT");

        pull();
        awaitOnly(MOBILE);
        assertConnected(SERVER);
        assertConnected(FAR);
    }

    @Test
    @LongForm
    void aPathThatOnlyLooksBetterIsGivenUp() {
        start();
        connect(SERVER);
        closeLanPort();
        sh(HOME_ROUTER, "ip link add other up type bridge");

        for (String lan : List.of("lan", "other")) {
            long before = trials();
            plugWithoutGateway(lan);
            String pings = nat.run(LAPTOP, "ping", "-n", "-i0.1", "-c200", nat.address(SERVER));
            long answers = answers(pings);
            Figures.report("useless cable to '%s': %d of 200 pings answered".formatted(lan, answers));
            assertThat(answers).as(this::story).isGreaterThan(150);
            assertThat(trials() - before).isBetween(1L, 2L);
            assertThat(endpoint(LAPTOP, SERVER)).startsWith(NatLab.WAN_B);
            assertConnected(SERVER);
            pull();
            nat.await(
                    "the address is withdrawn",
                    () -> nat.mesh
                            .member(SERVER, LAPTOP)
                            .filter(laptop -> !laptop.endpoints().contains("192.168.1.3:51820"))
                            .isPresent());
        }
    }

    @Test
    @LongForm
    void aQuietTunnelMovesUnderAccessRulesAndReturnsWhenTheCarrierIsLost() {
        start();
        nat.feed(FAR, "allow node3 to node5 port 22\ndefault allow\n", "tee", "/run/lab.rules");
        assertThat(nat.lab
                        .attempt(FAR, List.of("weft", "rules", "apply", "/run/lab.rules"))
                        .exitCode())
                .isZero();
        nat.await("the rules are in force", () -> sh(SERVER, "nft list ruleset").contains("dport 9 drop"));

        plugWithoutGateway("lan");
        within(
                "the quiet tunnel is on the LAN",
                () -> endpoint(LAPTOP, SERVER).startsWith("192.168.1.2:")
                        && endpoint(SERVER, LAPTOP).startsWith("192.168.1.3:")
                        && trials() > 0);
        sh(HOME_ROUTER, "ip link set cable down");
        within("it is back", () -> endpoint(SERVER, LAPTOP).startsWith(NatLab.WAN_A));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @LongForm
    void withoutAPortForwardTheTunnelMovesToo(boolean isRelayed) {
        if (isRelayed) {
            nat.block();
        } else {
            // The router forgets the mobile path while the cable is in.
            sh(HOME_ROUTER, "echo 12 | tee /proc/sys/net/netfilter/nf_conntrack_udp_timeout*");
        }
        start("relay = " + isRelayed);
        connect(SERVER);

        plug();
        awaitOnly(CABLE);
        assertThat(usesOnly(CABLE, 15)).as("it stays on the cable").isTrue();
        pull();
        Deadline clock = Deadline.unlimited();
        nat.await("the server answers again", () -> nat.pings(LAPTOP, SERVER));
        Figures.report("relayed " + isRelayed + ": back on the mobile link after " + clock.elapsedMillis() + " ms");
        long before = echoedBytes(SERVER);
        nat.await("the connection goes on", () -> echoedBytes(SERVER) > before);
    }

    @Test
    @LongForm
    void connectionSurvivesAClosedLanThatTakesTheDefaultRoute() {
        start("relay = true");
        connect(SERVER);
        closeLanPort();

        plug();
        String pings = nat.run(LAPTOP, "ping", "-n", "-i0.1", "-c250", nat.address(SERVER));
        Figures.report("closed LAN with a gateway: %d of 250 pings answered".formatted(answers(pings)));
        assertThat(answers(pings)).as(this::story).isGreaterThan(125);
        assertConnected(SERVER);
    }

    private static long answers(String pings) {
        return pings.lines().filter(line -> line.contains("bytes from")).count();
    }

    /** The home router forwards a port to the server, but not from inside. */
    private void start() {
        sh(HOME_ROUTER, "nft add rule ip nat in iifname eth0 udp dport 41820 dnat to 192.168.1.2:51820");
        start("relay = false");
    }

    private void start(String founderSettings) {
        sh(HOME_ROUTER, """
                ip link add lan up type bridge; ip address flush dev lan0; ip link set lan0 master lan
                ip address add 192.168.1.1/24 dev lan
                ip link add cable type veth peer name eth1 netns %d
                nft insert rule ip nat out oifname eth0 ip saddr 192.168.1.3 masquerade
                """.formatted(
                        Lab.usable(nat.lab.node(LAPTOP).host(), "the laptop").pid()));
        sh(
                SERVER,
                "ip address flush dev eth0; ip address add 192.168.1.2/24 dev eth0; ip route add default via 192.168.1.1");
        sh(
                CARRIER,
                "for link in eth0 lan0; do tc qdisc add dev $link root tbf rate 1mbit burst 3000 latency 300ms; done");
        sh(LAPTOP, """
                ip route delete default; ip route add default via 198.19.7.1 metric 700; ip link set eth1 up
                nft 'add table ip seen; add chain ip seen in { type filter hook input priority 0; }'
                nft 'add chain ip seen out { type filter hook postrouting priority 0; }'
                for link in eth0 eth1; do
                  nft "add counter ip seen in_$link; add rule ip seen in iifname $link udp dport 51820 udp length > 500 counter name in_$link"
                  nft "add counter ip seen out_$link; add rule ip seen out oifname $link udp sport 51820 udp length > 500 counter name out_$link"
                done
                """);
        nat.found(founderSettings);
        nat.join(SERVER, "");
        nat.join(LAPTOP, "");
        nat.await("the laptop reaches both", () -> nat.pings(LAPTOP, FAR) && nat.pings(LAPTOP, SERVER));
    }

    private void connect(int node) {
        background(node, List.of("perl", "-e", ECHO));
        background(LAPTOP, List.of("perl", "-e", ECHO, nat.address(node)));
        assertConnected(node);
    }

    private void background(int node, List<String> command) {
        LabTool.background(
                nat.lab.inNode(node, command),
                nat.lab.environment(),
                nat.folder.node("node" + node).path().resolve("echo.log"));
    }

    /** The server accepts only once, so this is the connection of the beginning. */
    private void assertConnected(int node) {
        long before = echoedBytes(node);
        within("the connection to node" + node + " carries data", () -> echoedBytes(node) > before + 20_000);
    }

    private long echoedBytes(int node) {
        return Pattern.compile("bytes_received:([0-9]+)")
                .matcher(nat.run(LAPTOP, "ss", "-Htni", "dst", nat.address(node) + ":7000"))
                .results()
                .mapToLong(found -> Long.parseLong(found.group(1)))
                .sum();
    }

    private void closeLanPort() {
        sh(SERVER, """
                nft 'add table ip closed; add chain ip closed in { type filter hook input priority 0; }'
                nft add rule ip closed in ip saddr 192.168.1.3 udp dport 51820 drop
                """);
    }

    private void plug() {
        plugWithoutGateway("lan");
        sh(LAPTOP, "ip route add default via 192.168.1.1 metric 100");
    }

    private void plugWithoutGateway(String lan) {
        sh(HOME_ROUTER, "ip link set cable up master " + lan);
        sh(LAPTOP, "ip address add 192.168.1.3/24 dev eth1");
    }

    private void pull() {
        sh(HOME_ROUTER, "ip link set cable down");
        sh(LAPTOP, "ip address flush dev eth1");
    }

    private void awaitOnly(String link) {
        String server = link.equals(CABLE) ? "192.168.1.2" : NatLab.WAN_B;
        within(
                "both directions use only " + link,
                () -> usesOnly(link, 1) && endpoint(LAPTOP, SERVER).startsWith(server));
    }

    private void within(String what, BooleanSupplier condition) {
        Deadline clock = Deadline.of(MOVE_LIMIT);
        assertThat(clock.eventually(condition)).as(() -> what + story()).isTrue();
        Figures.report(what + " after " + clock.elapsedMillis() + " ms");
    }

    private boolean usesOnly(String link, int seconds) {
        String counters = sh(
                LAPTOP,
                "nft reset counters table ip seen >/dev/null; sleep %d; nft list counters table ip seen"
                        .formatted(seconds));
        assertThat(counters).containsPattern(PACKETS);
        return PACKETS.matcher(counters)
                .results()
                .allMatch(counter -> counter.group(1).equals(link) == (Long.parseLong(counter.group(2)) > 0));
    }

    private long trials() {
        return moves(LAPTOP).lines().filter(line -> line.contains("path.tried")).count();
    }

    private String moves(int node) {
        return LabTool.run(
                List.of(
                        "sed",
                        "-n",
                        "s/level=.*event=path/path/p",
                        nat.folder.node("node" + node).agentLog().toString()),
                "");
    }

    private String story() {
        return "\nlaptop:\n" + moves(LAPTOP) + "server:\n" + moves(SERVER)
                + sh(LAPTOP, "wg show wg0 endpoints; nft list counters") + nat.story();
    }

    private String endpoint(int from, int to) {
        return nat.mesh.session(from, to).endpoint().orElseThrow().toString();
    }

    private String sh(int node, String script) {
        return nat.run(node, "sh", "-ec", script);
    }
}
