package dev.weft.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weft.agent.http.AgentServer;
import dev.weft.agent.testing.FakeAgentNode;
import dev.weft.program.command.ExitCode;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class DoctorCommandTest {
    private final Path folder;

    DoctorCommandTest(@TempDir Path folder) {
        this.folder = folder;
    }

    private JsonNode page() throws IOException {
        return new ObjectMapper()
                .readTree(CommandRun.in(folder, "doctor", "--json").out());
    }

    private static JsonNode finding(JsonNode page, String topic) {
        for (JsonNode finding : page.get("findings")) {
            if (finding.get("topic").textValue().equals(topic)) {
                return finding;
            }
        }
        throw new AssertionError("nothing about " + topic + " in " + page);
    }

    @Test
    void aNewMachineIsToldHowToBegin() throws IOException {
        JsonNode page = page();

        assertThat(finding(page, "network").get("text").textValue()).contains("weft init", "weft join");
        assertThat(finding(page, "java").get("state").textValue()).isEqualTo("fine");
    }

    @Test
    void settingsThatCannotBeReadAreInTheWay() throws IOException {
        Files.writeString(folder.resolve("weft.toml"), "mtu = 1\n");

        CommandRun run = CommandRun.in(folder, "doctor");

        assertThat(run.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(run.out()).contains("settings   trouble: ", "line 1: mtu cannot be 1");
        assertThat(run.err()).isEqualTo("weft: 1 problem found\n");
    }

    @Test
    void aTakenPortIsNamedWithItsSettingAndHolder() throws IOException {
        try (DatagramSocket other = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            Files.writeString(folder.resolve("weft.toml"), "listenPort = " + other.getLocalPort() + "\n");

            JsonNode ports = finding(page(), "ports");

            assertThat(ports.get("state").textValue()).isEqualTo("trouble");
            assertThat(ports.get("text").textValue())
                    .contains("UDP port " + other.getLocalPort(), "listenPort", "java (process ");
        }
    }

    @Test
    void aMemberWhoseAgentIsStoppedIsToldToStartIt() throws IOException {
        assertThat(CommandRun.in(folder, "init", "--network", "office").exitCode())
                .isZero();

        CommandRun run = CommandRun.in(folder, "doctor");

        assertThat(run.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(run.out()).contains("keys and ledger of office are intact", "trouble: not running; start it");
    }

    @Test
    void aRunningAgentTellsWhatItKnows() throws IOException {
        FakeAgentNode agent = new FakeAgentNode();
        agent.interfaceProblem = "no such device";
        try (AgentServer server = AgentServer.start(agent, folder.resolve("run/weft.sock"))) {
            JsonNode page = page();

            assertThat(server).isNotNull();
            assertThat(page.get("healthy").booleanValue()).isFalse();
            assertThat(finding(page, "interface").get("text").textValue()).isEqualTo("wg0: no such device");
            assertThat(finding(page, "members").get("text").textValue()).startsWith("2 alive, 1 dead");
        }
    }
}
