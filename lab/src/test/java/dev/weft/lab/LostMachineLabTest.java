package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.decision.json.InviteJson;
import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.decision.json.RolesJson;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.controlplane.LongForm;
import dev.weft.controlplane.identity.RecoveryPhrase;
import dev.weft.lab.process.LabTool;
import dev.weft.lab.process.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The commands of docs/3-how-to/lost-machine.md on real agents. node1 is the founder, and the network's rules leave
 * only port 7001 of node3 open.
 */
@Tag("lab")
@Timeout(420)
@LongForm
class LostMachineLabTest {
    private static final String RULE = "allow all to node3 port 7001";
    private static final String[] ONLY_7001 = {"7001/tcp", "7001/udp"};
    private static final String[] EVERY_PORT = {"7001/tcp", "7001/udp", "7002/tcp", "7002/udp"};

    private static final String SINCE = "\"yesterday 18:00\"";
    private static final Pattern BLOCK = Pattern.compile("(?s)```(\\w*)\n(.*?)```");

    /** Each constant is a command of the page, and is run below. */
    private enum Documented {
        NEW_PHRASE("weft recover --new-phrase"),
        INVITE_OWNER("weft invite --owner"),
        PROMOTE("weft role set node2 owner"),
        REPLACE("weft replace node1"),
        REVOKE("weft revoke node4"),
        REVOKE_DEAD("weft revoke --dead-for 30d --dry-run"),
        RECOVER("weft recover node1 node2"),
        REVOKE_STOLEN("weft revoke node3 --since " + SINCE),
        RECOVER_STOLEN("weft recover node1 --since " + SINCE);

        final String line;

        Documented(String line) {
            this.line = line;
        }
    }

    @TempDir
    private Path scratch;

    private static String refused(LivingNetwork network, int node, String command) {
        LabTool.Outcome outcome = network.lab.attempt(node, List.of("sh", "-c", command));
        assertThat(outcome.exitCode()).as(outcome.toString()).isNotZero();
        return outcome.errors();
    }

    private static String shell(LivingNetwork network, int node, String command) {
        LabTool.Outcome outcome = network.lab.attempt(node, List.of("sh", "-c", command));
        assertThat(outcome.exitCode()).as(outcome.toString()).isZero();
        return outcome.errors() + outcome.output();
    }

