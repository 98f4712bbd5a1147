package dev.weft.agent.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.world.Kind;
import dev.weft.agent.world.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** What {@code weft report} holds, and what it never does. */
@Stories
class ReportTest {
    private static final int PIECE_CHARACTERS = 12;

    @Test
    void noSecretAndNoNameIsInIt(WorldStage stage) throws IOException {
        Machine owner = stage.found(reporter(stage), "--network", "muellers");
        stage.pass(Duration.ofSeconds(2));
        Mesh.applyRules(owner, "tag payroll =", "allow tag:payroll to zanzibar port 22");
        Machine other = stage.join(stage.machine("quokka-two", Kind.PUBLIC), owner, "--tag", "payroll");
        Mesh.settle(stage, List.of(owner, other));
        Node node = WorldStage.node(owner);
        List<String> secrets = new ArrayList<>(List.of(
                find("PrivateKey = (\\S+)", owner.weft("guest", "add", "yolanda", "--output", "-")),
                find("(weft\\d-\\S+)", owner.weft("invite")),
                find("#(\\S+)", owner.weft("page", "--admin")),
                find("((?:[a-z]{5} ){8}[a-z]{5})", Files.readString(stage.phraseFile()))));
        stage.pass(Duration.ofSeconds(5));
        owner.weft("guest", "remove", "yolanda", "--yes");
        for (String key : List.of("identity", "control", "wireguard", "guests")) {
            secrets.add(Files.readString(node.paths().stateFolder().resolve("keys/" + key + ".key"))
                    .strip());
        }
        for (String file :
                List.of("coordinator/reader.token", "coordinator/tls.key", "weft-chat/token", "weft-chat/seal.key")) {
            secrets.add(Files.readString(Path.of("src/test/resources/dev/weft/agent/state-0.7", file))
                    .strip());
        }
        String log = owner.store("agent.log", String.join("\nreason=", secrets) + """

                HTTPS_PROXY=http://ann:hunter2@proxy.firma.example:3128 or ann:hunter2@10.0.0.1
                url=wss://relay.firma.example/hunter2 Authorization: Basic hunter2
                event=hook.failed reason="'/bin/pager' failed with exit code 22: no topic hunter2"
                yolanda and Quokka-Two were removed
                """);
        String[] names = {
            "zanzibar",
            "quokka",
            "muellers",
            "payroll",
            "yolanda",
            "firma",
            other.outerAddress().getHostAddress()
        };

        String running = owner.weft("report", "--log", log, "-");
        assertThat(running)
                .contains(
                        "2 alive",
                        "listenPort = 51820",
                        "were removed",
                        other.meshAddress().orElseThrow().getHostAddress());
        String real = owner.weft("report", "--log", log, "--real-names", "-");
        assertThat(real).contains(names);

        owner.set(Machine.Fault.KILLED, true);
        List<String> reports = new ArrayList<>(List.of(running));
        for (String secret : secrets.subList(0, 4)) {
            owner.configure("# hunter2", "mtu = \"" + secret + "\"", "name = \"" + secret + "!\"", secret);
            reports.add(owner.weft("report", "--log", log, "-"));
        }
        assertThat(reports.get(1)).contains("[settings-invalid]");
        reports.forEach(report -> assertThat(report).doesNotContainIgnoringCase(names));
        reports.add(real);
        for (String report : reports) {
            assertThat(report).doesNotContain("hunter2");
            for (String secret : secrets) {
                for (int start = 0; start + PIECE_CHARACTERS <= secret.length(); start++) {
                    assertThat(report).doesNotContainIgnoringCase(secret.substring(start, start + PIECE_CHARACTERS));
                }
            }
        }
    }

    @Test
    void itNeedsNeitherANetworkNorAnAgentNorALedger(WorldStage stage) throws IOException {
        Machine machine = reporter(stage);
        Path file = stage.files().resolve("report.txt");
        machine.weft("report", file.toString());
        assertThat(file).content().contains("[no-network]", "host name: <name-1>");
        assertThat(Mesh.says(machine, "report", file.toString())).contains("name a new file");

        stage.found(machine).set(Machine.Fault.PAUSED, true);
        assertThat(machine.weft("report", "-")).contains("== wg show wg0").doesNotContain("zanzibar");
        machine.set(Machine.Fault.KILLED, true);
        machine.weft("report", "-");

        Files.writeString(WorldStage.node(machine).paths().stateFolder().resolve("keys/identity.key"), "torn");
        String log = machine.store("agent.log", "the tunnel to quokka is down");
        assertThat(Mesh.says(machine, "report", "--log", log, "-"))
                .contains("[state-damaged]", "is taken for a name", "the tunnel to <name-")
                .doesNotContain("quokka");
    }

    /** The world's ip lists nothing. */
    private static Machine reporter(WorldStage stage) {
        Machine machine = stage.machine("zanzibar", Kind.PUBLIC);
        Node node = WorldStage.node(machine);
        node.install(
                "ip",
                (command, input) -> String.join(" ", command).matches("ip (address|(-6 )?rule|route show.*)")
                        ? "inet " + machine.outerAddress().getHostAddress()
                        : node.kernel().run(command, input));
        return machine;
    }

    private static String find(String form, String text) {
        return Pattern.compile(form)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError(text))
                .group(1);
    }
}
