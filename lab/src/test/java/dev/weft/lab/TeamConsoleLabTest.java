package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.decision.json.InviteJson;
import dev.weft.agent.rules.RulesJson;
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

/** Two owners share the rules, each in a real browser: Ann on node1, and Eva on node2. Bob has node3 and two phones. */
@Tag("lab")
@Timeout(600)
@LongForm
class TeamConsoleLabTest {
    private static final int BOB = 3;
    private static final String TRY = "#view-rules .actions .primary:enabled";
    private static final String SIGN = "#view-rules .actions :nth-child(2):enabled";
    private static final String DISCARD = "#view-rules .actions :nth-child(3):enabled";
    private static final String EXPECTATION = "expect tag:bob never reaches node2";
    private static final String RULES = """
            tag bob =
            tag staff = node1, node2
            allow tag:staff to all
            allow tag:bob to node1 port 80
            %s
            """.formatted(EXPECTATION);

    @TempDir
    private Path scratch;

    private LivingNetwork network;
    private ConsoleUser ann;
    private ConsoleUser eva;

    @BeforeEach
    void build() throws IOException {
        network = new LivingNetwork("team", BOB, scratch);
        join(2, Map.of("owner", true));
        network.settle(List.of(1, 2));
        network.agent(1).post("/v1/rules", Map.of("text", RULES), RulesJson.class);
        join(BOB, Map.of("tags", List.of("bob")));
        ann = new ConsoleUser(network, 1, scratch);
        eva = new ConsoleUser(network, 2, scratch);
    }

    private void join(int node, Map<String, Object> terms) {
        network.enrol(
                node,
                network.agent(1).post("/v1/invites", terms, InviteJson.class).token());
        network.start(node);
    }

    @AfterEach
    void down() {
        try {
            ann.close();
            eva.close();
        } finally {
            network.close();
        }
    }

    @Test
    void twoOwnersShareTheRules() throws IOException {
        for (ConsoleUser owner : List.of(ann, eva)) {
            owner.logIn();
        }
        String since = bobIsOnlineSince();
        editAtOnce();
        assertThat(bobIsOnlineSince()).isEqualTo(since);
        settleAClash();
        breakAnExpectation();
        undo();
        letATrialLapse();
        undoAndKeepATrial();
        joinTwoVersions();
        addBobsPhones();
        removeBob();
        for (ConsoleUser owner : List.of(ann, eva)) {
            assertThat(owner.browser.console()).as("only refusals").allMatch(line -> line.contains("status of 40"));
        }
    }

    private String bobIsOnlineSince() {
        ann.view("machines");
        ann.details(BOB);
        ann.browser.awaitText("#detail .both", "since ");
        String since = ann.browser.text("#detail .both time");
        ann.click("#detail .close");
        return since;
    }

    private void editAtOnce() throws IOException {
        ann.view("rules");
        eva.view("rules");
        ann.replace("port 80", "port 7001/tcp");
        eva.append("allow node3 to node1 port 7002/udp" + Browser.ENTER);
        sign(ann);

        // The draft and its base outlast the session and the tab.
        network.agent(2).delete("/v1/console", JsonNode.class);
        eva.browser.awaitText("#view-rules", "Your draft is still here");
        eva.browser.newTab();
        eva.logIn();
        eva.view("rules");
        eva.browser.awaitText(".overtaken", "changed since you began");
        eva.pictures("team-stale", ".overtaken");
        eva.click(SIGN);
        eva.submit("Sign");
        assertThat(eva.browser.count("#sheet input:invalid"))
                .as("replacing takes consent")
                .isOne();
        eva.pictures("team-replace", "#sheet h2");

        eva.click("#sheet .overtaken button");
        eva.awaitDraft("7001/tcp");
        // The buttons move up when the offer to merge goes, and a click at that moment misses.
        eva.browser.awaitNoText("#view-rules", "changed since you began");
        sign(eva);

        network.awaitOpen(BOB, 1, "7001/tcp", "7002/udp");
    }

    private void settleAClash() throws IOException {
        ann.view("rules");
        ann.awaitDraft("7002/udp");
        ann.replace("7002/udp", "81");
        eva.replace("7002/udp", "82");
        sign(eva);
        ann.view("rules");
        ann.click(".overtaken button");
        ann.awaitDraft("<<<<<<<");
        ann.browser.awaitText("#rules-verdict", "Line ");
        assertThat(ann.browser.count(SIGN + ", " + TRY)).isZero();
        ann.pictures("team-clash", "#rules-verdict");

        ann.replace("<{7}.*>{7}[^\\n]*", "allow node3 to node1 port 83");
        sign(ann);

        network.awaitOpen(BOB, 1, "7001/tcp");
    }

    private void breakAnExpectation() throws IOException {
        ann.append("allow node3 to node2 port 7001/tcp");
        ann.browser.awaitText(".lines .fault", EXPECTATION);
        ann.click(SIGN);
        ann.submit("Sign");
        ann.browser.awaitText("#sheet h2", "would break an expectation");
        assertThat(ann.browser.text("#sheet")).contains(EXPECTATION);
        ann.pictures("team-override", "#sheet h2");
        assertThat(network.reachable(BOB, List.of(2))).isEmpty();

        ann.click("#sheet .tick");
        ann.sign("Sign anyway");

        network.awaitOpen(BOB, 2, "7001/tcp");
        eva.view("machines");
        eva.browser.awaitText("#notices", "expectation-broken");
        eva.pictures("team-finding", "#verdict");
    }

