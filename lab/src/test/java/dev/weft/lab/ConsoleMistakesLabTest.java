package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.decision.json.InviteJson;
import dev.weft.chat.browser.Browser;
import dev.weft.controlplane.LongForm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * What a console must not sign, hide or lose, in a real browser. node1 is the founder, and node2 joins as the test
 * says.
 */
@Tag("lab")
@Timeout(300)
@LongForm
class ConsoleMistakesLabTest {
    private static final String SIGN = "#view-rules .actions :nth-child(2):enabled";
    private static final String RULE = "allow node1 to node2 port 22";

    @TempDir
    private Path scratch;

    private LivingNetwork network;
    private Sites sites;
    private ConsoleUser console;
    private Browser browser;

    @BeforeEach
    void build() {
        network = new LivingNetwork("mistakes", 2, scratch);
        sites = new Sites(network);
    }

    @AfterEach
    void down() {
        if (console != null) {
            console.close();
        }
        sites.close();
        network.close();
    }

    private void join(boolean asOwner) {
        network.enrol(
                2,
                network.agent(1)
                        .post("/v1/invites", Map.of("owner", asOwner), InviteJson.class)
                        .token());
        network.start(2);
        settle();
    }

    private void settle() {
        network.settle(List.of(1, 2));
    }

    /** @param options those of {@code weft page} */
    private void open(int node, String view, int server, String options) throws IOException {
        console = new ConsoleUser(network, node, scratch);
        browser = console.browser;
        browser.open(sites.sh(server, "weft page " + options + " 2>/dev/null | grep -o 'http://[^ ]*'")
                .strip());
        browser.awaitText("#node", "seen from");
        console.view(view);
    }

    private void open(String view) throws IOException {
        open(1, view, 1, "--admin");
    }

    private void apply(int node, String... lines) {
        network.weft(node, "rules", "apply", network.file(lines));
    }

    /** The page learns of nothing more, as in the seconds between two of its looks. */
    private void freeze() {
        browser.run(
                "Object.defineProperty(document, 'hidden', {value: true}); document.dispatchEvent(new Event('visibilitychange'))");
    }

    @Test
    void editingAPhoneLeavesItsTagsToTheRules() throws IOException {
        join(false);
        sites.sh(1, "weft guest add anna --output -");
        String rest = "tag staff =\nallow tag:admins to node2 port 22";
        apply(1, "tag admins = anna", rest);
        open("phones");
        console.press("Edit anna");
        browser.type("After 7");
        console.submit("Preview");
        console.sign("Save");
        console.press("Edit anna");
        browser.type(Browser.TAB + "admins, staff" + Browser.ENTER);
        console.sign("Save");

        apply(1, "tag admins =", rest);

        assertThat(network.agent(1).text("/v1/guests")).contains("staff").doesNotContain("admins");
    }

    @Test
    void renewingKeepsTheEndpointAndTheOwnDns() throws IOException {
        sites.sh(1, "weft guest add anna --endpoint home.example.org:4000 --no-dns --output -");
        open("phones");
        console.press("Renew or move anna");
        browser.awaitText("#sheet", "More options");
        console.pictures("mistakes-renew", "#sheet h2");
        console.submit("Preview");
        console.submit("Renew and show the code");
        console.click("#sheet .choices button");
        network.await(1, "the download", () -> downloaded().contains("Endpoint"));

        for (String configuration : List.of(downloaded(), sites.sh(1, "weft guest renew anna --output -"))) {
            assertThat(configuration)
                    .contains("Endpoint = home.example.org:4000")
                    .doesNotContain("DNS =");
        }
    }

    private String downloaded() {
        return sites.sh(1, "cat '" + scratch + "'/browser*/Downloads/anna.conf* || true");
    }

    @Test
    void successorKeepsTheRole() throws IOException {
        join(true);
        open("machines");
        console.details(2);
        console.press("Replace node2");
        console.pictures("mistakes-replace", "#sheet h2");
        console.submit("Preview");
        browser.awaitText("#sheet", "new machine becomes");

        assertThat(browser.text("#sheet")).contains("becomes an owner");
    }

