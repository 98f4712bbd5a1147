package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.rules.RulesJson;
import dev.weft.agent.rules.RulesRequestJson;
import dev.weft.lab.process.LabTool;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The rules hold on a real agent from its first peer on, and when it cannot apply them. node1 has invited node2. */
@Tag("lab")
@Timeout(240)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FailClosedLabTest {
    @AutoClose
    private static LivingNetwork network;

    @BeforeAll
    static void join(@TempDir Path scratch) {
        network = new LivingNetwork("closed", 2, scratch);
        // A history that takes many datagrams, with the rules at its end.
        Random random = new Random(1);
        for (int version = 0; version < 60; version++) {
            sign("# " + new BigInteger(20_000, random).toString(36));
        }
        sign("allow node1 to all port 7001");
        String underlay = network.lab.node(2).address();
        network.install(
                2,
                1,
                false,
                "announceLocalAddresses = false",
                "endpoints = [\"" + underlay + ":51820\"]",
                "controlEndpoints = [\"" + underlay + ":51821\", \"" + underlay + ":7002\"]");
        network.settle(List.of(1, 2));
    }

    private static void sign(String text) {
        network.agent(1).post("/v1/rules", new RulesRequestJson(text, null, null), RulesJson.class);
    }

    @Test
    @Order(1)
    void announcedControlPortDoesNotBypassTheRules() {
        network.awaitOpen(1, 2, "7001/tcp", "7001/udp");
    }

    @Test
    @Order(2)
    void aJoiningMachineHasNoPeerBeforeItHasTheRules() {
        assertThat(network.log(2).lines().filter(line -> line.contains("plan.applied")))
                .first()
                .asString()
                .contains("set the access rules");
        assertThat(network.folder(2).state().resolve("joining")).doesNotExist();
    }

    @Test
    @Order(3)
    void anAgentThatCannotEnforceSaysSoFirstAndEndsIfARestartCanHelp() {
        withUnusable("nft", () -> {
            sign("deny node1 to node2 port 7001");

            network.awaitOpen(1, 2);
            assertThat(network.weft(2, "status")).startsWith("error").contains("cannot enforce the access rules");
            assertThat(network.agent(2).text("/metrics")).contains("\nweft_enforcement_failed 1");
            network.await(
                    1,
                    "the others know",
                    () -> network.status(1).warnings().stream()
                            .anyMatch(warning ->
                                    warning.text().contains("cannot apply revocations or access rules: node2")));
            assertThat(network.runs(2)).isTrue();

            withUnusable("ip", () -> network.await(2, "the agent ends", () -> !network.runs(2)));
        });
        assertThat(network.log(2)).contains("can no longer start programs");

        network.start(2);
        network.awaitOpen(1, 2, "7002/tcp", "7002/udp");
    }

    /** Covers a program, in node2 alone, with a file that cannot be started. */
    private static void withUnusable(String program, Runnable meanwhile) {
        String path = "\"$(readlink -f \"$(command -v " + program + ")\")\"";
        shell("echo '#!/nonexistent' >/etc/unusable && chmod +x /etc/unusable && mount --bind /etc/unusable " + path);
        try {
            meanwhile.run();
        } finally {
            shell("umount " + path);
        }
    }

    private static void shell(String script) {
        LabTool.Outcome outcome = network.lab.attempt(2, List.of("sh", "-c", script));
        assertThat(outcome.exitCode()).as(outcome.toString()).isZero();
    }
}
