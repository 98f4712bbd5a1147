package dev.weft.lab;

import static dev.weft.lab.Family.CLOUD;
import static dev.weft.lab.Family.HOME;
import static dev.weft.lab.Family.LAPTOP;
import static dev.weft.lab.Family.PHONE;
import static dev.weft.lab.Family.TABLET;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.decision.json.GuestsJson;
import dev.weft.agent.http.console.ConsoleJson;
import dev.weft.chat.browser.Browser;
import dev.weft.controlplane.LongForm;
import dev.weft.program.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The console of a {@link Family}'s owner, on a phone and on a laptop. */
@Tag("lab")
@Timeout(900)
@LongForm
class PhoneConsoleLabTest {
    /** What curl prints if it gets no answer. */
    private static final String NOTHING = "000";

    /** The page's five minutes would only make the test longer. */
    private static final String SHORTEN_TRIALS = """
            const send = window.fetch;
            window.fetch = (path, request) => send(path, {...request, body: request?.body?.replace('"trialSeconds":300', '"trialSeconds":25')});
            """;

    private final Path scratch;

    @AutoClose
    private final Family family;

    private final LivingNetwork network;
    private final Sites sites;

    PhoneConsoleLabTest(@TempDir Path scratch) throws IOException {
        this.scratch = scratch;
        family = new Family("pocket", scratch);
        network = family.network;
        sites = family.sites;
    }

    /** If the constructor failed at this, nothing would close the lab. */
    @BeforeEach
    void connectThePhone() {
        family.connect(PHONE, family.addGuest("phone"));
        family.awaitPing(PHONE, "home.weft");
    }

    @Test
    void ownerRunsTheNetworkFromAPhone() throws IOException {
        String refusal = sites.refused(HOME, "weft page --admin --for phone");
        assertThat(refusal).contains("cloud is no owner");
        String link = sites.sh(HOME, refusal.replaceFirst("(?s).*run here: sudo ", ""))
                .strip();
        try (ConsoleUser console = new ConsoleUser(network, PHONE, scratch)) {
            Browser browser = console.browser;
            browser.window(390, 800, true);
            browser.open(link);
            browser.awaitText("#session", "Owner for");
            browser.awaitText("#members .guest", "Through cloud");
            assertThat(browser.text("#members")).contains("serves this page").doesNotContain("this machine");
            assertThat(browser.run("return isSecureContext").asBoolean()).isFalse();
            picture(console, "machines");

            inviteALaptop(console);
            addATablet(console);
            tryAndKeepRules(console);
            lockThePhoneOut(console);
            removeAPerson(console);
            switchTheRendezvous(console);

            console.view("activity");
            browser.awaitText("#view-activity", "(from phone)");
            picture(console, "activity");
            var _ = link("cloud");
            console.click("#session");
            browser.awaitText("#sessions", "unused link");
            picture(console, "sessions");
            console.press("End the session of cloud");
            browser.awaitText("#sessions", "no other session");
            console.submit("End this session");
            browser.awaitText("#freshness", "'sudo weft page --for phone' prints a link");
            picture(console, "ended");
            awaitNoListener();
        }
    }

    private static void picture(ConsoleUser console, String name) throws IOException {
        console.browser.picture("phone-" + name);
        console.assertFits();
    }

    private void inviteALaptop(ConsoleUser console) throws IOException {
        Browser browser = console.browser;
        console.press("Invite a machine");
        console.submit("Create the invite");
        console.click("#sheet .pasteable button");
        browser.awaitText("#sheet .pasteable button", "Copied");
        picture(console, "invite");
        network.enrol(LAPTOP, paste(browser).lines().toList().get(1), "name = \"laptop\"");
        network.start(LAPTOP);
        browser.awaitText("#sheet", "laptop has joined");
        browser.press(Browser.ESCAPE);
    }

    private static String paste(Browser browser) {
        browser.run("const area = Object.assign(document.createElement('textarea'), {id: 'pasted'});"
                + " document.querySelector('#sheet').append(area); area.focus()");
        browser.press(Browser.CONTROL, "v");
        return browser.run("const area = document.querySelector('#pasted'); area.remove(); return area.value")
                .asString();
    }

    private void addATablet(ConsoleUser console) throws IOException {
        Browser browser = console.browser;
        console.view("phones");
        console.press("Add a phone");
        browser.awaitText("#gateway-hint", "cloud has a public address");
        browser.type("tablet");
        console.click("#sheet [name=tags]");
        browser.type("bob");
        picture(console, "add");
        console.submit("Preview");
        console.submit("Add and show the code");
        browser.awaitText("#connection", "Waiting for tablet");
        picture(console, "code");
        console.click("#sheet .choices button:last-of-type");
        String configuration = paste(browser);
        assertThat(configuration).contains("PrivateKey = ");
        console.click("#sheet .choices button");
        network.await(PHONE, "the download", () -> downloads().contains(configuration));
        family.connect(TABLET, configuration);
        browser.awaitText("#connection", "tablet is connected");
        picture(console, "connected");
        browser.press(Browser.ESCAPE);
        family.awaitPing(TABLET, "home.weft");
        browser.awaitNoText("#guests", "Not seen yet");
        picture(console, "phones");
    }