    private void undo() throws IOException {
        eva.view("rules");
        eva.awaitDraft("node3 to node2");
        eva.pictures("team-history", "#rules-log");
        eva.click("#rules-log [aria-label^='Show changes']");
        eva.browser.awaitText(".diff ins", "allow node3 to node2");
        eva.pictures("team-diff", "#sheet h2");
        eva.browser.press(Browser.ESCAPE);

        eva.press("Undo the last change");
        eva.browser.awaitText("#sheet", "node3 loses all access to node2");
        eva.sign("Restore");

        network.awaitOpen(BOB, 2);
        ann.view("rules");
        network.await(1, "the editor follows", () -> !ann.draft().contains("node3 to node2"));
    }

    private void letATrialLapse() {
        ann.replace("port 83", "port 84");
        // Five minutes are too long to wait for.
        ann.browser.run("""
                const real = fetch;
                window.fetch = (path, options) =>
                  real(path, {...options, body: options.body?.replace('"trialSeconds":300', '"trialSeconds":4')});""");
        ann.click(TRY);
        ann.submit("Start the trial");
        ann.browser.awaitText("#rules", "port 84");
        ann.browser.awaitText("#rules", "port 83");
        ann.browser.reload();
        ann.browser.awaitText("#rules-verdict", "node3 gains");
        assertThat(ann.draft()).contains("port 84");
        assertThat(ann.browser.count(".overtaken, #trial:not([hidden])")).isZero();
    }

    private void undoAndKeepATrial() throws IOException {
        ann.click(TRY);
        ann.sign("Start the trial");
        ann.browser.awaitText("#trial", "lapse in 4");
        ann.pictures("team-trial", "#rules-verdict");
        assertThat(ann.browser
                        .run("return document.querySelector('#trial').getBoundingClientRect().top")
                        .asInt())
                .isBetween(0, 150);
        eva.view("rules");
        eva.browser.awaitText("#trial", "kept on node1");
        assertThat(eva.browser.text("#trial")).doesNotContain("Keep these rules");
        eva.awaitDraft("port 84");
        eva.replace("^", "# The office" + Browser.ENTER);
        eva.browser.awaitText(".overtaken", "began from a trial");
        assertThat(eva.browser.count(SIGN)).isZero();
        eva.click(".overtaken button");
        eva.awaitDraft("port 83");
        eva.browser.awaitNoText("#view-rules", "Merge to");
        eva.click(SIGN);
        eva.browser.awaitText("#sheet .actions .primary", "Sign");
        eva.browser.press(Browser.ESCAPE);
        eva.click(DISCARD);
        eva.submit("Discard");
        eva.press("Undo the last change");
        eva.sign("Restore");

        ann.view("rules");
        ann.browser.awaitText("#rules", "port 83");
        ann.click(TRY);
        ann.sign("Start the trial");
        ann.browser.awaitText("#rules", "port 84");
        ann.press("Keep these rules");
        ann.sign("Keep");
        network.await(1, "the kept draft is gone", () -> ann.browser.count(DISCARD) == 0);
    }

    private void joinTwoVersions() throws IOException {
        String text = ann.draft();
        network.isolate(2);
        network.agent(1).post("/v1/rules", Map.of("text", "# The office\n" + text), RulesJson.class);
        network.agent(2)
                .post("/v1/rules", Map.of("text", text.replace("allow node3 to node1 port 84", "")), RulesJson.class);
        network.heal();
        network.await(
                1,
                "two versions",
                () -> ann.browser.count("#rules pre") == 2 && !ann.draft().contains("port 84"));
        ann.pictures("team-versions", "#rules-text");

        sign(ann);

        network.await(1, "one version", () -> ann.browser.count("#rules pre") == 1);
        assertThat(ann.browser.text("#rules pre"))
                .containsOnlyOnce(EXPECTATION)
                .contains("# The office")
                .doesNotContain("port 84");
    }

    private void addBobsPhones() throws IOException {
        ann.view("phones");
        askForPhone("Bob's iPhone", "bob");
        ann.browser.awaitText("#sheet .problem button", "Use bobs-iphone");
        ann.pictures("team-name", "#sheet .problem");
        ann.click("#sheet .problem button");
        ann.browser.awaitText("#sheet h2", "Add bobs-iphone");
        ann.sign("Add and show the code");

        askForPhone("bobs-tablet", "bob, staff");
        ann.browser.awaitText("#sheet", "never reaches node2");
        ann.pictures("team-phone", "#sheet h2");
        ann.submit("Add and show the code");
        ann.click("#sheet .tick");
        ann.sign("Sign anyway");
    }

    private void askForPhone(String name, String tags) {
        ann.press("Add a phone");
        ann.click("#sheet [name=name]");
        ann.browser.type(name);
        ann.click("#sheet [name=tags]");
        ann.browser.type(tags + Browser.ENTER);
    }

    private void removeBob() throws IOException {
        eva.view("tags");
        eva.browser.awaitText("#tags tbody tr", "bobs-iphone, bobs-tablet");
        eva.pictures("team-tags", "#tags");
        eva.press("Remove these devices with tag:bob");
        eva.browser.awaitText("#sheet", "This changes");
        assertThat(eva.browser.text("#sheet")).contains("node3", "bobs-iphone", "bobs-tablet");
        eva.pictures("team-remove", "#sheet h2");
        network.awaitOpen(BOB, 1, "7001/tcp");

        eva.sign("Remove for good");

        network.awaitOpen(BOB, 1);
        eva.browser.awaitNoText("#tags", "bobs-");
        assertThat(eva.browser.text("#tags")).doesNotContain("node3");
        eva.view("rules");
        eva.pictures("team-after", "#rules-text");
        eva.view("activity");
        eva.browser.awaitText("#view-activity", "revoked");
        assertThat(eva.browser.text("#view-activity")).doesNotContainPattern("[a-z0-9]{26}|count up to");
    }

    private static void sign(ConsoleUser owner) {
        owner.click(SIGN);
        owner.sign("Sign");
    }
}
