package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.weft.agent.http.json.InviteJson;
import dev.weft.agent.http.json.InviteRequestJson;
import dev.weft.controlplane.EarlierVersion;
import dev.weft.controlplane.LongForm;
import dev.weft.lab.process.LabTool;
import dev.weft.lab.process.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The founder runs today's version and issues invites without end; node2, which enforces a rule, the previous one. */
@Tag("lab")
@Timeout(1_200)
@LongForm
class MixedVersionsCheckpointLabTest {
    /** These fill three checkpoints, so that the rules are not in the first part of a longer one. */
    private static final int INVITES_BEFORE_THE_RULES = 450;

    private static final int INVITES_AFTER_THE_RULES = 500;

    /** Every version writes a checkpoint among these. */
    private static final int INVITES_OVER_A_SLOW_LINK = 150;

    /** With these, more invites follow the rules than a chain of checkpoints can name. */
    private static final int INVITES_BEYOND_THE_LIMIT = 2_050;

    /** On a fast link, all parts of a checkpoint arrive before the agent has acted on the first. */
    private static final String SLOW_LINK = "add table inet slow;"
            + " add chain inet slow input { type filter hook input priority 0; };"
            + " add rule inet slow input udp dport 51821 meta length > 500 limit rate over 10/second burst 1 packets drop";

    private static final List<Integer> ALL = List.of(1, 2, 3);

    @Test
    void noDeniedPingIsAnsweredWhileCheckpointsAreWritten(@TempDir Path scratch) throws IOException {
        Launcher earlier = new Launcher(EarlierVersion.previous());
        try (LivingNetwork network = new LivingNetwork("checkpoints", 3, scratch)) {
            network.install(3, 1, false);
            network.runFromNowOn(earlier);
            network.install(2, 1, false);
            network.runFromNowOn(Launcher.find());
            network.await(3, "node2 answers", () -> network.mesh.pings(3, 2));
            invite(network, INVITES_BEFORE_THE_RULES);
            network.weft(1, "rules", "apply", network.file("deny node3 to node2", "deny node3 to node1"));
            network.weft(1, "name", "add", "nas", "192.168.1.20");
            network.awaitOpen(3, 2);
            network.awaitOpen(3, 1);

            Path answers = scratch.resolve("answers");
            List<Process> pings = List.of(ping(network, 1, answers), ping(network, 2, answers));
            Throwable refusal;
            try {
                invite(network, INVITES_AFTER_THE_RULES);
                network.settle(ALL);
                LabTool.run(network.lab.inNode(2, List.of("nft", SLOW_LINK)), "");
                invite(network, INVITES_OVER_A_SLOW_LINK);
                LabTool.run(network.lab.inNode(2, List.of("nft", "delete table inet slow")), "");
                network.settle(ALL);
                assertThat(count(answers))
                        .as("answers between the parts of a checkpoint")
                        .isZero();

                refusal = catchThrowable(() -> invite(network, INVITES_BEYOND_THE_LIMIT));
                network.settle(ALL);
                assertThat(pings).allMatch(Process::isAlive);
            } finally {
                pings.forEach(Process::destroy);
            }

            assertThat(count(answers)).as("answers to denied pings").isZero();
            assertThat(refusal).hasMessageContaining("limit of 2000");
            for (int node : ALL) {
                assertThat(network.weft(node, "rules")).contains("deny node3 to node2");
                assertThat(network.weft(node, "name")).contains("192.168.1.20");
            }
            assertThat(network.mesh.pings(1, 2)).isTrue();
        }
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
                "ping",
                "-n",
                "-i",
                "0.005",
                "-c",
                "100000",
                network.identity(to).meshIp4());
        return new ProcessBuilder(network.lab.inNode(3, command))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(answers.toFile()))
                .start();
    }
}