    private static String token(String output) {
        return output.lines()
                .filter(line -> line.matches("weft[0-9]-.*"))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> owners(LivingNetwork network, int node) {
        return network.agent(node).get("/v1/roles", RolesJson.class).owners().stream()
                .map(NamedNodeJson::name)
                .toList();
    }

    /** Waits for one view in which exactly these machines are alive, each with exactly the others as peers. */
    private static void awaitMesh(LivingNetwork network, Integer... nodes) {
        for (int node : nodes) {
            network.await(node, "node" + node + " sees " + List.of(nodes) + " and nobody else", () -> {
                StatusJson status = network.status(node);
                return status.node().standing().equals("member")
                        && Objects.equals(status.members().get("alive"), (long) nodes.length)
                        && Objects.equals(status.members().get("suspect"), 0L)
                        && Objects.equals(status.members().get("dead"), 0L)
                        && shell(network, node, "wg show all peers").lines().count() == nodes.length - 1;
            });
        }
        network.settle(List.of(nodes));
    }

    @Test
    void thePageHasTheCommandsThatAreRunHereAndNoOthers() throws IOException {
        assertThat(BLOCK.matcher(Files.readString(Path.of("../docs/3-how-to/lost-machine.md")))
                        .results()
                        // A block of text shows output.
                        .filter(block -> !block.group(1).equals("text"))
                        .flatMap(block -> block.group(2).lines()))
                .containsExactlyElementsOf(Stream.of(Documented.values())
                        .map(command -> command.line)
                        .toList());
    }

    @Test
    void aSecondOwnerStandsInForTheFounderAndReplacesIt() throws IOException {
        try (LivingNetwork network = new LivingNetwork("standin", 4, scratch)) {
            network.enrol(2, token(shell(network, 1, Documented.INVITE_OWNER.line)));
            network.start(2);
            network.install(3, 1, false);
            network.install(4, 1, false);
            network.weft(1, "rules", "apply", network.file(RULE, "deny node3 to node1"));
            String open = network.agent(1)
                    .post("/v1/invites", Map.of(), InviteJson.class)
                    .name();
            network.settle(List.of(1, 2, 3, 4));
            assertThat(owners(network, 3)).containsExactly("node1", "node2");
            network.awaitOpen(2, 3, ONLY_7001);
            StatusJson.NodeJson founder = network.identity(1);
            ClosedPortWatch watch = new ClosedPortWatch(network, 2, 3, scratch);
            network.powerOff(1);
            network.powerOff(4);

            network.weft(2, "invite", "withdraw", open);
            network.await(
                    2,
                    "node1 and node4 are dead",
                    () -> Objects.equals(network.status(2).members().get("dead"), 2L));
            network.await(2, "node4 has been dead for a second", () -> {
                String preview = shell(network, 2, Documented.REVOKE_DEAD.line.replace("30d", "1s"));
                return preview.contains("Revoke these members") && preview.contains("node4");
            });
            assertThat(shell(network, 2, Documented.REVOKE_DEAD.line)).contains("No member");
            shell(network, 2, Documented.REVOKE.line);
            String replacement = token(shell(network, 2, Documented.REPLACE.line));
            awaitMesh(network, 2, 3);
            network.awaitOpen(2, 3, ONLY_7001);

            network.enrol(1, replacement, "name = \"reinstalled\"");
            network.start(1);
            network.await(
                    3, "the replacement is an owner", () -> owners(network, 3).equals(List.of("node2", "node1")));
            awaitMesh(network, 1, 2, 3);
            assertThat(network.status(1).node())
                    .extracting(StatusJson.NodeJson::name, StatusJson.NodeJson::meshIp4, StatusJson.NodeJson::meshIp6)
                    .containsExactly("node1", founder.meshIp4(), founder.meshIp6());
            network.stop(1);
            network.start(1);
            network.awaitOpen(2, 1, EVERY_PORT);
            network.awaitOpen(3, 1);
            watch.finish();

            Path rules = Files.writeString(
                    scratch.resolve("edited.rules"), network.weft(2, "rules").replace("7001", "7002"));
            network.weft(2, "rules", "apply", rules.toString());
            network.awaitOpen(1, 3, "7002/tcp", "7002/udp");
            assertThat(network.weft(3, "rules")).contains("Signed by node2").doesNotContain("7001");
            assertThat(network.weft(1, "role", "set", "node3", "admin")).containsPattern("admins +node3");
            assertThat(refused(network, 3, "weft revoke node2")).contains("only be revoked by an owner");

            shell(
                    network,
                    2,
                    Documented.REVOKE_STOLEN.line.replace(SINCE, Instant.now().toString()));
            awaitMesh(network, 1, 2);
        }
    }

    @Test
    void thePhraseTakesTheNetworkBackFromAThief() throws IOException {
        RecoveryPhrase phrase = RecoveryPhrase.random(new Random(32));
        Path paper = Files.writeString(scratch.resolve("phrase"), phrase.reveal());
        try (LivingNetwork network = new LivingNetwork("theft", 5, scratch, Launcher.find(), phrase)) {
            network.install(2, 1, true);
            network.install(3, 2, false);
            network.install(4, 1, false);
            network.weft(1, "rules", "apply", network.file(RULE));
            awaitMesh(network, 1, 2, 3, 4);
            Instant stolenAt = Instant.now();

            network.install(5, 1, true);
            network.weft(1, "rules", "apply", network.file());
            network.settle(List.of(1, 2, 3, 4, 5));
            network.weft(1, "revoke", "node2", "--cut", "1");
            network.weft(1, "revoke", "node4");
            for (int node : List.of(2, 3, 4)) {
                network.await(
                        node,
                        "node" + node + " is revoked",
                        () -> network.status(node).node().standing().equals("revoked"));
            }
            network.stop(2);
            network.lab.start(List.of(2));
            network.await(
                    2,
                    "node2 has started as a revoked machine",
                    () -> network.log(2).contains("standing=REVOKED"));
            network.stop(4);

            String recover = Documented.RECOVER_STOLEN.line.replace(SINCE, stolenAt.toString());
            assertThat(refused(
                            network,
                            3,
                            "echo " + RecoveryPhrase.random(new Random(33)).reveal() + " | " + recover))
                    .contains("another network");
            assertThat(shell(network, 3, recover + " --dry-run < '" + paper + "'"))
                    .containsPattern("member +node1 .* -> out")
                    .containsPattern("member +node5 .* -> out")
                    .containsPattern("member +node2 .*: out -> ")
                    .contains("Nothing was signed");
            assertThat(network.status(3).node().standing()).isEqualTo("revoked");
            // The thief has opened every port, and the recovery must close them before it brings the tunnels back.
            network.awaitOpen(2, 3);
            ClosedPortWatch watch = new ClosedPortWatch(network, 2, 3, scratch);
            shell(network, 3, recover + " < '" + paper + "'");
            network.await(
                    2,
                    "node2 is a member again",
                    () -> network.status(2).node().standing().equals("member"));
            network.lab.start(List.of(4));

            awaitMesh(network, 2, 3, 4);
            assertThat(owners(network, 4)).containsExactly("node3");
            assertThat(network.status(4).node().meshIp4())
                    .isEqualTo(network.identity(4).meshIp4());
            network.awaitOpen(2, 3, ONLY_7001);
            network.awaitOpen(4, 3, ONLY_7001);
            network.awaitOpen(1, 3);
            network.awaitOpen(5, 3);
            watch.finish();
            assertThat(network.log(3)).doesNotContain(phrase.reveal().substring(0, 11));
        }
    }
}
