package dev.weft.lab;

import static dev.weft.lab.NatLab.ALL;
import static dev.weft.lab.NatLab.BEHIND_A;
import static dev.weft.lab.NatLab.BEHIND_B;
import static dev.weft.lab.NatLab.OPEN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A pair behind symmetric NATs and its relay, in one lab. The last two tests put an end to the relaying. */
@Tag("lab")
@Timeout(240)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RelayedPairLabTest {
    private static final Duration SETTLED_LIMIT = Duration.ofSeconds(30);
    private static final long BYTES = 10_000_000;

    /** Answers the first echo requests after 1.8 s, which needs no netem in the kernel. */
    private static final String LATE_ECHO = """
            use Socket; socket(my $icmp, AF_INET, SOCK_RAW, 1) or die $!; syswrite STDOUT, "x"; alarm 60;
            for (1 .. 20) {
              my $from = recv($icmp, my $packet, 999, 0);
              my ($type, $sum, $rest) = unpack "x20 n n a*", $packet;
              next if $type != 0x800 or fork;
              select undef, undef, undef, 1.8;
              send $icmp, pack("n n a*", 0, ($sum + $type) % 0xffff, $rest), 0, $from;
              exit;
            }
            """;

    @AutoClose
    private static NatLab nat;

    @BeforeAll
    static void connect() {
        nat = new NatLab("relayed", NatLab.Kind.SYMMETRIC);
        nat.found("relay = true\n");
        nat.joinAndPing(BEHIND_A, OPEN, "public and NAT, symmetric");
        nat.joinAndPing(BEHIND_B, BEHIND_A, "NAT and NAT, symmetric");
    }

    @Test
    @Order(1)
    void relayCarriesTrafficWhenNoDirectPathExists() {
        assertThat(Deadline.of(SETTLED_LIMIT)
                        .eventually(() -> nat.tunnel(BEHIND_A, BEHIND_B).equals("relayed")
                                && nat.tunnel(BEHIND_B, BEHIND_A).equals("relayed")))
                .isTrue();
        assertThat(Deadline.of(SETTLED_LIMIT).eventually(() -> nat.mesh.allAlive(ALL) && nat.mesh.sameView(ALL)))
                .isTrue();
        assertThat(nat.lab.agents().plan(nat.lab.node(OPEN)).steps()).isEmpty();
        assertThat(nat.weft(BEHIND_A, "members")).contains("relayed (node" + OPEN + ")");
        assertNothingElseIsForwarded();

        String ipv6 = nat.mesh.addresses(BEHIND_B).get(1);

        assertThat(Deadline.of(SETTLED_LIMIT)
                        .eventually(() -> nat.pings(BEHIND_A, ipv6)
                                && !nat.weft(BEHIND_A, "status").contains("warning")))
                .as(() -> "IPv6 is inside the nested tunnel, so the relay need not forward it" + nat.story())
                .isTrue();
    }

    @Test
    @Order(2)
    void pingReportsHowAMemberIsReached() {
        nat.await(
                "both packet sizes are known",
                () -> nat.packetBytes(BEHIND_A, OPEN) > 0 && nat.packetBytes(BEHIND_A, BEHIND_B) > 0);

        LabTool.Outcome direct = ping("node1");
        assertThat(direct.exitCode()).isZero();
        assertThat(direct.output())
                .contains(nat.address(OPEN), "direct, to 198.18.0.1:51820", "3 of 3, after ", "1420 bytes get through")
                .doesNotContain("in vain");
        assertThat(ping("node5").output())
                .contains(
                        "relayed by node1, which cannot read the traffic",
                        "3 of 3",
                        "1280 bytes get through",
                        "Next: a direct path is tried again")
                .containsPattern("in vain +" + NatLab.WAN_B);
        assertThat(ping("node5", "--json").output()).contains("\"relayCanRead\" : false", "\"roundTripsMillis\"");
        assertThat(nat.lab
                        .attempt(BEHIND_A, List.of("setpriv", "--bounding-set=-net_raw", "weft", "ping", "node5"))
                        .output())
                .as("without the right to send ICMP")
                .contains("3 of 3");
        assertThat(ping("node3").errors()).contains("node3 is this machine");
        assertThat(ping("nobody").errors()).contains("nobody");
    }

    @Test
    @Order(2)
    void pingTakesNoLateAnswerForThatOfTheNextRequest() throws IOException {
        Process echo = new ProcessBuilder(nat.lab.inNode(OPEN, List.of("perl", "-e", LATE_ECHO))).start();
        try {
            assertThat(echo.getInputStream().read()).as("it listens").isPositive();
            nat.run(OPEN, "sh", "-c", "echo 1 > /proc/sys/net/ipv4/icmp_echo_ignore_all");
            assertThat(ping("node1").output()).containsPattern("3 of 3, after ((1[89]|2\\d)\\d\\d\\.\\d ms(, )?){3}");
        } finally {
            nat.run(OPEN, "sh", "-c", "echo 0 > /proc/sys/net/ipv4/icmp_echo_ignore_all");
            echo.destroyForcibly();
        }
    }

    @Test
    @Order(3)
    void theReceiverOfRelayedTrafficEnforcesItsRulesAndTheRelayDoesNot(@TempDir Path folder) throws IOException {
        List<String> addresses = nat.mesh.addresses(BEHIND_B);
        nat.await(
                "both families are relayed",
                () -> addresses.stream().allMatch(address -> nat.pings(BEHIND_A, address)));
        assertThat(nat.tunnel(BEHIND_A, BEHIND_B)).isEqualTo("relayed");
        List<String> back = nat.mesh.addresses(BEHIND_A);
        nat.await("also the other way", () -> back.stream().allMatch(address -> nat.pings(BEHIND_B, address)));
        Process server = LabPorts.open(nat.lab, BEHIND_B, List.of(), 7_001, 7_002);
        List<String> open = LabPorts.targets(addresses, 7_001);
        List<String> all = Stream.concat(open.stream(), LabPorts.targets(addresses, 7_002).stream())
                .toList();
        nat.await(
                "all ports are open",
                () -> LabPorts.reachable(nat.lab, BEHIND_A, all).size() == all.size());

        Path rules = Files.writeString(folder.resolve("rules"), """
                    allow node3 to node5 port 7001
                    deny node3 to node1
                    deny node5 to node3
                    default allow
                    """);
        assertThat(nat.lab
                        .attempt(OPEN, List.of("weft", "rules", "apply", rules.toString()))
                        .errors())
                .isEmpty();

        nat.await(
                "the rules close some",
                () -> LabPorts.reachable(nat.lab, BEHIND_A, all).size() < all.size());
        assertThat(LabPorts.reachable(nat.lab, BEHIND_A, all)).containsExactlyInAnyOrderElementsOf(open);
        assertThat(addresses).allMatch(address -> nat.pings(BEHIND_A, address));
        assertThat(back).noneMatch(address -> nat.pings(BEHIND_B, address));
        server.destroyForcibly();

        Files.writeString(rules, "default allow");
        assertThat(nat.lab
                        .attempt(OPEN, List.of("weft", "rules", "apply", rules.toString()))
                        .exitCode())
                .isZero();
        nat.await("the rules are lifted", () -> nat.pings(BEHIND_B, BEHIND_A) && nat.pings(BEHIND_A, OPEN));
    }

    @Test
    @Order(4)
    void theRelayNeitherReadsNorForgesAndNeedsNoAgent() throws IOException {
        RelayWatch watch = new RelayWatch(nat);
        nat.await("both name the relay", () -> bothShow("relayed (node1)"));
        nat.await(
                "full packets fit",
                () -> nat.run(BEHIND_A, "ip", "route", "get", nat.address(BEHIND_B))
                        .contains("mtu 1280"));

        watch.start();
        for (String address : nat.mesh.addresses(BEHIND_B)) {
            nat.transfer(BEHIND_A, BEHIND_B, address, BYTES);
        }
        assertThat(watch.counted(OPEN, "ciphertext")).isGreaterThan(2 * BYTES);
        assertThat(watch.counted(OPEN, "plaintext")).isZero();
        assertThat(nat.run(BEHIND_A, "ip", "link", "show", "wg0"))
                .as("direct tunnels keep their MTU")
                .contains("mtu 1420");
        assertThat(nat.weft(OPEN, "status")).doesNotContain("warning");

        String from = nat.address(BEHIND_A);
        String to = nat.address(BEHIND_B);
        assertThat(watch.arrivingInTheNameOf(from, to)).isZero();

        nat.lab.end(List.of(BEHIND_B), true);
        nat.await(
                "the tunnel outlives its agent",
                () -> nat.line(BEHIND_A, BEHIND_B).contains("relayed (node1) (agent down)"));
        assertThat(ping("node5").output()).contains("3 of 3", "its agent does not answer");

        nat.lab.end(List.of(OPEN, BEHIND_A), true);
        assertThat(nat.pings(BEHIND_A, to)).as("without any agent").isTrue();
        nat.lab.start(NatLab.ALL);
        nat.await("the agents take the tunnel over", () -> bothShow("relayed (node1)") && nat.pings(BEHIND_A, to));
    }

    @Test
    @Order(5)
    void pingFailsWhereTheRelayDrops() {
        nat.dropForwarded(OPEN);
        LabTool.Outcome broken = ping("node5");
        assertThat(broken.exitCode()).isEqualTo(1);
        assertThat(broken.output()).contains("0 of 3");
    }

    @Test
    @Order(6)
    void aRelayThatIsTakenDownLeavesNoTable() {
        assertThat(nat.run(OPEN, "nft", "list", "tables")).contains("weft");
        nat.lab.end(List.of(OPEN), false);
        nat.weft(OPEN, "down");
        assertThat(nat.run(OPEN, "nft", "list", "tables")).doesNotContain("weft");
    }

    /** A relay passes on what is for members, and nothing into its own network. */
    private static void assertNothingElseIsForwarded() {
        String from = nat.address(BEHIND_A);
        assertThat(nat.run(OPEN, "ip", "route", "get", nat.address(BEHIND_B), "from", from, "iif", "wg0"))
                .contains("dev wg0");
        assertThat(nat.lab
                        .attempt(OPEN, List.of("ip", "route", "get", NatLab.WAN_B, "from", from, "iif", "wg0"))
                        .exitCode())
                .isNotZero();
    }

    private static boolean bothShow(String tunnel) {
        return nat.line(BEHIND_A, BEHIND_B).contains(tunnel)
                && nat.line(BEHIND_B, BEHIND_A).contains(tunnel);
    }

    private static LabTool.Outcome ping(String... arguments) {
        return nat.lab.attempt(
                BEHIND_A,
                Stream.concat(Stream.of("weft", "ping"), Stream.of(arguments)).toList());
    }
}