    /** Chromium holds a file from plain HTTP under a longer name until a person keeps it, which no driver can do. */
    private String downloads() {
        return sites.sh(PHONE, "cat '" + scratch + "'/browser*/Downloads/tablet.conf* || true");
    }

    private static void startTrial(ConsoleUser console, String line, String effect) {
        console.append(Browser.ENTER + line);
        console.browser.awaitText("#rules-verdict", effect);
        console.click("#view-rules .actions .primary");
        console.submit("Start the trial");
    }

    private void tryAndKeepRules(ConsoleUser console) throws IOException {
        sites.serve(HOME, "home", 80);
        sites.awaitPage(TABLET, "home.weft", "home");
        console.view("rules");
        startTrial(console, "deny tablet to home", "tablet loses");
        console.closeWhenInForce();
        sites.awaitClosed(TABLET, "home.weft");
        console.browser.awaitText(".trial", "on trial");
        picture(console, "trial");
        console.press("Keep these rules");
        console.sign("Keep");
        console.browser.awaitNoText(".trial:not([hidden])", "on trial");
        assertThat(network.weft(HOME, "rules")).contains("deny tablet to home");
    }

    private void lockThePhoneOut(ConsoleUser console) throws IOException {
        Browser browser = console.browser;
        browser.run(SHORTEN_TRIALS);
        startTrial(console, "deny phone to home", "phone loses");
        sites.awaitClosed(PHONE, "home.weft");
        browser.awaitText("#sheet", "This device is cut off");
        picture(console, "cut-off");

        sites.awaitPage(PHONE, "home.weft", "home");
        browser.awaitText("#sheet", "The trial has lapsed");
        picture(console, "lapsed");
        browser.press(Browser.ESCAPE);
        assertThat(console.draft()).contains("deny phone to home");
    }

    private void removeAPerson(ConsoleUser console) throws IOException {
        network.weft(HOME, "tag", "set", "laptop", "bob");
        family.awaitPing(TABLET, "cloud.weft");
        console.view("tags");
        console.browser.awaitText("#tags tbody tr", "laptop");
        console.press("Remove these devices with tag:bob");
        console.browser.awaitText("#sheet", "This changes");
        picture(console, "remove");
        console.sign("Remove for good");
        assertThat(network.weft(HOME, "members"))
                .containsPattern("laptop +revoked")
                .doesNotContain("tablet");
        assertThat(sites.refused(
                        TABLET, "ping -c1 -W1 " + network.identity(CLOUD).meshIp4()))
                .isEmpty();
    }

    private void switchTheRendezvous(ConsoleUser console) throws IOException {
        Browser browser = console.browser;
        console.view("routes");
        console.press("Switch on the rendezvous");
        console.click("#sheet summary");
        console.click("#sheet [name=bootstrap]");
        browser.run("document.activeElement.select()");
        browser.type("198.18.0.5:6881" + Browser.ENTER);
        console.sign("Switch on");
        browser.awaitText("#rendezvous", "It is on");
        picture(console, "rendezvous");
        assertThat(network.weft(HOME, "rendezvous")).contains("Anchors: home", "198.18.0.5:6881");
        console.press("Switch off the rendezvous");
        console.sign("Switch off");
        browser.awaitText("#rendezvous", "It is off");
    }

    @Test
    void removingAPhoneOffersToTakeItsDecisionsBack() throws IOException {
        network.weft(HOME, "rules", "apply", network.file("deny cloud to home port 22"));
        String phone = open(PHONE, link("phone"));
        assertThat(curl(PHONE, "rules", phone, "--json '{\"text\":\"default allow\"}'"))
                .endsWith("200");
        assertThat(curl(PHONE, "invites", phone, "--json '{\"owner\":true}'")).endsWith("200");

        try (ConsoleUser console = new ConsoleUser(network, HOME, scratch)) {
            console.logIn();
            console.browser.awaitText("#invites", "phone via home");
            console.view("phones");
            console.press("Remove phone");
            console.browser.awaitText("#sheet", "phone loses its session");
            console.pictures("remove-device", "#sheet-title");
            console.submit("Remove");
            console.click("#sheet .confirmations + button");
            console.sign("Take back");
        }

        assertThat(network.weft(HOME, "rules")).contains("deny cloud to home port 22");
        assertThat(network.weft(HOME, "invite", "list")).containsPattern("withdrawn .* phone via home");
    }

