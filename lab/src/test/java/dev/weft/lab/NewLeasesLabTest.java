package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.LongForm;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabTool;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All machines of a LAN get other addresses at once, so that none is where the others look for it. */
@Tag("lab")
class NewLeasesLabTest {
    private static final Duration MEETING_LIMIT = Duration.ofSeconds(10);
    private static final Duration SETTLED_LIMIT = Duration.ofSeconds(60);
    private static final List<Integer> ALL = IntStream.rangeClosed(1, Boolean.getBoolean("lab.long") ? 5 : 2)
            .boxed()
            .toList();
    private static final List<Integer> THREE = List.of(1, 2, 3);

    /** What a stock firewall does once Weft's ports are open. */
    private static final String FIREWALL = """
            nft 'add table inet host; add chain inet host in { type filter hook input priority 0; policy drop; }'
            for rule in 'iifname != eth0' 'ct state established,related' 'meta l4proto icmpv6' 'udp dport 51820-51821'; do
                nft "add rule inet host in $rule accept"
            done
            """;

    @Test
    @Tag("timing")
    void membersMeetAfterAPowerCut() {
        try (TestLab lan = lan(ALL)) {
            powerCut(lan, ALL, NewLeasesLabTest::newIpv4, "sysctl -qw net.ipv6.conf.eth0.disable_ipv6=1");
            assertAllPing(lan, ALL, "new IPv4 addresses");
        }
    }

    @Test
    @LongForm
    void swappedAddressesAreFoundWithoutBroadcasts() {
        try (TestLab lan = lan(ALL)) {
            powerCut(
                    lan,
                    ALL,
                    node -> lan.lab.node(node % ALL.size() + 1).address() + "/16",
                    "nft 'insert rule inet host in meta pkttype { broadcast, multicast } drop'");
            assertAllPing(lan, ALL, "swapped addresses");
        }
    }

    @Test
    @LongForm
    void ipv6AloneSuffices() {
        try (TestLab lan = lan(ALL)) {
            powerCut(lan, ALL, node -> "2001:db8:7::" + node + "/64 nodad", "");
            assertAllPing(lan, ALL, "IPv6 alone");
        }
    }

    @Test
    @LongForm
    void runningMembersMeetBesideAnExit() {
        try (TestLab lan = lan(THREE)) {
            sh(lan, 1, "ip route add default via 198.18.0.254; weft exit offer --yes");
            for (int node : List.of(2, 3)) {
                await(() -> weft(lan, node, "exit use node1").exitCode() == 0);
            }
            THREE.forEach(node -> sh(lan, node, "ip address flush dev eth0"));
            THREE.forEach(node -> sh(lan, node, "ip address add " + newIpv4(node) + " dev eth0"));
            Deadline clock = Deadline.unlimited();
            assertThat(lan.mesh.pingAllPairs(THREE, SETTLED_LIMIT)).allMatch(Mesh.Ping::answered);
            Figures.report("renumbered while running: all pairs ping after " + clock.elapsedMillis() + " ms");
        }
    }

    @Test
    @LongForm
    void membersThatAnswerNoBeaconAreLocatedByHand() throws IOException {
        try (TestLab lan = lan(THREE)) {
            for (String node : List.of("node2", "node3")) {
                Files.writeString(lan.folder.node(node).config().resolve("weft.toml"), "lanDiscovery = false\n");
            }
            renumber(lan, THREE, NewLeasesLabTest::newIpv4, "");
            lan.lab.start(THREE);
            await(() -> weft(lan, 2, "status").output().contains("weft locate"));
            assertThat(weft(lan, 1, "status --json").output()).contains("sent.beacon");
            assertThat(weft(lan, 2, "status --json").output()).doesNotContain("sent.beacon");

            assertThat(weft(lan, 2, "ping node1").output()).contains("weft locate node1 HOST");
            assertFails(lan, "node1 198.18.7.3", "node1 did not answer at UDP 198.18.7.3:51821");
            assertFails(lan, "node2 198.18.7.2", "is this machine");
            assertFails(lan, "node1 10.86.0.99", "inside the mesh");
            assertThat(sh(lan, 2, "weft locate node1 198.18.7.1")).contains("answered at 198.18.7.1:51821");
            assertThat(sh(lan, 2, "weft locate node3 198.18.7.3:51820 --json"))
                    .containsPattern("\"answered\" ?: ?true");
            assertAllPing(lan, THREE, "located by hand");

            assertFails(lan, "node1 198.18.7.3", "but its agent is heard from");
            sh(lan, 1, "weft revoke node3 --yes");
            assertFails(lan, "node3 198.18.7.3", "no longer a member");
        }
    }

    private static void assertFails(TestLab lan, String arguments, String message) {
        LabTool.Outcome outcome = weft(lan, 2, "locate " + arguments);
        assertThat(outcome.errors()).contains(message);
        assertThat(outcome.exitCode()).isOne();
    }

    private static String newIpv4(int node) {
        return "198.18.7." + node + "/16";
    }

    private static TestLab lan(List<Integer> nodes) {
        return new TestLab("leases", nodes.size(), TestLab.Start.AGENTS);
    }

    private static void powerCut(TestLab lan, List<Integer> nodes, IntFunction<String> address, String setup) {
        renumber(lan, nodes, address, setup);
        lan.lab.start(nodes);
    }

    private static void renumber(TestLab lan, List<Integer> nodes, IntFunction<String> address, String setup) {
        await(() -> lan.mesh.allAlive(nodes) && lan.mesh.sameView(nodes));
        nodes.forEach(lan.lab::cutPower);
        nodes.forEach(node -> sh(lan, node, """
                ip address flush dev eth0 scope global; ip neighbour flush all; ip address add %s dev eth0
                """.formatted(address.apply(node)) + FIREWALL + setup));
    }

    private static void assertAllPing(TestLab lan, List<Integer> nodes, String what) {
        Deadline clock = Deadline.unlimited();
        assertThat(lan.mesh.pingAllPairs(nodes, MEETING_LIMIT))
                .as(what)
                .isNotEmpty()
                .allMatch(Mesh.Ping::answered);
        Figures.report(what + ": all pairs of " + nodes.size() + " ping after " + clock.elapsedMillis() + " ms");
    }

    private static void await(BooleanSupplier condition) {
        assertThat(Deadline.of(SETTLED_LIMIT).eventually(condition)).isTrue();
    }

    private static LabTool.Outcome weft(TestLab lan, int node, String arguments) {
        return lan.lab.attempt(node, List.of(("weft " + arguments).split(" ", -1)));
    }

    private static String sh(TestLab lan, int node, String script) {
        LabTool.Outcome outcome = lan.lab.attempt(node, List.of("sh", "-ec", script));
        assertThat(outcome.exitCode()).as(outcome.errors()).isZero();
        return outcome.output();
    }
}