    @Test
    void anotherOwnersCommentAndEmptyTagAreNotLost() throws IOException {
        join(true);
        apply(1, RULE);
        settle();
        open("rules");
        console.awaitDraft(RULE);
        console.append("allow node2 to node1 port 80");
        apply(2, "# for the weekend", "tag visitors =", RULE);
        settle();
        console.view("rules");

        browser.awaitText("#rules-verdict", "drops 'tag visitors =', drops '# for the weekend'");
        console.pictures("mistakes-overtaken", "#rules-verdict");
        console.click(".overtaken button");
        console.awaitDraft("tag visitors =");
        assertThat(console.draft()).contains("# for the weekend", "port 80");
    }

    @Test
    void keepingShowsTheTrialThatItKeeps() throws IOException {
        join(false);
        network.weft(1, "rules", "apply", "--trial", "5m", network.file(RULE));
        open("rules");
        browser.awaitText("#rules", "port 22");
        freeze();
        network.weft(1, "rules", "apply", "--trial", "5m", network.file("allow node1 to node2 port 81"));
        console.press("Keep these rules");
        browser.awaitText("#sheet", "port 81");
        console.pictures("mistakes-keep", "#sheet h2");
        network.weft(1, "rules", "apply", "--trial", "5m", network.file("allow node1 to node2 port 82"));
        console.submit("Keep");

        browser.awaitText("#sheet", "port 82");
        assertThat(network.weft(1, "rules")).contains("On trial");
    }

    @Test
    void undoingAsksBeforeItReplacesANewerSignature() throws IOException {
        join(false);
        apply(1, RULE);
        open("rules");
        console.awaitDraft(RULE);
        freeze();
        apply(1, RULE, "deny node2 to node1");
        console.press("Undo the last change");
        console.submit("Restore");

        assertThat(browser.count("#sheet input:invalid")).isOne();
        console.pictures("mistakes-undo", "#sheet h2");
        assertThat(network.weft(1, "rules")).contains("deny node2");
    }

    @Test
    void editingAnEntryCannotAddAnother() throws IOException {
        sites.sh(1, "weft name add photos --to node1 && weft dns add office.internal node1");
        open("names");
        for (String button : List.of("Move the alias photos", "Edit the servers for office.internal")) {
            console.press(button);
            browser.type("x");
            assertThat(browser.run("return document.activeElement.value").asString())
                    .doesNotContain("x");
            console.pictures("mistakes-fixed", "#sheet h2");
            browser.press(Browser.ESCAPE);
        }
    }

    @Test
    void lostOwnerIsMetWithTheAgentsAdvice() throws IOException {
        join(false);
        network.powerOff(1);
        open(2, "machines", 2, "");

        network.await(
                2,
                "the advice",
                () -> browser.run("return main.textContent").asString().contains("If node1 is lost and has a backup"));
        browser.run("document.querySelectorAll('.notice details').forEach((each) => { each.open = true; })");
        console.pictures("mistakes-lost", ".notice");
        console.click("#session");
        assertThat(browser.text("#sheet"))
                .contains("neither an owner nor an admin")
                .doesNotContain("--admin");
    }

    @Test
    void revokedOwnerIsNoAdminAndCanBeReplaced() throws IOException {
        join(true);
        network.weft(1, "revoke", "node2", "--yes");
        JsonNode listed =
                network.agent(1).get("/v1/members/" + network.identity(2).id(), JsonNode.class);
        assertThat(listed.findValue("role").asString()).isEqualTo("member");
        assertThat(listed.findValue("admin").asBoolean()).isFalse();
        open("machines");
        console.click("#views button:last-child");
        console.details(2);

        assertThat(browser.text("#members") + browser.text("#detail .more")).doesNotContain("admin", "Role");
        console.pictures("mistakes-revoked", "#detail");
        console.press("Replace node2");
        console.submit("Preview");
        browser.awaitText("#sheet", "becomes an owner");
    }

