package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.decision.json.InviteJson;
import dev.weft.agent.decision.json.InviteRequestJson;
import dev.weft.agent.rules.RulesJson;
import dev.weft.agent.rules.RulesRequestJson;
import dev.weft.controlplane.EarlierVersion;
import dev.weft.controlplane.LongForm;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.lab.process.LabTool;
import dev.weft.lab.process.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A network with long chains of the previous version's checkpoints is upgraded, while node3 tries what the rules deny.
 */
@Tag("lab")
@Timeout(1_200)
@LongForm
class MixedVersionsCheckpointLabTest {

    /** The previous version needs several checkpoints to name these. */
    private static final int INVITES_FOR_A_CHAIN = 320;

    private static final int LAPTOP = 4;

    /** On a fast link, all parts of a checkpoint arrive before the agent has acted on the first. */
    private static final String SLOW_LINK = "add table inet slow;"
            + " add chain inet slow input { type filter hook input priority 0; };"
            + " add rule inet slow input udp dport 51821 meta length > 500 limit rate over 10/second burst 1 packets drop";

    private static final List<Integer> ALL = List.of(1, 2, 3, LAPTOP);

    @ParameterizedTest(name = "the owner first: {0}")
    @ValueSource(booleans = {true, false})
    void noDeniedPingIsAnsweredDuringTheUpgrade(boolean isOwnerFirst, @TempDir Path scratch) throws IOException {
        Launcher earlier = new Launcher(EarlierVersion.previous());
        try (LivingNetwork network = new LivingNetwork("checkpoints", LAPTOP, scratch, earlier)) {
            List.of(2, 3, LAPTOP).forEach(node -> network.install(node, 1, false));
            network.await(3, "the laptop answers", () -> network.mesh.pings(3, LAPTOP));
            denyNode3(network, 7_001);
            List.of(1, 2, LAPTOP).forEach(node -> network.awaitOpen(3, node));
            Path answers = scratch.resolve("answers");
            List<Process> pings =
                    List.of(ping(network, 1, answers), ping(network, 2, answers), ping(network, LAPTOP, answers));
            try {
                network.stop(LAPTOP);
                denyNode3(network, 7_002);
                invite(network, INVITES_FOR_A_CHAIN);
                network.weft(1, "name", "add", "nas", "192.168.1.20");

                network.runFromNowOn(Launcher.find());
                if (!isOwnerFirst) {
                    restart(network, 2, 3);
                    overASlowLink(network, 2, () -> {
                        denyNode3(network, 7_003);
                        invite(network, INVITES_FOR_A_CHAIN);
                    });
                }
                restart(network, 1, 1);
                denyNode3(network, 7_004);
                invite(network, LedgerLimits.MAX_ENTRIES_BESIDE_OLDER);
                network.await(
                        1,
                        "its own kind of checkpoint",
                        () -> network.weft(1, "ledger", "--kind", "checkpoint").contains("apart from decisions"));
                network.await(
                        1,
                        "it names the laptop",
                        () -> network.agent(1).text("/v1/status").contains("may no longer reach"));
                denyNode3(network, 7_005);
                network.await(
                        2,
                        "the rules arrive",
                        () -> network.agent(2).text("/v1/rules").contains("7005"));
                if (isOwnerFirst) {
                    restart(network, 2, 3);
                }

                overASlowLink(network, LAPTOP, () -> {
                    network.runFromNowOn(earlier);
                    network.start(LAPTOP);
                    network.await(
                            LAPTOP,
                            "it has synced with an upgraded member",
                            () -> network.log(LAPTOP).contains("began to run Weft"));
                    assertThat(network.agent(LAPTOP).text("/v1/rules"))
                            .as("it is at worst stale")
                            .contains("port 700");
                    network.runFromNowOn(Launcher.find());
                    restart(network, LAPTOP);
                });
                network.settle(ALL);
                assertThat(pings).allMatch(Process::isAlive);
            } finally {
                pings.forEach(Process::destroy);
            }

            assertThat(count(answers)).as("answers to denied pings").isZero();
            for (int node : ALL) {
                assertThat(network.weft(node, "rules")).contains("7005").doesNotContain("7004");
                assertThat(network.weft(node, "name")).contains("192.168.1.20");
            }
            assertThat(network.mesh.pings(1, 2)).isTrue();
        }
    }

    /** The port tells the versions apart. */
    private static void denyNode3(LivingNetwork network, int port) {
        String rules = "allow all to all\ndeny node3 to all\ndeny node2 to node1 port " + port;
        network.agent(1).post("/v1/rules", new RulesRequestJson(rules, null, null), RulesJson.class);
    }

    private static void restart(LivingNetwork network, int... nodes) {
        for (int node : nodes) {
            network.stop(node);
            network.start(node);
        }
    }

    private static void overASlowLink(LivingNetwork network, int node, Runnable work) {
        LabTool.run(network.lab.inNode(node, List.of("nft", SLOW_LINK)), "");
        work.run();
        LabTool.run(network.lab.inNode(node, List.of("nft", "delete table inet slow")), "");
    }

    private static void invite(LivingNetwork network, int invites) {
        for (int i = 0; i < invites; i++) {
            network.agent(1).post("/v1/invites", new InviteRequestJson(600L, 1, false), InviteJson.class);
        }
    }

    private static long count(Path answers) throws IOException {
        return Files.readAllLines(answers).stream()
                .filter(line -> line.contains("bytes from"))
                .count();
    }

    private static Process ping(LivingNetwork network, int to, Path answers) throws IOException {
        List<String> command = List.of(
                "ping", "-n", "-i", "0.01", "-c", "100000", network.identity(to).meshIp4());
        return new ProcessBuilder(network.lab.inNode(3, command))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(answers.toFile()))
                .start();
    }
}
