package dev.weft.agent.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.cli.CommandRun;
import dev.weft.agent.testing.MadeUpMesh;
import dev.weft.agent.testing.SampleLedger;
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
        browser.awaitText("#happened", "gate declared build-2 dead");
        browser.press(BACK);
        browser.awaitText("#happened", "gate could not reach build-2");
        browser.awaitText("#changes", "build-2 suspect → dead");
        browser.awaitText("#headline", "1 of 8 members were in trouble");
        String moment = browser.text("#moment");
        String at = moment.substring(0, moment.indexOf(','));
        assertThat(browser.address()).isEqualTo(url + "?at=" + at);
        assertThat(CommandRun.in(folder, "ledger", "--at", at).out()).containsPattern("build-2 +suspect");

        browser.press(BACK);
        browser.awaitText("#happened", "printer left the network");
        browser.click("#mark");
        browser.run("document.getElementById('slider').focus()");
        browser.press(BACK);
        browser.press(BACK);
        browser.awaitText("#changes", "backup dead → alive");
        browser.awaitText("#changes", "printer alive → left");
        browser.awaitText("#headline", "1 of 9 members were in trouble");
        browser.click("#members tbody button");
        browser.awaitText("#detail", "(1 later entry not shown)");
        assertThat(browser.text("#detail")).contains("mail declared it dead").doesNotContain("came back online");
        browser.picture("agent-past");

        String sent = browser.address();
        browser.open("about:blank");
        browser.open(sent);
        browser.awaitText("#detail-title", "backup");
        browser.awaitText("#changes", "backup dead → alive");
        assertThat(browser.address()).isEqualTo(sent);
        browser.click("#history");
        browser.awaitText("#headline", "1 of 8 members in trouble");
        assertThat(browser.console()).isEmpty();
    }

    @Test
    void whatIsNoLongerKnownIsNotInvented() {
        agent.controlPlane.ledger = SampleLedger.pruned();
        agent.controlPlane.snapshot = SampleLedger.snapshot(agent.controlPlane.ledger);
        open("?at=2026-01-02T03:04:11Z");
        browser.awaitText(
                "#gap", "since 2026-01-02T03:04:14Z all are. Also members, in a state that is no longer known: node");
        open("?at=someday");
        browser.awaitText("#untold", "'someday' is not a time");
    }
}
