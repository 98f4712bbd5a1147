package dev.weft.agent.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.agent.finding.Remedies;
import dev.weft.agent.hosts.HostsKeeper;
import dev.weft.agent.http.AgentServer;
import dev.weft.agent.instance.Service;
import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.testing.FakeAgentNode;
import dev.weft.agent.testing.FakeClock;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Snapshot;
import dev.weft.program.command.CliException;
import dev.weft.program.command.Remedy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class StartupTest {
    private final Path socket;
    private final Path hosts;
    private final List<String> progress = new ArrayList<>();
    private final List<String> waiting = new ArrayList<>();
    private boolean namesCome = true;

    /** A second passes whenever it is asked. */
    private final FakeClock clock = new FakeClock(1_000);

    StartupTest(@TempDir Path folder) {
        socket = folder.resolve("run/weft.sock");
        hosts = folder.resolve("hosts");
    }

    private void onProgress(String line) {
        progress.add(line);
        if (line.startsWith("members") && namesCome) {
            new HostsKeeper(hosts, socket, clock).update(Samples.snapshot());
        }
    }

    private Startup startup(String shown, String log) {
        Service service = new Service("office", new CommandRunner() {
            @Override
            public String run(List<String> command, String input) {
                return command.contains("show") ? shown : command.get(0).equals("journalctl") ? log : "";
            }

            @Override
            public boolean has(String program) {
                return true;
            }
        });
        return new Startup(service, socket, hosts, clock, this::onProgress, waiting::add);
    }

    @Test
    void aReturningMemberCountsNobodyWhomItHasNotHeard() {
        FakeAgentNode agent = new FakeAgentNode();
        agent.controlPlane.snapshot = Samples.snapshot(
                Samples.member(1, "cloud", MemberStatus.ALIVE),
                Samples.member(7, "home", MemberStatus.ALIVE),
                Samples.member(8, "laptop", MemberStatus.ALIVE));
        try (AgentServer server = AgentServer.start(agent, socket)) {
            assertThat(server).isNotNull();
            startup("ActiveState=active\nSubState=running\n", "").runAgain();
        }

        assertThat(progress.get(2)).startsWith("members     connected to 0 of 2 others");
    }

    @Test
    void progressIsReportedStepByStep() {
        try (AgentServer server = AgentServer.start(new FakeAgentNode(), socket)) {
            assertThat(server).isNotNull();
            startup("ActiveState=active\nSubState=running\n", "").run(Remedy.PERSON);
        }

        assertThat(progress).hasSize(3);
        assertThat(progress.get(0)).startsWith("service     weft@office runs after ");
        assertThat(progress.get(1)).startsWith("interface ").endsWith(" is up");
        assertThat(progress.get(2)).startsWith("members ");
    }

    @Test
    void missingNamesAreReported() {
        namesCome = false;
        try (AgentServer server = AgentServer.start(new FakeAgentNode(), socket)) {
            assertThat(server).isNotNull();
            startup("ActiveState=active\nSubState=running\n", "").run(Remedy.PERSON);
        }

        assertThat(progress).hasSize(4);
        assertThat(progress.get(3)).startsWith("names       not in " + hosts);
    }

    @Test
    void unreadableHostsFileDoesNotFailTheStart() throws IOException {
        namesCome = false;
        Files.createDirectory(hosts);
        try (AgentServer server = AgentServer.start(new FakeAgentNode(), socket)) {
            assertThat(server).isNotNull();
            startup("ActiveState=active\nSubState=running\n", "").run(Remedy.PERSON);
        }

        assertThat(progress).hasSize(4);
        assertThat(progress.get(3)).startsWith("names       cannot read " + hosts + ": ");
    }

    @Test
    void aMachineThatWasRefusedHasNotArrived() {
        FakeAgentNode agent = new FakeAgentNode();
        agent.controlPlane.note = "this machine was revoked";
        Snapshot member = agent.controlPlane.snapshot;
        agent.controlPlane.snapshot = new Snapshot(
                member.version(), member.self(), Snapshot.Standing.REVOKED, member.view(), member.reach(), Map.of());
        try (AgentServer server = AgentServer.start(agent, socket)) {
            assertThat(server).isNotNull();
            assertThatThrownBy(() -> startup("ActiveState=active\nSubState=running\n", "")
                            .run(Remedy.PERSON))
                    .isInstanceOfSatisfying(
                            CliException.class, e -> assertThat(e.remedy()).isEqualTo(Remedies.JOIN_AGAIN));
        }
        assertThat(progress).noneMatch(line -> line.startsWith("members"));
    }

    @Test
    void aLongFirstSyncShowsItsProgressAndIsGivenUpOnlyOnceItStalls() {
        FakeAgentNode agent = new FakeAgentNode();
        Snapshot member = agent.controlPlane.snapshot;
        agent.controlPlane.snapshot = new Snapshot(
                member.version(), member.self(), Snapshot.Standing.JOINING, member.view(), member.reach(), Map.of());
        AtomicLong entries = new AtomicLong();
        agent.controlPlane.entries = () -> Math.min(entries.addAndGet(1_000), 30_000);
        try (AgentServer server = AgentServer.start(agent, socket)) {
            assertThat(server).isNotNull();
            assertThatThrownBy(() -> startup("ActiveState=active\nSubState=running\n", "")
                            .run(Remedy.PERSON))
                    .hasMessageContaining("keeps trying");
        }

        assertThat(entries).hasValueGreaterThan(30_000);
        assertThat(waiting)
                .hasSizeGreaterThan(5)
                .anyMatch(line -> line.matches("Fetching the ledger: 2[0-9],000 entries so far …"));
    }

    @Test
    void aServiceThatDoesNotStartGivesItsReason() {
        assertThatThrownBy(
                        () -> startup("ActiveState=activating\nSubState=auto-restart\n", "weft: port 51820 is taken\n")
                                .run(Remedy.PERSON))
                .isInstanceOf(CliException.class)
                .hasMessage("the service weft@office does not start: port 51820 is taken");
        assertThat(progress).isEmpty();
    }
}