    @Test
    void historyNamesAChangeOfRoleAndEndsWithItsView() throws IOException {
        join(false);
        network.weft(1, "role", "set", "node2", "admin", "--yes");
        settle();
        open("machines");
        console.click("#history");
        browser.awaitText("#moment", "Now");
        network.await(1, "the change of role", () -> {
            browser.run("document.querySelector('#before').click()");
            return browser.text("#happened").contains("admin");
        });
        network.await(1, "the past", () -> browser.count(".then") == 1);
        console.pictures("mistakes-history", "#happened");

        console.view("map");
        network.await(1, "the present", () -> browser.count(".then") == 0);
        console.pictures("mistakes-map", "#view-map");
    }

    @Test
    void refusedMachineIsNotCalledUnanswered() throws IOException {
        InviteJson invite = network.agent(1).post("/v1/invites", Map.of(), InviteJson.class);
        network.enrol(2, invite.token());
        network.weft(1, "invite", "withdraw", invite.name());
        network.lab.start(List.of(2));
        open(2, "machines", 2, "");

        browser.awaitText("#notices", "joining was refused");
        assertThat(browser.text("#headline")).doesNotContain("answered");
        console.pictures("mistakes-refused", "#headline");
    }

    @Test
    void rulesThatWereSignedAtOnceAreNotCalledSimplyInForce() throws IOException {
        join(true);
        open("rules");
        network.isolate(2);
        network.agent(2).post("/v1/rules", Map.of("text", "allow node2 to node1 port 80"), JsonNode.class);
        console.append(RULE);
        console.click(SIGN);
        console.submit("Sign");
        browser.awaitText("#sheet", "In force on");
        network.heal();

        browser.awaitText("#sheet", "In force on 2 of 2");
        assertThat(browser.text("#sheet")).contains("Other rules were signed at the same time");
        console.pictures("mistakes-at-once", "#sheet h2");
    }

    @Test
    void roleThatAMemberHasIsNotCalledSigned() throws IOException {
        join(false);
        open("machines");
        console.details(2);
        console.press("Set role of node2");
        console.submit("Preview");

        browser.awaitText("#sheet", "Nothing in the network changes");
        assertThat(browser.count("#sheet .primary")).isZero();
        console.pictures("mistakes-nothing", "#sheet h2");
    }

    @Test
    void withdrawnExitAndStoppedGatewayAreShownAsSuch() throws IOException {
        join(false);
        sites.sh(1, "weft exit offer --yes && weft guest add anna --exit --output - && weft route remove exit --yes");
        network.stop(2);
        open("phones");

        browser.awaitText("#guests", "(exit withdrawn)");
        console.pictures("mistakes-exit", "#guests");
        console.press("Add a phone");
        browser.awaitText("#sheet [name=gateway]", "node2 (offline)");
        console.pictures("mistakes-gateway", "#sheet h2");
    }

    @Test
    void rulesNameAFormerMember() throws IOException {
        join(false);
        apply(1, RULE);
        network.weft(1, "revoke", "node2", "--yes");
        open("rules");

        browser.awaitText("#rules", "former members: node2 (");
        console.pictures("mistakes-former", "#rules");
    }

    @Test
    void refusalNamesAnOptionOnlyToACommand() throws IOException {
        join(false);
        apply(1, "tag staff =");
        open("machines");
        console.details(2);
        console.press("Set tags of node2");
        browser.type("visitors" + Browser.ENTER);

        browser.awaitText("#sheet .problem", "no tag 'visitors'");
        assertThat(browser.text("#sheet .problem")).doesNotContain("--");
        assertThat(sites.refused(1, "weft tag set node2 visitors")).contains("declare it with --declare");
    }

