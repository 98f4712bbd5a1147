package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.LongForm;
import dev.weft.lab.process.LabTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Agents on hosts that have very many of something, beside one on an ordinary host. */
@Tag("lab")
@Timeout(400)
@LongForm
class CrowdedHostLabTest {
    private static final int ORDINARY = 1;
    private static final int ROUTES = 2;

    /** By node, from the second on. The routes lead to a router that does not exist, and nothing is sent there. */
    private static final List<Crowd> CROWDS = List.of(
            new Crowd("a million routes", 10, """
                    perl -e 'printf "route add 240.%d.%d.%d via 198.18.0.250 table %d\\n",
                        $ARGV[0] * 2 + ($_ >> 16), $_ >> 8 & 255, $_ & 255, $ARGV[0] % 2 ? 254 : 99 for 0 .. 99999' $0 | ip -batch -
                    """),
            new Crowd("500 links and 2,000 addresses", 1, """
                    perl -e 'print "link add veth$_ type veth peer name vethp$_\\n" for 1 .. 250;
                        printf "address add 198.19.%d.%d/32 dev veth1\\n", $_ >> 8, $_ & 255 for 1 .. 2000' | ip -batch -
                    """),
            new Crowd("10,000 firewall rules, a set of 100,000, and 200,000 lines of hosts", 1, """
                    perl -e 'print "table inet many { set blocked { type ipv4_addr; elements = { ",
                        join(",", map { 0xf0000000 + $_ } 1 .. 100000), " }; }\\nchain unused {\\n",
                        map({ "tcp dport $_ drop\\n" } 1 .. 10000), "}\\n}\\n"' | nft -f -
                    perl -e 'print "0.0.0.0 advertiser-$_.example\\n" for 1 .. 200000' >>/etc/hosts
                    """));

    /** The script runs once for each part, whose number is its {@code $0}. */
    private record Crowd(String name, int parts, String script) {}

    @Test
    void agentsStartAndRest() throws IOException {
        try (TestLab test = new TestLab("crowded", 1 + CROWDS.size(), TestLab.Start.AGENTS)) {
            Lab lab = test.lab;
            List<Integer> all =
                    IntStream.rangeClosed(1, 1 + CROWDS.size()).boxed().toList();
            lab.end(all, false);
            for (int node = ROUTES; node <= all.size(); node++) {
                Crowd crowd = CROWDS.get(node - ROUTES);
                for (int part = 0; part < crowd.parts; part++) {
                    run(lab, node, "sh", "-ec", crowd.script, Integer.toString(part));
                }
            }
            all.forEach(node -> lab.start(List.of(node)));
            run(lab, ORDINARY, "sleep", "25");
            List<Long> before = all.stream().map(node -> cpuMillis(lab, node)).toList();
            for (int third = 0; third < 3; third++) {
                run(lab, ORDINARY, "sleep", "20");
            }
            for (int node : all) {
                Figures.report("%s: %d ms of CPU until rest, %d ms in a minute of it, %d kB"
                        .formatted(
                                node == ORDINARY ? "an ordinary host" : CROWDS.get(node - ROUTES).name,
                                before.get(node - 1),
                                cpuMillis(lab, node) - before.get(node - 1),
                                residentKilobytes(lab, node)));
            }
            assertThat(residentKilobytes(lab, ROUTES)).isLessThan(residentKilobytes(lab, ORDINARY) * 6 / 5);
            all.forEach(node ->
                    assertThat(run(lab, node, "grep", "[.]weft", "/etc/hosts")).contains("node1.", "node2."));

            // What the agent remembers of the routes must not hide a change.
            run(lab, ROUTES, "ip", "route", "flush", "dev", "wg0");
            Eventually.holdsWithin(
                    Duration.ofSeconds(30),
                    () -> assertThat(test.mesh.pings(ROUTES, ORDINARY)).isTrue());
        }
    }

    private static String run(Lab lab, int node, String... command) {
        return LabTool.run(lab.inNode(node, List.of(command)), "");
    }

    private static long pid(Lab lab, int node) {
        return Objects.requireNonNull(lab.node(node).agent()).pid();
    }

    private static long cpuMillis(Lab lab, int node) {
        return ProcessHandle.of(pid(lab, node))
                .flatMap(agent -> agent.info().totalCpuDuration())
                .orElseThrow()
                .toMillis();
    }

    private static long residentKilobytes(Lab lab, int node) throws IOException {
        return Long.parseLong(Files.readString(Path.of("/proc/" + pid(lab, node) + "/status"))
                .replaceFirst("(?s).*VmRSS:\\s*(\\d+).*", "$1"));
    }
}
