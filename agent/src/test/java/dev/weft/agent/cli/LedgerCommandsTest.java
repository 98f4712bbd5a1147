package dev.weft.agent.cli;

import static dev.weft.agent.cli.text.TimeText.local;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.http.AgentServer;
import dev.weft.agent.testing.FakeAgentNode;
import dev.weft.agent.testing.MadeUpMesh;
import dev.weft.agent.testing.SampleLedger;
import dev.weft.program.command.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** {@code weft explain} and {@code weft ledger} over a real socket. */
class LedgerCommandsTest {
    private final FakeAgentNode agent = new FakeAgentNode();
    private final Path folder;

    @AutoClose
    final AgentServer server;

    LedgerCommandsTest(@TempDir Path folder) {
        this.folder = folder;
        agent.controlPlane.snapshot = SampleLedger.snapshot(agent.controlPlane.ledger);
        this.server = AgentServer.start(agent, folder.resolve("run/weft.sock"));
    }

    private String print(String... arguments) {
        return CommandRun.print(folder, arguments);
    }

    private JsonNode json(String... arguments) throws IOException {
        return new ObjectMapper().readTree(print(arguments));
    }

    @Test
    void anExplanationEndsWithTheStateAndThePeer() {
        List<String> lines = print("explain", "node2", "--all").lines().toList();
        String suspicion = agent.controlPlane.ledger.self().shortText() + "/4";

        assertThat(lines).hasSize(13);
        assertThat(lines.get(0)).matches("TIME +ENTRY +SIGNED");
        assertThat(lines.get(2)).endsWith("  it joined, invited by node1");
        assertThat(lines.get(4))
                .startsWith(local("2026-01-02T03:04:09Z  ") + suspicion)
                .endsWith("  node1 pinged it, and its host refused");
        assertThat(lines.get(9))
                .isEqualTo(local("2026-01-02T03:04:09Z  aaaaaaaa/3  this machine recreated its WireGuard peer"));
        assertThat(lines.get(5))
                .startsWith(local("2026-01-02T03:04:10Z  ") + suspicion)
                .endsWith("  node1 could not reach it (host refused for 1000 ms)");
        assertThat(lines.get(6)).endsWith("  node1 declared it dead, based on one suspicion: " + suspicion);
        assertThat(lines.get(11)).isEqualTo(local("node2 is dead (since 2026-01-02T03:04:11Z)."));
        assertThat(lines.get(12)).isEqualTo("Its agent does not answer, and its tunnel still responds.");
    }

    @Test
    void explanationIsAvailableAsJson() throws IOException {
        assertThat(json("explain", "node2", "--json").get("entries").get(5).get("cites"))
                .hasSize(1);
    }

