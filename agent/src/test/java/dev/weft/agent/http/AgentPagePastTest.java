package dev.weft.agent.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.cli.CommandRun;
import dev.weft.agent.cli.text.TimeText;
import dev.weft.agent.testing.MadeUpMesh;
import dev.weft.agent.testing.SampleLedger;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The network as it was. */
@Tag("lab")
class AgentPagePastTest extends PageInBrowser {
    private static final String BACK = "\ue012";

    @Test
    void theSliderGoesBackAndTheAddressKeepsTheMoment() throws Exception {
        MadeUpMesh mesh = office();
        show(mesh, Map.of());
        open("");
        browser.click("#history");
        browser.awaitText("#moment", "Now");
        browser.run("document.getElementById('slider').focus()");
        browser.press(BACK);
        browser.awaitText("#happened", "gate marked build-2 as offline");
        browser.press(BACK);
        browser.awaitText("#happened", "gate could not reach build-2");
        browser.awaitText("#changes", "build-2 not responding → offline");
        browser.awaitText("#headline", "1 of 8 members had problems");
        String moment = browser.text("#moment");
        String at = browser.address().substring((url + "?at=").length());
        assertThat(moment).startsWith(TimeText.local(at) + ", ");
        assertThat(CommandRun.in(folder, "ledger", "--at", at).out()).containsPattern("build-2 +suspect");

        browser.press(BACK);
        browser.awaitText("#happened", "printer left the network");
        browser.click("#mark");
        browser.run("document.getElementById('slider').focus()");
        browser.press(BACK);
        browser.press(BACK);
        browser.awaitText("#changes", "backup offline → online");
        browser.awaitText("#changes", "printer online → left");
        browser.awaitText("#headline", "1 of 9 members had problems");
        browser.click("#members tbody .state");
        browser.awaitText("#detail", "mail marked it as offline.");
        browser.click("#detail summary");
        browser.awaitText("#detail", "(1 later entry not shown)");
        assertThat(browser.text("#detail")).contains("mail declared it dead").doesNotContain("came back online");
        browser.picture("agent-past");

        String sent = browser.address();
        browser.open("about:blank");
        browser.open(sent);
        browser.awaitText("#detail-title", "backup");
        browser.awaitText("#changes", "backup offline → online");
        assertThat(browser.address()).isEqualTo(sent);
        browser.click("#history");
        browser.awaitText("#headline", "1 of 8 members has a problem");
        assertThat(browser.console()).isEmpty();
    }

    @Test
    void aPartitionIsShownFromThisSideTogetherWithWhatTheOtherSideSaw() throws Exception {
        MadeUpMesh mesh =
                new MadeUpMesh("lab", "node1", Instant.now().minusSeconds(3_600).truncatedTo(ChronoUnit.SECONDS));
        var _ = mesh.join("node2") + mesh.join("node3");
        Instant split = mesh.cutOffThirdAndHeal();
        show(mesh, Map.of());
        open("?at=" + split);
        browser.awaitText("#gap", "journal does not cover that time for node2 and node3.");
        agent.planes.journal = mesh.journalOfSplit(split);
        browser.open("about:blank");
        open("?at=" + split);

        browser.awaitText("#headline", "1 of 3 members had problems");
        assertThat(browser.text("#facts")).isEqualTo("3 members: 2 online, 1 offline");
        assertThat(browser.text("#disputes")).contains("node3 saw node1 and node2 as offline.");
        assertThat(browser.text("#members tr:nth-child(2)")).contains("node1", "Online", "Offline for node3");
        browser.picture("agent-partition");
        browser.window(390, 780, true);
        browser.picture("agent-partition-phone");
        browser.click("#history");
        browser.awaitText("#headline", "No problems");
        assertThat(browser.count("#disputes[hidden]")).isOne();
    }

    @Test
    void prunedHistoryIsShownAsIncomplete() {
        agent.controlPlane.ledger = SampleLedger.pruned();
        agent.controlPlane.snapshot = SampleLedger.snapshot(agent.controlPlane.ledger);
        open("?at=2026-01-02T03:04:11Z");
        browser.awaitText(
                "#gap",
                TimeText.local(
                        "before 2026-01-02T03:04:14Z is incomplete. Members whose status at that time is no longer known: node"));
        open("?at=someday");
        browser.awaitText("#untold", "'someday' is not a time");
    }
}
