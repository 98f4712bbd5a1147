package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.chat.browser.Browser;
import dev.weft.chat.web.Await;
import dev.weft.controlplane.LongForm;
import dev.weft.lab.network.Faults;
import dev.weft.lab.page.PageServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Acts as a teacher who breaks a mesh with the mouse and reads the results. */
@WithLab(nodes = 3)
@Timeout(180)
@LongForm
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LabPageLabTest {
    private static final String TOKEN = "a-token-for-this-test-alone";

    @TempDir
    static Path folder;

    @FromLab
    private static Lab lab;

    private static PageServer server;
    private static Browser browser;

    @BeforeAll
    static void open() throws IOException {
        server = PageServer.start(lab, TOKEN);
        browser = Browser.start(folder);
        browser.window(1_360, 860, false);
        browser.open(server.url() + "/#" + TOKEN);
        browser.awaitText("#headline", "All nodes agree: everyone is alive");
    }

    @AfterAll
    static void close() {
        browser.close();
        server.close();
    }

    private static void press(String button, int... nodes) {
        for (int node : new int[] {1, 2, 3}) {
            boolean isChosen = browser.run("return document.getElementById('choose-" + node + "').checked")
                    .asBoolean();
            boolean isWanted = Arrays.stream(nodes).anyMatch(each -> each == node);
            if (isChosen != isWanted) {
                browser.click("#choose-" + node);
            }
        }
        // One thing at a time: the buttons wait until what was pressed before is done.
        Await.until(button, () -> browser.count("#controls ." + button + ":enabled") == 1);
        browser.click("#controls ." + button);
    }

    private static String pastAt(int node, Instant time) {
        return lab.attempt(node, List.of("weft", "ledger", "--at", time.toString()))
                .output();
    }

    @Test
    void partitionAndDeathAreInjectedShownAndExplained() throws IOException {
        press("cut", 3);
        browser.awaitText("#views", "partition");
        browser.awaitText("#headline", "The nodes disagree: 2 different views");
        browser.awaitText("#story", "declares node3 dead");
        browser.awaitText("#story li.chapter:first-child", "node3 declares node2 dead");
        assertThat(browser.count("#views .differs")).isPositive();
        browser.picture("lab-partition");
        browser.dark(true);
        browser.window(390, 780, true);
        browser.picture("lab-partition-phone-dark");
        assertThat(browser.run("return document.documentElement.scrollWidth").asInt())
                .isLessThanOrEqualTo(390);
        browser.dark(false);
        browser.window(1_360, 860, false);

        Instant split = Instant.now();
        press("heal");
        browser.awaitText("#headline", "everyone is alive");
        browser.awaitText("#story li.chapter:first-child", "refutes it: it is alive");
        assertThat(pastAt(1, split))
                .containsPattern("node1 +alive")
                .containsPattern("node2 +alive")
                .containsPattern("node3 +dead")
                .contains("node2 was dead for node3");
        assertThat(pastAt(3, split)).containsPattern("node2 +dead").containsPattern("node3 +alive");

        press("kill", 2);
        browser.awaitText("#views", "agent not running");
        browser.awaitText("#headline", "All nodes agree: node2 is dead");
        browser.awaitText("#story li.chapter:first-child", "declares node2 dead");
        browser.picture("lab-killed");
        press("start", 2);
        browser.awaitText("#headline", "everyone is alive");

        press("loss", 1);
        browser.awaitText("#views", "30% loss");
        press("delay", 1);
        Await.until(
                "slower, or a reason",
                () -> (browser.text("#views") + browser.text("#refused")).matches("(?s).*(ms delay|netem).*"));
        press("heal");
        browser.awaitText("#facts", "No network faults");

        press("nat", 3);
        browser.awaitText("#views", "symmetric NAT");
        browser.awaitText("#story", "node3 is behind a NAT that takes a new port for each peer");
        browser.picture("lab-nat");
        browser.run("document.getElementById('uplink').value = 'public'");
        press("nat", 3);
        browser.awaitText("#story", "node3 has a public address");
        assertThat(browser.console()).filteredOn(line -> !line.contains("409")).isEmpty();
    }

    @Test
    void aNodeStopsLeavesAndJoinsWithoutBeingCalledDead() throws IOException {
        press("stop", 2);
        browser.awaitText("#headline", "All nodes agree: node2 is stopped");
        browser.awaitText("#story li.chapter:first-child", "confirms that the agent of node2 has stopped");
        assertThat(browser.text("#views") + browser.text("#story li.chapter:first-child"))
                .doesNotContain("dead");
        browser.picture("lab-stopped");
        press("start", 2);
        browser.awaitText("#headline", "everyone is alive");

        press("leave", 2);
        browser.awaitText("#headline", "All nodes agree: node2 has left");
        browser.awaitText("#views", "has left the network");
        browser.picture("lab-left");
        press("join", 2);
        Await.until("its agent runs", () -> browser.count("#controls .leave:enabled") == 1);
        browser.awaitText("#headline", "everyone is alive");
        browser.awaitText("#story li.chapter:first-child", "node2 starts, and tells the others");
        Await.until("each of the three shows all three", () -> browser.count("#views .mark.alive") == 9);
        browser.picture("lab-joined");
    }

    @Test
    void secondCutLeavesTheFirstInPlace() throws IOException {
        press("cut", 3);
        browser.awaitText("#facts", "node3 is cut off");
        press("cut", 2);
        browser.awaitText("#headline", "3 different views");
        assertThat(browser.text("#facts")).contains("The sides: node1; node2; node3");
        browser.picture("lab-three-sides");
        press("heal");
        browser.awaitText("#headline", "everyone is alive");
    }

    @Test
    void lastNodeThatMayInviteLeavesOnlyAfterAQuestion() {
        browser.run("window.confirm = (question) => { window.question = question; return false; }");
        press("leave", 1);
        assertThat(browser.run("return window.question").asString()).contains("no node can join");
        assertThat(lab.node(1).left()).isFalse();
    }

    /** Last, because the former member stays. */
    @Test
    @Order(Integer.MAX_VALUE)
    void nodeThatLeftUnheardIsToldFromItsSuccessor() throws IOException {
        press("cut", 2);
        press("leave", 2);
        browser.awaitText("#views", "has left the network");
        press("heal");
        press("join", 2);
        browser.awaitText("#headline", "All nodes agree: node2 (former) is dead");
        assertThat(browser.text("#views thead")).containsPattern("node2\\s+node2 \\(former\\)");
        browser.picture("lab-former");
    }

    @Test
    void changesRequireTheTokenAndThePagesOrigin() throws Exception {
        assertThat(status("GET", "/v1/lab")).isEqualTo(401);
        assertThat(status("GET", "/v1/lab", "Authorization", "Bearer " + TOKEN)).isEqualTo(200);
        assertThat(status("POST", "/v1/deeds", "Authorization", "Bearer " + TOKEN))
                .isEqualTo(403);
        assertThat(status("GET", "/v1/lab", "Authorization", "Bearer " + TOKEN, "Origin", "http://example.org"))
                .isEqualTo(403);
        assertThat(status("POST", "/v1/deeds", "Authorization", "Bearer " + TOKEN, "X-Weft-Lab", "1"))
                .isEqualTo(400);
    }

    @Test
    void invalidActionIsRefusedAndChangesNothing() throws Exception {
        for (String nonsense : List.of(
                "{\"kind\":\"explode\"}",
                "{\"kind\":\"nat\",\"nodes\":[1]}",
                "{\"kind\":\"nat\",\"nodes\":[1],\"uplink\":\"hard\"}",
                "{\"kind\":\"cut\",\"nodes\":[]}",
                "{\"kind\":\"cut\",\"nodes\":[99]}",
                "{\"kind\":\"cut\",\"nodes\":[1,2,3]}",
                "{\"kind\":\"loss\",\"nodes\":[1],\"amount\":101}",
                "{\"kind\":\"delay\",\"nodes\":[1]}")) {
            assertThat(wish(nonsense)).as(nonsense).isEqualTo(400);
        }
        assertThat(wish("{\"kind\":\"start\",\"nodes\":[1]}")).isEqualTo(409);
        assertThat(wish("{\"kind\":\"join\",\"nodes\":[1]}")).isEqualTo(409);
        assertThat(lab.state().faults()).isEqualTo(Faults.NONE);
    }

    private static int wish(String body) throws Exception {
        return status(
                "POST",
                "/v1/deeds",
                BodyPublishers.ofString(body),
                "Authorization",
                "Bearer " + TOKEN,
                "X-Weft-Lab",
                "1",
                "Content-Type",
                "application/json");
    }

    private static int status(String method, String path, String... headers) throws Exception {
        return status(method, path, BodyPublishers.noBody(), headers);
    }

    private static int status(String method, String path, BodyPublisher body, String... headers) throws Exception {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(server.url() + path)).method(method, body);
        if (headers.length > 0) {
            request.headers(headers);
        }
        return HttpClient.newHttpClient()
                .send(request.build(), BodyHandlers.ofString())
                .statusCode();
    }
}
