package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.zxing.ReaderException;
import com.google.zxing.common.BitMatrix;
import com.google.zxing.qrcode.decoder.Decoder;
import dev.weft.agent.decision.json.GuestsJson;
import dev.weft.chat.browser.Browser;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * An owner runs real agents from a real browser on node1, and packets show what each step has done. node2 routes a NAS.
 */
@Tag("lab")
@Timeout(600)
class ConsoleLabTest {
    private static final int ROUTER = 2;
    private static final int PHONE = 3;
    private static final int NAS = 4;
    private static final int QR_BORDER = 4;

    @TempDir
    private Path scratch;

    private LivingNetwork network;
    private Sites sites;
    private Browser browser;
    private ConsoleUser console;

    @BeforeEach
    void build() throws IOException {
        network = new LivingNetwork("console", NAS, scratch);
        sites = new Sites(network);
        sites.lan(NAS, "192.168.1.20/24");
        sites.serve(NAS, "nas", 80, 445);
        sites.serve(1, "node1", 80);
        console = new ConsoleUser(network, 1, scratch);
        browser = console.browser;
    }

    @AfterEach
    void down() {
        browser.close();
        sites.close();
        network.close();
    }

    @Test
    void ownerRunsTheNetworkFromThePage() throws Exception {
        String link = sites.sh(1, "weft page --admin").strip();
        browser.open(link);
        browser.awaitText("#session", "Owner for");
        assertThat(browser.address()).doesNotContain("#");

        inviteTheRouter();
        approveItsRoute();
        nameTheNas();
        addAPhone();
        changeNamesAndServers();
        identifyCallers();
        tightenTheRules();
        lookAtEachView();
        tagTheRouter();
        revokeTheRouter();
        assertThat(browser.console()).isEmpty();

        keepOthersOut(link);
    }

    private void inviteTheRouter() throws IOException {
        console.press("Invite a machine");
        browser.picture("console-invite");
        console.submit("Create the invite");
        browser.awaitText("#sheet", "Waiting for the machine");
        List<String> lines = browser.text("#sheet pre").lines().toList();
        assertThat(lines).hasSize(3).startsWith("sudo weft join - <<END").endsWith("END");

        network.enrol(ROUTER, lines.get(1));
        sites.plug(ROUTER, NAS, "192.168.1.2/24");
        sites.serve(ROUTER, "node2", 80);
        network.start(ROUTER);

        browser.awaitText("#sheet", "node2 has joined");
        browser.picture("console-joined");
        browser.press(Browser.ESCAPE);
        sites.awaitPage(1, "node2.weft", "node2");
    }

    private void approveItsRoute() throws IOException {
        network.weft(ROUTER, "route", "add", "192.168.1.0/24");
        browser.awaitText("#notices", "Review the offer");
        browser.click("#notices a:not([target])");
        browser.awaitText("#waiting", "192.168.1.0/24");
        browser.picture("console-offer");
        console.press("Approve 192.168.1.0/24 of node2");
        browser.awaitText("#sheet", "This changes");
        assertThat(sites.fetch(1, "192.168.1.20")).as("a preview opens nothing").isEmpty();

        console.sign("Approve");

        sites.awaitPage(1, "192.168.1.20", "nas");
        browser.awaitText("#routes", "In use");
    }

    private void nameTheNas() throws IOException {
        console.view("names");
        console.press("Name a host");
        browser.type("nas" + Browser.TAB + "192.168.1.20" + Browser.ENTER);
        console.sign("Give the name");
        sites.awaitPage(1, "nas.weft", "nas");
        browser.awaitText("#names", "nas.weft");
    }

    private void changeNamesAndServers() throws IOException {
        console.view("names");
        console.press("Set the domain");
        browser.type("Home.Internal." + Browser.ENTER);
        console.sign("Set the domain");
        console.press("Add an alias");
        browser.type("photos" + Browser.ENTER);
        console.sign("Give the name");
        console.press("Move the alias photos");
        browser.type(Browser.TAB + "node2");
        console.submit("Preview");
        console.sign("Give the name");
        sites.awaitPage(1, "photos.home.internal", "node2");

        console.press("Add servers");
        browser.type("." + Browser.TAB + "node2" + Browser.ENTER);
        console.sign("Set the servers");
        console.press("Edit the servers for all names");
        browser.type(Browser.TAB + "node2, 192.168.1.20" + Browser.ENTER);
        browser.awaitText("#sheet", "This changes");
        console.pictures("console-dns-preview", "#sheet");
        console.sign("Set the servers");
        browser.awaitText("#dns", "node2, 192.168.1.20");
        assertThat(browser.text("#dns")).contains("Not accepted");
        lookUp(network.identity(ROUTER).meshIp4() + ":443", "node2");
        console.pictures("console-dns", "#dns");

        console.press("Remove the servers for all names");
        console.sign("Remove");
        browser.awaitText("#dns", "its own DNS servers");
        console.press("Remove the domain home.internal");
        console.sign("Remove");
        browser.awaitText("#domain", "only in .weft");
    }

