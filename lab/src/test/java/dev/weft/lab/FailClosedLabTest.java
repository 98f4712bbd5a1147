package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.http.json.RevocationJson;
import dev.weft.agent.rules.EnforcementJson;
import dev.weft.agent.rules.RulesJson;
import dev.weft.agent.rules.RulesRequestJson;
import dev.weft.lab.process.LabTool;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * What happens in a network's ordinary life opens nothing, and the commands say what packets meet. The founder, node1,
 * has invited node2, as an admin, and node3.
 */
@Tag("lab")
@Timeout(240)
class FailClosedLabTest {
    private static final List<Integer> ALL = List.of(1, 2, 3);
    private static final String[] EVERY_PORT = {"7001/tcp", "7001/udp", "7002/tcp", "7002/udp"};

    @TempDir
    private static Path scratch;

    private static LivingNetwork network;

    @BeforeAll
    static void up() {
        network = new LivingNetwork("closed", ALL.size(), scratch);
        network.install(2, 1, true);
        network.install(3, 1, false);
    }

    @AfterAll
    static void down() {
        network.close();
    }

    @BeforeEach
    void lift() {
        network.heal();
        ALL.stream().filter(node -> !network.runs(node)).forEach(network::start);
        List.of(1, 2).forEach(node -> sign(node, ""));
        network.settle(ALL);
    }

    private static void sign(int node, String text) {
        network.agent(node).post("/v1/rules", new RulesRequestJson(text, null, null), RulesJson.class);
    }

    private static String apply(int node, String... lines) {
        return network.weft(node, "rules", "apply", network.file(lines));
    }

    private static void revoke(String id) {
        network.agent(1).post("/v1/revocations", Map.of("node", id), RevocationJson.class);
    }

    @Test
    void aReinstalledServerStaysClosedAndItsSignerIsTold() {
        sign(1, "allow node1 to node3 port 7001");
        String former = network.identity(3).id();

        network.install(3, 1, false);
        String answer = network.weft(1, "revoke", former);

        network.awaitOpen(1, 3, "7001/tcp", "7001/udp");
        network.await(
                2, "the tunnel is up", () -> !network.reachable(3, List.of(2)).isEmpty());
        assertThat(network.reachable(2, List.of(3))).isEmpty();
        assertThat(List.of(answer, network.weft(1, "status")))
                .allMatch(text -> text.contains("node3 has the name of another machine"));
        assertThat(network.weft(2, "explain", "node2", "--to", "node3:7001"))
                .contains("may not reach", "that machine's restrictions");

        String printed = network.file(network.weft(1, "rules"));
        assertThat(network.weft(1, "rules", "check", printed)
                        .lines()
                        .filter(line -> line.matches("(node1|all others) .*")))
                .as("what 'weft rules' prints means the same")
                .isNotEmpty()
                .allMatch(line -> line.endsWith("the same"));

        apply(1, "allow node2.weft to node3 port 7002/tcp");
        network.awaitOpen(2, 3, "7002/tcp");
        assertThat(network.weft(1, "status")).doesNotContain("has the name");
    }

    @Test
    void aJoiningMachineHasNoPeerBeforeItHasTheRules() {
        revoke(network.identity(3).id());
        // A history that takes many datagrams, with the rules at its end.
        Random random = new Random(1);
        for (int version = 0; version < 60; version++) {
            sign(1, "# " + new BigInteger(20_000, random).toString(36));
        }
        sign(1, "allow node1 to all");
        int before = network.log(3).length();

        network.install(3, 1, false);
        network.awaitOpen(1, 3, EVERY_PORT);

        assertThat(network.log(3).substring(before).lines().filter(line -> line.contains("plan.applied")))
                .first()
                .asString()
                .contains("set the access rules");
        assertThat(network.folder(3).state().resolve("joining")).doesNotExist();
    }

