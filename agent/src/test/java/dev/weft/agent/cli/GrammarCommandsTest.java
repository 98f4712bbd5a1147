package dev.weft.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.http.AgentServer;
import dev.weft.agent.http.view.Views;
import dev.weft.agent.testing.FakeAgentNode;
import dev.weft.agent.testing.MadeUpMesh;
import dev.weft.agent.testing.SampleLedger;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.routing.Gateway;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What all commands have in common, on the owner node1 with a real ledger. */
class GrammarCommandsTest {
    private static final IpPrefix LAN = IpPrefix.parse("192.168.1.0/24");

    private final FakeAgentNode agent = new FakeAgentNode();
    private final MadeUpMesh mesh = new MadeUpMesh("lab", "node1", SampleLedger.START);
    private final Path folder;

    @AutoClose
    final AgentServer server;

    GrammarCommandsTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        int second = mesh.join("node2");
        int third = mesh.join("node3", new JoinTerms(List.of("ci"), 0));
        mesh.run(FeatureLevel.CURRENT, second);
        mesh.state(second, Gateway.TOPIC, Gateway.KEY, new Gateway(Samples.key(22), 51825, Samples.EVERY_GUEST));
        mesh.add(new Guest("phone", Samples.key(9), 7, mesh.id(second), null, List.of(), false));
        mesh.route(second, Offer.EXIT);
        mesh.state(third, Offer.OFFERED, Offer.EXIT_KEY, Offer.EXIT);
        Files.writeString(folder.resolve("rules"), "allow node1 to node2 port 22\n");
        server = AgentServer.start(agent, folder.resolve("run/weft.sock"));
    }

    private CommandRun run(String line) {
        agent.controlPlane.follow(mesh);
        return CommandRun.in(folder, line.replace("FOLDER", folder.toString()).split(" ", -1));
    }

    private String print(String line) {
        CommandRun run = run(line);
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out();
    }

    @ParameterizedTest
    @ValueSource(strings = {"members", "role", "rules", "route", "exit", "guest", "name", "plane", "ledger"})
    void listDoesWhatTheBareNounDoes(String noun) {
        assertThat(print(noun + " list")).isNotBlank().isEqualTo(print(noun));
        assertThat(print(noun + " list --json"))
                .startsWith("{")
                .isEqualTo(CommandRun.print(folder, noun, "--json"))
                .isEqualTo(CommandRun.print(folder, noun, "--json", "list"));
    }

    @Test
    void optionWithAValueMayPrecedeList() {
        assertThat(print("ledger --limit 1 list"))
                .isEqualTo(print("ledger --limit 1"))
                .isNotEqualTo(print("ledger"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            route add 192.168.1.0/24                        | 192.168.1.0/24 via node1: none -> approved
            exit offer                                      | exit via node1: none -> approved
            exit approve node3                              | exit via node3: not approved -> approved
            route remove node2 exit                         | exit via node2: approved -> not approved
            guest add anna --via node2 --output FOLDER/anna | anna: none -> valid via node2
            guest renew phone --expires 2d                  | , until 2027-01-17
            guest set phone --tag family                    | -> valid via node2, tagged family
            guest remove phone                              | -> none
            name add nas 192.168.1.20                       | nas: none -> 192.168.1.20
            rules apply FOLDER/rules                        | node1 to node2: all ports -> port 22
            """)
    void dryRunShowsTheChangeAndSignsNothing(String line, String change) {
        View before = mesh.view();

        assertThat(print(line + " --dry-run --yes")).contains(change).endsWith("Nothing was signed.\n");
        assertThat(print(line + " --dry-run --json")).contains("\"changes\"", "\"before\"");

        assertThat(mesh.view()).isEqualTo(before);
        assertThat(folder.resolve("anna")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "route add 192.168.1.1/24",
                "route approve node2 192.168.1.0/24",
                "exit remove nobody",
                "guest add phone --via node2",
                "guest add anna --via node2 --exit --expires 999w",
                "guest add anna --via node2 --endpoint host:port",
                "guest add anna --via node2 --output FOLDER/rules",
                "guest add anna --via node2 --output FOLDER/missing/anna",
                "guest remove nobody",
                "name add node2 192.168.1.20",
                "name remove nas"
            })
    void dryRunFailsAsTheChangeWould(String line) {
        CommandRun dry = run(line + " --dry-run");

        assertThat(dry.exitCode()).isNotZero();
        assertThat(dry).isEqualTo(run(line));
    }

    @Test
    void dryRunKnowsTheLimitsOfTheSigner() {
        assertThat(run("rules apply --trial 99w --dry-run FOLDER/rules").err()).contains("a trial can last at most");
    }

    @Test
    void changeIsMadeWithAndWithoutYes() {
        print("name add nas 192.168.1.20 --yes");
        assertThat(print("name remove nas --dry-run")).contains("nas: 192.168.1.20 -> none");
        assertThat(print("name")).contains("nas.weft");

        assertThat(print("name remove nas")).doesNotContain("nas.weft");
    }

    @Test
    void unusedRouteOrExitDoesNotStandBy() {
        mesh.state(3, Offer.OFFERED, "192.168.1.0/24", new Offer(LAN, LAN, true));

        assertThat(print("route approve node3 192.168.1.0/24"))
                .containsPattern("192.168.1.0/24 +node3 +pending")
                .containsPattern("exit +node2 +available");
        assertThat(print("route add 192.168.1.0/24")).containsPattern("192.168.1.0/24 +node3 +standby");
    }

    @Test
    void membersFitATerminalAndShowTheirTags() {
        assertThat(print("members")).containsPattern("node3 .* ci\n").isEqualTo(print("members --wide"));

        String narrow = new CommandText().of(Views.members(agent), 80, false);

        assertThat(narrow).containsPattern("node3 .* ci\n").contains("(--wide shows MESH IPV6");
        assertThat(narrow.lines()).allMatch(line -> line.length() <= 80);
    }
}