    @Test
    void leavingAPreviewKeepsTheForm() throws IOException {
        open("names");
        console.press("Name a host");
        browser.type("nas" + Browser.TAB + "192.168.1.20" + Browser.ENTER);
        browser.awaitText("#sheet", "This changes");
        console.pictures("mistakes-back", "#sheet h2");
        console.click("#sheet .actions .quiet");

        assertThat(browser.run("return document.querySelector('#sheet [name=addresses]')?.value")
                        .asString())
                .isEqualTo("192.168.1.20");
        console.submit("Preview");
        console.sign("Give the name");
        assertThat(browser.count("#sheet[open]")).isZero();
    }

    @Test
    void draftIsDiscardedOnlyAfterAQuestionAndOutlastsTheSession() throws IOException {
        open("rules");
        console.append("# my long draft" + Browser.ENTER.repeat(40));
        console.click("#view-rules .actions :nth-child(3):enabled");
        assertThat(console.draft()).contains("my long draft");
        console.pictures("mistakes-discard", "#sheet h2");
        browser.press(Browser.ESCAPE);
        network.weft(1, "page", "--end");
        console.view("rules");
        browser.awaitText("#ended", "has ended");
        browser.run("document.querySelector('#rules-log').scrollIntoView()");

        assertThat(browser.text("#view-rules .pasteable")).contains("my long draft", "Copy");
        assertThat(browser.run("return document.querySelector('#ended').getBoundingClientRect().top")
                        .asInt())
                .isBetween(0, 200);
        console.pictures("mistakes-ended", "#view-rules .pasteable");
    }

    @Test
    void phoneAtAMeshAddressIsNotToldOfASessionThatHasEnded() throws IOException {
        join(false);
        open(2, "machines", 1, "--admin --for node2");
        browser.window(390, 800, true);
        browser.awaitText("#session", "Owner for");
        console.details(2);
        console.press("Set role of node2");
        network.weft(1, "page", "--end");
        console.submit("Preview");

        browser.awaitText("#sheet .problem", "answer");
        assertThat(browser.text("#sheet .problem")).doesNotContain("whether this was done");
        browser.awaitNoText("#session", "Owner");
        browser.picture("mistakes-phone-ended");
    }

    @Test
    void phoneHasRoomForAFingerAndItsBackButtonClosesTheDetails() throws IOException {
        join(false);
        open(2, "machines", 1, "--admin --for node2");
        browser.window(390, 800, true);
        for (String view : List.of("phones", "names", "rules", "machines")) {
            console.view(view);
            network.await(2, "a button", () -> browser.count("#view-" + view + " .quiet") > 0);
            browser.picture("mistakes-phone-" + view);
            assertThat(browser.run("""
                    return [...document.querySelectorAll('#tabs a, .quiet, .primary')].filter((target) => target.checkVisibility())
                      .filter((target) => Math.min(target.offsetHeight, target.offsetWidth) < 44).map((target) => target.innerText).join()""").asString()).as("smaller than 44 px").isEmpty();
            console.assertFits();
        }
        console.details(2);
        browser.run("history.back()");
        network.await(2, "the details close", () -> browser.count("#detail[open]") == 0);
        assertThat(browser.text("#members")).contains("node2");
    }

    @Test
    void sessionsCanBeToldApart() throws IOException {
        open("machines");
        sites.sh(1, "weft page --admin; weft page --admin");
        console.click("#session");
        browser.awaitText("#sessions", "unused link");

        assertThat(browser.text("#sheet"))
                .contains(network.agent(1)
                        .get("/v1/console/sessions", JsonNode.class)
                        .findValuesAsString("id"));
        console.pictures("mistakes-sessions", "#sessions");
    }

    @Test
    void missingManualIsExplainedInWords() throws IOException {
        open("machines");
        browser.open(browser.address().replaceFirst("/(\\?.*)?$", "/manual/no/such.html"));

        assertThat(browser.text("body")).contains("manual").doesNotContain("{");
    }
}