    @Test
    void explainFailsForAnUnknownMember() {
        CommandRun run = CommandRun.in(folder, "explain", "no body?");
        assertThat(run.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(run.err()).contains("'no body?'", "weft members");
    }

    @Test
    void ledgerEntriesArePrintedAsTextAndJson() throws IOException {
        List<String> lines = print("ledger").lines().toList();
        assertThat(lines).hasSize(8);
        assertThat(lines.get(0)).matches("TIME +AUTHOR +ENTRY +KIND +WHAT");
        assertThat(lines.get(7)).contains("  node1   ", "  dead  ").contains("marked node2 as offline");

        assertThat(print("ledger", "--author", "node1", "--kind", "suspected").lines())
                .hasSize(2);
        assertThat(print("ledger", "--limit", "2")).contains("  suspected  ", "(5 older entries are not shown");
        assertThat(json("ledger", "--json").get("entries")).hasSize(7);
        String third =
                json("ledger", "--json").get("entries").get(2).get("entry").asString();
        assertThat(print("ledger", "--after", third).lines()).hasSize(5);
        assertThat(print("ledger", "--after", third, "--limit", "1")).contains("(more follow: --after ");
    }

    @Test
    void ledgerShowsTheMembersAtAPastTime() throws IOException {
        assertThat(print("ledger", "--at", "2026-01-02T04:04:10+01:00"))
                .containsPattern("node1 +alive")
                .containsPattern("node2 +suspect +- ");
        assertThat(json("ledger", "--at", "2026-01-02T03:04:11Z", "--json").get("members"))
                .hasSize(2);
        assertThat(print("ledger", "--at", "2025-01-01T00:00:00Z"))
                .isEqualTo(local("the network had no members at 2025-01-01T00:00:00Z\n"));
    }

    @Test
    void aPartitionIsShownFromThisSideAndTheOtherSideIsNamed() throws IOException {
        MadeUpMesh mesh = new MadeUpMesh("lab", "node1", Instant.parse("2026-01-02T03:04:05.300Z"));
        var _ = mesh.join("node2") + mesh.join("node3");
        Instant split = mesh.cutOffThirdAndHeal();
        agent.controlPlane.ledger = mesh.copy();
        assertThat(print("ledger", "--at", split.toString()))
                .containsPattern("node2 +dead")
                .contains("This machine's journal does not cover that time for node2, node3.")
                .doesNotContain("saw it differently");
        assertThat(json("ledger", "--at", split.toString(), "--json").get("unseen"))
                .hasSize(2);
        agent.planes.journal = mesh.journalOfSplit(split);

        // The time as the list shows it, without its milliseconds.
        assertThat(print("ledger", "--at", local(split.toString())))
                .containsPattern("node1 +alive")
                .containsPattern("node2 +alive")
                .containsPattern("node3 +dead")
                .endsWith("learned that only later:\n  node1 was dead for node3\n  node2 was dead for node3\n");
        assertThat(json("ledger", "--at", split.toString(), "--json").get("disputes"))
                .hasSize(2);
    }

    @Test
    void prunedHistoryIsReportedAsIncomplete() throws IOException {
        agent.controlPlane.ledger = SampleLedger.pruned();
        String past = print("ledger", "--at", "2026-01-02T03:04:11Z");
        assertThat(past)
                .containsPattern("node1 +alive")
                .doesNotContainPattern("node2 +alive")
                .contains(local("The history before 2026-01-02T03:04:14Z is incomplete."))
                .endsWith("Members whose status at that time is no longer known: node2.\n");
        assertThat(print("ledger", "--at", "2026-01-02T03:04:13Z"))
                .containsPattern("node2 +alive")
                .contains(local("before 2026-01-02T03:04:14Z is incomplete"), "The statuses above are not affected.");
        assertThat(print("ledger", "--at", "2026-01-02T03:04:14Z")).doesNotContain("incomplete");
        JsonNode json = json("ledger", "--at", "2026-01-02T03:04:11Z", "--json");
        assertThat(json.get("unknown")).hasSize(1);
        assertThat(json.get("wholeSince").asString()).isEqualTo("2026-01-02T03:04:14Z");

        assertThat(print("explain", "node2", "--all"))
                .contains(local("(the history before 2026-01-02T03:04:14Z is incomplete"));
        assertThat(print("explain", "node1", "--all")).doesNotContain("incomplete");
    }

    @Test
    void ledgerIsFilteredByNameTopicAndTime() {
        assertThat(print("ledger", "--about", "node2", "--topic", "availability,routes", "--no-routine")
                        .lines())
                .hasSize(2)
                .last()
                .asString()
                .endsWith("marked node2 as offline");
        String third = local("2026-01-02T03:04:07Z");
        assertThat(print("ledger", "--since", third, "--until", third).lines())
                .hasSize(2)
                .last()
                .asString()
                .endsWith("for one machine, valid until " + local("2026-01-02T04:04:05Z"));
        assertThat(print("ledger", "--topic", "phones")).isEqualTo("no entry matches\n");
    }

    @Test
    void hintBelowTheLedgerLeadsToOlderEntries() {
        String before = print("ledger", "--limit", "5").replaceFirst("(?s).*--before (\\S+)\\)\n", "$1");
        assertThat(print("ledger", "--before", before).lines()).hasSize(3);
        assertThat(print("ledger", "--before", before, "--limit", "1"))
                .contains("announced itself as node1", "(older entries are not shown: --before ");
    }

    @Test
    void wrongUsageIsReported() {
        CommandRun both = CommandRun.in(folder, "ledger", "--at", "2026-01-02T03:04:11Z", "--kind", "dead");
        assertThat(both.exitCode()).isEqualTo(ExitCode.WRONG_USAGE);
        assertThat(both.err()).contains("--at shows members");
        CommandRun time = CommandRun.in(folder, "ledger", "--at", "someday");
        assertThat(time.exitCode()).isEqualTo(ExitCode.WRONG_USAGE);
        assertThat(time.err()).contains("is not a time; write 10:30, yesterday 18:00");
        for (String option : List.of(
                "--limit=0",
                "--limit=1001",
                "--kind=none",
                "--after=1",
                "--before=1",
                "--topic=none",
                "--about=nobody")) {
            CommandRun run = CommandRun.in(folder, "ledger", option);
            assertThat(run.exitCode()).as(option).isEqualTo(ExitCode.WRONG_USAGE);
            assertThat(run.err()).as(option).startsWith("weft: ");
        }
    }
}
