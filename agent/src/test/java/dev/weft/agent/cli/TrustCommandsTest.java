package dev.weft.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.cli.text.TimeText;
import dev.weft.agent.http.AgentServer;
import dev.weft.agent.testing.FakeAgentNode;
import dev.weft.agent.testing.FakeControlPlane;
import dev.weft.agent.testing.SampleLedger;
import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.program.command.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

/** {@code weft revoke} and {@code weft invite list|withdraw} over a real socket. */
class TrustCommandsTest {
    private final FakeAgentNode agent = new FakeAgentNode();
    private final Path folder;

    @AutoClose
    final AgentServer server;

    TrustCommandsTest(@TempDir Path folder) {
        this.folder = folder;
        agent.controlPlane.snapshot = SampleLedger.snapshot(agent.controlPlane.ledger);
        agent.controlPlane.afterRevoke = plane -> {
            plane.ledger = SampleLedger.revoked();
            plane.snapshot = SampleLedger.snapshot(plane.ledger);
        };
        this.server = AgentServer.start(agent, folder.resolve("run/weft.sock"));
    }

    private String print(String... arguments) {
        return CommandRun.print(folder, arguments);
    }

    @Test
    void revokeExplainsItsConsequences() {
        assertThat(print("revoke", "node2", "--since", "2026-01-02T04:04:09+01:00")
                        .lines())
                .hasSize(4)
                .anyMatch(line -> line.endsWith("weft replace node2"))
                .anyMatch(line -> line.startsWith("Revoked node2 (")
                        && line.contains("In force on 0 of 1 machine; waiting for: node1 ("))
                .contains("What it signed up to its entry 1 counts, nothing after that.")
                .contains("Nobody else is out because of it.");
        assertThat(agent.controlPlane.revoked.values()).containsExactly(OptionalLong.of(2));
    }

    @Test
    void revokingListsWhatWouldReturnAndRestoresOnlyWhatIsNamed() {
        NodeId lost = new NodeId(1L << 60, 1);
        NodeId victim = new NodeId(2L << 60, 2);
        agent.controlPlane.readmissions =
                new Readmissions(Map.of(lost, "lost", victim, "victim"), Set.of("0badcafe", "12345678"), Set.of());

        assertThat(print("revoke", "node2", "--cut", "1", "--dry-run"))
                .contains("stays removed, unless you name it now with --restore: lost (" + lost + "), victim (" + victim
                        + "), the invite 0badcafe, the invite 12345678\n")
                .contains("Nothing was signed.");
        assertThat(agent.controlPlane.revoked).isEmpty();
        assertThat(print("revoke", "node2", "--cut", "1", "--restore", "Victim, 12345678")
                        .lines())
                .contains(
                        "Still out, now by your signature instead of its own: lost (" + lost + "), the invite 0badcafe")
                .contains("Restored: victim (" + victim + "), the invite 12345678");
        assertThat(agent.controlPlane.restored).containsExactly(victim, "12345678");
    }

    @Test
    void unknownOrAmbiguousRestoreNameAbortsTheRevocation() {
        NodeId one = new NodeId(1L << 60, 1);
        NodeId two = new NodeId(2L << 60, 2);
        agent.controlPlane.readmissions = new Readmissions(Map.of(one, "laptop", two, "laptop"), Set.of(), Set.of());

        assertThat(CommandRun.in(folder, "revoke", "node2", "--restore", "lapotp")
                        .err())
                .contains("'lapotp' is not among what node2 revoked or withdrew after the cutoff: laptop");
        assertThat(CommandRun.in(folder, "revoke", "node2", "--restore", "laptop")
                        .err())
                .contains("several meanings", one.toString(), two.toString());
        assertThat(agent.controlPlane.revoked).isEmpty();
        assertThat(print("revoke", "node2", "--restore", two.toString())).contains("Restored: laptop (" + two);
    }

    @Test
    void revocationIsPrintedAsJson() throws IOException {
        assertThat(new ObjectMapper()
                        .readTree(print("revoke", "node2", "--cut", "1", "--json"))
                        .get("cut")
                        .asLong())
                .isEqualTo(1);
        assertThat(agent.controlPlane.revoked.values()).containsExactly(OptionalLong.of(1));
    }

    @Test
    void invalidRevocationIsRefusedWithTheReason() {
        CommandRun both = CommandRun.in(folder, "revoke", "node2", "--cut", "1", "--since", "2026-01-02T03:04:05Z");
        assertThat(both.exitCode()).isEqualTo(ExitCode.WRONG_USAGE);
        assertThat(CommandRun.in(folder, "revoke").exitCode()).isEqualTo(ExitCode.WRONG_USAGE);
        CommandRun unknown = CommandRun.in(folder, "revoke", "nobody");
        assertThat(unknown.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(unknown.err()).contains("'nobody'", "weft members");
        assertThat(agent.controlPlane.revoked).isEmpty();
    }

    @Test
    void invitesAreListedAsTextAndJson() throws IOException {
        List<String> lines = print("invite", "list").lines().toList();
        assertThat(lines).hasSize(2);
        assertThat(lines.get(0)).matches("NAME +STATE +USED +TERMS +EXPIRES +ISSUED BY +JOINED");
        assertThat(lines.get(1))
                .startsWith(FakeControlPlane.INVITE_NAME
                        + TimeText.local("  used-up  1 of 1  member  2026-01-02T04:04:05Z  node1"))
                .endsWith("node2");
        assertThat(new ObjectMapper()
                        .readTree(print("invite", "list", "--json"))
                        .get("invites"))
                .hasSize(1);
    }

    @Test
    void withdrawalNamesTheInviteesWhoAlreadyJoined() {
        assertThat(print("invite", "withdraw", FakeControlPlane.INVITE_NAME.substring(0, 5)))
                .contains("Withdrew the invite " + FakeControlPlane.INVITE_NAME)
                .contains("Already joined with it and not affected: node2.");
        CommandRun unknown = CommandRun.in(folder, "invite", "withdraw", "zz");
        assertThat(unknown.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(unknown.err()).contains("weft invite list");
    }

    @Test
    void socketOptionBeforeASubcommandApplies() {
        CommandRun elsewhere = CommandRun.in(
                folder, "invite", "--socket", folder.resolve("none").toString(), "list");
        assertThat(elsewhere.exitCode()).isEqualTo(ExitCode.FAILED);
    }
}
