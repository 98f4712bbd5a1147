package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.LongForm;
import dev.weft.lab.network.LabState;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabTool;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** What one member's journal and status say of another, for the deeds that {@link TruthLabTest} does not know. */
@WithLab(nodes = 2, start = TestLab.Start.COORDINATOR)
@LongForm
class NewsLabTest {
    @FromLab
    private static Lab lab;

    @Test
    void theJournalHasANewAddress() {
        AgentLogs logs = AgentLogs.from(lab.folder(), List.of(2));

        sh(1, "ip address add 198.19.7.7/32 dev eth0");

        await(() -> sh(2, "weft members --json"), "198.19.7.7:51820");
        await(() -> logs.newText(2), "event=member-.*name=node1.*198.19.7.7:51820");
    }

    @Test
    void theJournalHasANewOwner() {
        AgentLogs logs = AgentLogs.from(lab.folder(), List.of(2));

        sh(1, "weft role set node2 owner");

        await(() -> logs.newText(2), "event=member-.*name=node2.*owner");
    }

    @Test
    void aMemberThatHasOnlyLostTheCoordinatorIsNotToBeStarted() {
        assertThat(new Mesh(lab).pingAllPairs(List.of(1, 2), LabWait.SOON)).allMatch(Mesh.Ping::answered);

        sh(
                LabState.COORDINATOR,
                "nft 'add table ip cut; add chain ip cut in { type filter hook input priority 0; };"
                        + " add rule ip cut in ip saddr " + lab.node(1).address() + " drop'");
        try {
            await(() -> sh(2, "weft status --json"), "member-unreported|agent-down");
            assertThat(sh(2, "weft status --json")).doesNotContain("weft up");
        } finally {
            sh(LabState.COORDINATOR, "nft delete table ip cut");
        }
    }

    private static String sh(int node, String script) {
        LabTool.Outcome outcome = lab.attempt(node, List.of("sh", "-c", script));
        assertThat(outcome.exitCode()).as(outcome.errors()).isZero();
        return outcome.output();
    }

    private static void await(Supplier<String> text, String pattern) {
        assertThat(Deadline.of(LabWait.SOON)
                        .eventually(() ->
                                Pattern.compile(pattern).matcher(text.get()).find()))
                .as(() -> pattern + " in " + text.get())
                .isTrue();
    }
}
