package dev.weft.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.diagnosis.CloneWatch;
import dev.weft.agent.finding.Code;
import dev.weft.agent.http.AgentServer;
import dev.weft.agent.http.client.AgentClient;
import dev.weft.agent.http.json.MemberJson;
import dev.weft.agent.testing.FakeAgentNode;
import dev.weft.agent.testing.SamplePaths;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Observation;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What people type first: the status at a terminal, {@code weft ip} and {@code weft version}. */
class FirstCommandsTest {
    private final FakeAgentNode agent = new FakeAgentNode();
    private final Path folder;
    private final AgentClient client;

    @AutoClose
    final AgentServer server;

    FirstCommandsTest(@TempDir Path folder) {
        this.folder = folder;
        server = AgentServer.start(agent, folder.resolve("run/weft.sock"));
        client = new AgentClient(folder.resolve("run/weft.sock"));
    }

    @Test
    void aHealthyMachineSaysToWhomItIsConnectedAndNoMore() {
        agent.tunnels = Map.of(Samples.key(2), SamplePaths.relayed(Samples.key(3)));
        agent.findings = List.of(Code.BEHIND_NAT.found("this machine is behind an easy NAT"));

        assertThat(client.text("/v1/text/status?summary=true"))
                .contains("machine    node1, ", "connected  node2 (through node3)\n", "to do      nothing\n")
                .doesNotContain("standing", "digest", "gossip", "NAT");
        assertThat(CommandRun.print(folder, "status"))
                .contains("standing   member\n", "digest", "easy NAT [behind-nat]");
    }

    @Test
    void aRelayedMemberWithoutItsAgentIsNotSimplyConnected() {
        agent.controlPlane.snapshot = Samples.snapshot(
                Samples.member(1, "node1", MemberStatus.ALIVE),
                Samples.member(2, "node2", MemberStatus.DEAD),
                Samples.member(3, "node3", MemberStatus.ALIVE));
        agent.tunnels = Map.of(Samples.key(2), SamplePaths.relayed(Samples.key(3)));

        assertThat(client.text("/v1/text/status?summary=true"))
                .contains("agent down node2 (through node3)\n")
                .doesNotContain("connected");
        assertThat(CommandRun.print(folder, "members")).contains("relayed (node3) (agent down)");
    }

    @Test
    void aRestartIsNoFailure() {
        agent.controlPlane.snapshot = SamplePaths.seeing(MemberStatus.DEAD, Observation.Reason.RESTARTING, false);

        assertThat(client.text("/v1/text/status?summary=true"))
                .contains("restarting node2: its agent stopped in order to restart");
        assertThat(CommandRun.print(folder, "members")).containsPattern("node2 +restarting +up  ");
    }

    @Test
    void aRemedyIsNeverWrappedAndAPersonIsToldWhatToDo() {
        agent.findings = List.of(
                Code.EXIT_UNUSABLE.found("nothing reaches the internet"),
                Code.IPV6_BLOCKED.found("IPv6 does not get through"));

        assertThat(client.text("/v1/text/status?summary=true&sudo=true&width=50"))
                .contains("run here: sudo weft exit off\n", "to do      Accept IPv6")
                .doesNotContain("to do      nothing");
    }

    @Test
    void anAddressStandsAloneOnItsLine() {
        MemberJson second = client.get("/v1/members/node2", MemberJson.class);

        assertThat(CommandRun.print(folder, "ip"))
                .isEqualTo(client.get("/v1/members/node1", MemberJson.class).meshIp4() + "\n");
        assertThat(CommandRun.print(folder, "ip", "node2.weft")).isEqualTo(second.meshIp4() + "\n");
        assertThat(CommandRun.print(folder, "ip", "-6", "node2")).isEqualTo(second.meshIp6() + "\n");
        assertThat(CommandRun.in(folder, "ip", "nobody").exitCode()).isEqualTo(1);
    }

    @Test
    void anAgentOfAnotherVersionIsMentioned() {
        assertThat(CommandRun.print(folder, "version"))
                .contains("still runs version " + agent.version())
                .as("only a service can be restarted into another version")
                .doesNotContain("weft restart");
    }

    @ParameterizedTest
    @ValueSource(strings = {"status", "doctor", "config", "config set metered true", "revoke node2 --yes"})
    void anAgentBeforeThePreviousVersionHasToBeRestarted(String line) {
        agent.version = "0.7.0";

        CommandRun run = CommandRun.in(folder, line.split(" "));

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.out()).isEmpty();
        assertThat(run.err().lines())
                .containsExactly(
                        "weft: the agent still runs version 0.7.0, which is too old for this command: stop and start it");
    }

    @ParameterizedTest
    @ValueSource(strings = {"revoke node2 --yes", "share end friend --yes", "alert"})
    void aCommandThatThePreviousAgentCannotServeSaysSo(String line) {
        agent.version = "0.8.0";

        CommandRun run = CommandRun.in(folder, line.split(" "));

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("still runs version 0.8.0, which is too old for this command");
        assertThat(CommandRun.print(folder, "members")).contains("node2");
    }

    @Test
    void suchAnAgentCanStillBeNamedAndStopped() {
        agent.version = "0.7.0";

        assertThat(CommandRun.print(folder, "version")).contains("still runs version 0.7.0");
        assertThat(CommandRun.print(folder, "whoami")).startsWith("node1 ");
        assertThat(CommandRun.print(folder, "down")).startsWith("Took wg0 away.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.8.0", "0.8.0~git20270103122302.8506c957", "0.10.0"})
    void thePreviousVersionAndLaterOnesAreServed(String version) {
        agent.version = version;

        assertThat(CommandRun.print(folder, "members")).contains("node2");
    }

    @Test
    void adviceIsGivenOnce() {
        agent.findings = List.of(
                CloneWatch.findings(Samples.snapshot(), true).get(0),
                Code.RELAY_SILENT.found("nothing comes back from node2"),
                Code.RELAY_SILENT.found("nothing comes back from node3"));

        assertThat(client.text("/v1/text/status?summary=true"))
                .containsOnlyOnce("--new-identity")
                .containsOnlyOnce("On the relay");
    }
}