    private void lookUp(String address, String answer) {
        console.click(".question [name=address]");
        browser.run("document.activeElement.select()");
        browser.type(address + Browser.ENTER);
        browser.awaitText("#caller", answer);
    }

    /** The answers follow the kernel's peers and routes. */
    private void identifyCallers() {
        assertThat(sites.refused(1, "weft whois 192.168.1.20")).contains("behind node2");
        for (String phone : network.agent(1)
                .get("/v1/guests", GuestsJson.class)
                .guests()
                .get(0)
                .addresses()) {
            lookUp(phone, "Guest of node1");
            assertThat(network.agent(ROUTER).text("/v1/whois?address=" + phone)).contains("phone");
        }
        for (String router : List.of(
                String.valueOf(network.identity(ROUTER).meshIp4()),
                network.identity(ROUTER).meshIp6())) {
            String ip = router.contains(":") ? "ip -6" : "ip";
            String rule = " to " + router + " lookup 77 priority 77";
            sites.sh(1, ip + " route add " + router + " dev eth0 table 77; " + ip + " rule add" + rule);
            assertThat(sites.refused(1, "weft whois " + router)).contains("belongs to node2");
            sites.sh(1, ip + " rule del" + rule + "; " + ip + " route flush table 77");
            assertThat(network.weft(1, "whois", router)).contains("node2");
        }
    }

    private void addAPhone() throws IOException, ReaderException {
        browser.click("#tabs [data-view=phones]");
        console.press("Add a phone");
        browser.awaitText("#gateway-hint", "node1 has a public address");
        browser.type("phone");
        browser.picture("console-add-phone");
        console.submit("Preview");
        console.submit("Add and show the code");
        browser.awaitText("#sheet", "In force on 2 of 2 machines");

        String configuration = scan(browser.picture("console-code"));
        browser.press(Browser.ESCAPE);
        sites.connectGuest(PHONE, configuration);

        sites.awaitPage(PHONE, "192.168.1.20:445", "nas");
        String secret = configuration.replaceAll("(?s).*PrivateKey = (\\S+).*", "$1");
        assertThat(network.log(1) + browser.text("body")).doesNotContain(secret);
        browser.awaitText("#guests", "Connected");
    }

    /**
     * Reads the QR code from the pixels of a screenshot. A search for it would miss some random codes, so the page says
     * where it is.
     */
    private String scan(Path screenshot) throws IOException, ReaderException {
        BufferedImage image = ImageIO.read(screenshot.toFile());
        JsonNode place = browser.run("const code = document.querySelector('.qr'), box = code.getBoundingClientRect();"
                + " return {x: box.x, y: box.y, width: box.width, modules: code.viewBox.baseVal.width}");
        int modules = place.get("modules").asInt();
        double step = place.get("width").asDouble() / modules;
        BitMatrix code = new BitMatrix(modules - 2 * QR_BORDER);
        for (int y = 0; y < code.getHeight(); y++) {
            for (int x = 0; x < code.getWidth(); x++) {
                int pixel = image.getRGB((int) (place.get("x").asDouble() + (QR_BORDER + x + 0.5) * step), (int)
                        (place.get("y").asDouble() + (QR_BORDER + y + 0.5) * step));
                if ((pixel & 0xff) < 128) {
                    code.set(x, y);
                }
            }
        }
        return new Decoder().decode(code).getText();
    }