    @Test
    void requestNeedsTheSecretAndTheAddress() throws IOException {
        network.install(LAPTOP, HOME, false, "name = \"laptop\"");
        family.awaitPing(LAPTOP, "home.weft");
        assertThat(listeners()).isEmpty();

        String link = link("phone");
        assertThat(listeners()).hasSize(1);
        assertThat(curl(LAPTOP, "console/session", link, "-XPOST"))
                .as("the link from another member")
                .endsWith(NOTHING);
        String phone = open(PHONE, link);
        assertThat(curl(PHONE, "status", phone, "")).endsWith("200");
        assertThat(curl(PHONE, "status", "", ""))
                .as("the address without the secret")
                .endsWith("401");
        String laptop = open(LAPTOP, link("laptop"));
        assertThat(curl(LAPTOP, "status", phone, ""))
                .as("the secret without the address")
                .endsWith("401");
        forgeThePhonesAddress(phone);

        network.stop(HOME);
        network.start(HOME);
        network.await(
                HOME,
                "the sessions are back",
                () -> curl(PHONE, "status", phone, "").endsWith("200"));

        network.weft(HOME, "page", "--end", sessions().get(0).id());
        assertThat(curl(PHONE, "status", phone, "")).as("an ended session").endsWith(NOTHING);
        assertThat(curl(LAPTOP, "status", laptop, "")).endsWith("200");
        network.weft(HOME, "revoke", "laptop");
        assertThat(curl(LAPTOP, "status", laptop, "")).as("a revoked device").endsWith(NOTHING);
        awaitNoListener();

        nameWhatIsInTheWay();

        String last = open(PHONE, link("phone"));
        network.weft(HOME, "role", "set", "cloud", "owner");
        network.settle(List.of(HOME, CLOUD));
        assertThat(curl(PHONE, "status", last, "")).endsWith("200");
        network.weft(CLOUD, "role", "set", "home", "admin", "--yes");
        network.settle(List.of(HOME, CLOUD));
        assertThat(curl(PHONE, "status", last, "")).as("a demoted machine").doesNotEndWith("200");
        awaitNoListener();
    }

    /** WireGuard drops that from any member but the gateway, for which the owner has answered. */
    private void forgeThePhonesAddress(String secret) {
        String address = network.agent(HOME)
                .get("/v1/guests", GuestsJson.class)
                .guests()
                .get(0)
                .addresses()
                .get(0);
        sites.sh(LAPTOP, "ip address add " + address + "/32 dev lo");
        assertThat(curl(LAPTOP, "status", secret, "--interface " + address)).endsWith(NOTHING);
        sites.sh(LAPTOP, "ip address delete " + address + "/32 dev lo");
    }

    private void nameWhatIsInTheWay() {
        network.weft(HOME, "rules", "apply", network.file("allow cloud to home"));
        String remedy = sites.refused(HOME, "weft page --for phone").strip().replaceFirst("(?s).*: allow", "allow");
        network.weft(HOME, "rules", "apply", network.file("allow cloud to home", remedy));
        sites.sh(
                HOME,
                "nft 'add table inet strict; add chain inet strict in { type filter hook input priority 0; };"
                        + " add rule inet strict in iifname wg0 tcp dport 51822 drop'");
        assertThat(network.weft(HOME, "page", "--for", "phone"))
                .contains("keeps phone from TCP port 51822", "doctor --fix");
        sites.sh(HOME, "nft delete table inet strict");
        assertThat(network.weft(HOME, "page", "--for", "phone")).doesNotContain("Warning");
    }

    private String link(String device) {
        return network.agent(HOME)
                .post(
                        "/v1/console/links",
                        new ConsoleJson.LinkRequest(null, device, null, List.of("cloud")),
                        ConsoleJson.NewLink.class)
                .url()
                .replaceFirst(".*#", "");
    }

    private List<ConsoleJson.Item> sessions() {
        return network.agent(HOME)
                .get("/v1/console/sessions", ConsoleJson.Listing.class)
                .sessions();
    }

    private String open(int device, String link) throws IOException {
        String answer = curl(device, "console/session", link, "-XPOST");
        assertThat(answer).endsWith("200");
        return Json.tree(answer.replaceFirst("200$", "")).get("token").asString();
    }

    /** The body and the status. */
    private String curl(int from, String route, String secret, String options) {
        return sites.sh(
                from,
                "curl -s --noproxy '*' -m 3 -w '%{http_code}' -H 'X-Weft-Console: 1' -H 'Authorization: Bearer "
                        + secret + "' " + options + " http://"
                        + network.identity(HOME).meshIp4() + ":51822/v1/" + route + " || true");
    }

    private List<String> listeners() {
        return sites.sh(HOME, "ss -Hltn 'sport = :51822'")
                .lines()
                .filter(line -> !line.contains("127.0.0.1"))
                .toList();
    }

    private void awaitNoListener() {
        network.await(HOME, "nothing listens on the mesh", () -> listeners().isEmpty());
        assertThat(sessions()).isEmpty();
    }
}