    @Test
    void aDenyInTheSettingsOutlivesARenameAndATypo() {
        try {
            network.configure(3, "[rules]", "deny = [\"node2.weft\"]");
            network.awaitOpen(1, 3, EVERY_PORT);
            network.awaitOpen(2, 3);
            assertThat(network.weft(1, "explain", "node2", "--to", "node3"))
                    .contains("node3 has rules of its own")
                    .doesNotContain("everything is open");

            network.configure(2, "name = \"harmless\"");
            network.stop(3);
            network.start(3);
            network.settle(ALL);
            network.awaitOpen(3, 2, EVERY_PORT);
            assertThat(network.reachable(2, List.of(3))).isEmpty();
            network.awaitOpen(1, 3, EVERY_PORT);

            network.configure(3, "[rules]", "deny = [\"harmles port 7002\"]");
            network.awaitOpen(2, 3, "7001/tcp", "7001/udp");
            assertThat(network.weft(3, "status")).contains("denies ALL members", "did you mean 'harmless'");
        } finally {
            network.configure(2);
            network.configure(3);
        }
    }

    @Test
    void announcedControlPortDoesNotBypassTheRules() {
        try {
            String underlay = network.lab.node(3).address();
            network.configure(
                    3,
                    "announceLocalAddresses = false",
                    "endpoints = [\"" + underlay + ":51820\"]",
                    "controlEndpoints = [\"" + underlay + ":51821\", \"" + underlay + ":7002\"]");

            sign(1, "allow node1 to node3 port 7001");

            network.awaitOpen(1, 3, "7001/tcp", "7001/udp");
        } finally {
            network.configure(3);
        }
    }

    @Test
    void strictRulesSignedAfterARestoreAreNotBeatenByOlderOpenOnes() {
        network.stop(2);
        StateCopy backup = network.backUp(2);
        network.start(2);
        for (int version = 0; version < 10; version++) {
            sign(2, "allow all to node2 # version " + version);
        }
        network.settle(ALL);
        network.stop(2);
        backup.restore();
        network.isolate(2);
        network.start(2);
        sign(2, "allow node1 to node2 port 7001");

        network.heal();
        network.settle(ALL);

        network.awaitOpen(1, 2, "7001/tcp", "7001/udp");
        assertThat(network.weft(2, "status")).contains("several versions of the rules of node2 apply at once");
        sign(2, "allow node1 to node2");
        network.awaitOpen(1, 2, EVERY_PORT);
    }

    @Test
    void aCommandNamesTheMachinesThatHaveNotConfirmed() {
        network.stop(3);
        network.await(1, "node3 is dead", () -> network.status(1).members().getOrDefault("dead", 0L) == 1);

        assertThat(apply(1, "deny node2 to all")).contains("of 3 machines; waiting for: ", "node3 (offline)");

        network.start(3);
        network.await(
                1,
                "all have confirmed",
                () -> network.agent(1)
                                .get("/v1/enforcement", EnforcementJson.class)
                                .inForce()
                        == 3);
        assertThat(network.reachable(2, List.of(1, 3))).isEmpty();
    }

    @Test
    void anAgentThatCannotEnforceSaysSoFirstAndEndsIfARestartCanHelp() {
        network.awaitOpen(2, 3, EVERY_PORT);
        withUnusable("nft", () -> {
            sign(1, "deny node2 to node3 port 7002");
            network.awaitOpen(2, 3);
            assertThat(network.weft(3, "status")).startsWith("error").contains("cannot enforce the access rules");
            assertThat(network.agent(3).text("/metrics")).contains("\nweft_enforcement_failed 1");
            network.await(
                    1,
                    "the others know",
                    () -> network.status(1).warnings().stream()
                            .anyMatch(warning ->
                                    warning.text().contains("cannot apply revocations or access rules: node3")));
            assertThat(network.runs(3)).isTrue();

            withUnusable("ip", () -> network.await(3, "the agent ends", () -> !network.runs(3)));
        });
        assertThat(network.log(3)).contains("can no longer start programs");

        network.start(3);
        network.awaitOpen(2, 3, "7001/tcp", "7001/udp");
    }

    /** Covers a program, in node3 alone, with a file that cannot be started. */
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
        LabTool.Outcome outcome = network.lab.attempt(3, List.of("sh", "-c", script));
        assertThat(outcome.exitCode()).as(outcome.toString()).isZero();
    }
}