    private void tightenTheRules() throws IOException {
        browser.click("#tabs [data-view=rules]");
        console.append(
                "default allow" + Browser.ENTER + "allow node1 to nas" + Browser.ENTER + "allow phone to nas port 80x");
        browser.awaitText("#rules-verdict", "Line 3:");
        assertThat(browser.count(".lines .fault:nth-child(3)")).isOne();
        browser.picture("console-fault");
        browser.press(Browser.BACKSPACE);
        browser.awaitText("#rules-verdict", "phone loses access to nas");
        browser.picture("console-effects");

        browser.click("#view-rules .actions .primary");
        console.sign("Start the trial");

        sites.awaitClosed(PHONE, "192.168.1.20:445");
        sites.awaitPage(PHONE, "192.168.1.20", "nas");
        browser.awaitText(".trial", "on trial");
        browser.click(".question [name=from]");
        browser.type("phone" + Browser.TAB + "nas" + Browser.TAB + "80" + Browser.ENTER);
        browser.awaitText("#answer", "Line 3 of the rules signed by node1");
        assertThat(browser.text("#answer")).startsWith("Yes");
        browser.picture("console-trial");

        console.press("Keep these rules");
        console.sign("Keep");
        browser.awaitNoText(".trial:not([hidden])", "on trial");
        assertThat(sites.fetch(PHONE, "192.168.1.20:445")).isEmpty();
    }

    private void lookAtEachView() throws IOException {
        Map<String, String> texts = Map.of(
                "machines", "node2.weft",
                "map", "in use",
                "phones", "10.254.",
                "routes", "In use",
                "names", "nas.weft",
                "rules", "Signed by node1",
                "activity", "added the guest phone");
        // An id is drawn at random, and only some are too wide for a phone.
        browser.run("document.querySelector('#caller td:last-child').textContent = 'w'.repeat(26)");
        for (int width : List.of(390, 1_280)) {
            browser.window(width, 860, false);
            browser.dark(width == 390);
            for (Map.Entry<String, String> view : texts.entrySet()) {
                browser.click("#tabs [data-view=" + view.getKey() + "]");
                browser.awaitText("#view-" + view.getKey(), view.getValue());
                browser.picture("console-" + view.getKey() + "-" + width);
                console.assertFits();
            }
        }
    }

    private void tagTheRouter() {
        browser.click("#tabs [data-view=machines]");
        browser.click("#members tbody tr:nth-child(2) .state");
        console.press("Set tags of node2");
        browser.type("routers" + Browser.ENTER);
        console.sign("Set the tags");
        browser.awaitText("#members", "tag:routers");
    }

    private void revokeTheRouter() throws IOException {
        String owner = String.valueOf(network.identity(1).meshIp4());
        sites.awaitPage(ROUTER, owner, "node1");
        console.press("Revoke node2");
        browser.awaitText("#sheet", "192.168.1.0/24");
        browser.picture("console-revoke");

        console.sign("Revoke");

        sites.awaitClosed(ROUTER, owner);
        sites.awaitClosed(PHONE, "192.168.1.20");
        sites.awaitPage(PHONE, owner, "node1");
    }

    private void keepOthersOut(String usedLink) {
        String page = usedLink.replaceFirst("/#.*", "");
        String name = "{\"name\":\"forged\",\"addresses\":[\"192.168.1.9\"]}";
        String token =
                browser.run("return localStorage.getItem('weft-console')").asString();

        String asAnother = "setpriv --reuid 65534 --regid 65534 --clear-groups ";
        assertThat(sites.sh(
                        1,
                        asAnother + "curl -s --noproxy '*' -H 'X-Weft-Console: 1' --json '" + name + "' " + page
                                + "/v1/names"))
                .contains("403");

        browser.open(page.replace("127.0.0.1", "localhost") + "/healthz");
        assertThat(browser.await(
                                "return (await fetch(arguments[0] + '/v1/names', {method: 'POST', body: arguments[2],"
                                        + " headers: {Authorization: 'Bearer ' + arguments[1], 'X-Weft-Console': '1'}})).status",
                                page,
                                token,
                                name)
                        .asString())
                .as("another origin, although it knows the token")
                .startsWith("failed");
        browser.open(usedLink.replace("127.0.0.1", "localhost"));
        browser.awaitText("#ended", "That link was used before");

        browser.open(page);
        browser.awaitText("#session", "Owner for");
        assertThat(network.weft(1, "page", "--end")).contains("Ended 1 session");
        browser.awaitText("#ended", "The admin session has ended");
        browser.open(sites.sh(1, "weft page 2>/dev/null").strip());
        browser.awaitText("#session", "Read-only");
        console.view("names");
        lookUp(network.identity(ROUTER).meshIp6(), "was revoked");
        browser.awaitText("#names", "node2 (no longer a member)");
        assertThat(network.weft(1, "name")).doesNotContain("forged");
    }
}
