package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.decision.json.InviteJson;
import dev.weft.chat.browser.Browser;
import dev.weft.program.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Fills in each form of the console, untouched and with each field changed, and compares the preview of its request
 * with that of the matching command. Every decision that a session may ask for has to occur.
 */
@Tag("lab")
@Timeout(900)
class ConsoleFormsLabTest {
    /** Notes each request for a decision with its preview, and lets nothing be signed. */
    private static final String RECORD = """
            const send = window.fetch;
            window.fetch = async (path, request) => {
              if ((request.method ?? 'GET') === 'GET' || /console|check|merge/.test(path)) return send(path, request);
              const preview = path.includes('/previews/') ? path : path.replace('/v1/', '/v1/previews/');
              const answer = await send(preview, request);
              window.asked = {route: `${request.method} ${preview.split('?')[0]}`, body: JSON.parse(request.body ?? '{}'), preview: await answer.clone().json()};
              return preview === path ? answer : new Response('{"detail": "not signed"}', {status: 409});
            };
            """;

    private static final String FILL = """
            const control = document.querySelector('#sheet form').elements.namedItem(arguments[0]);
            if (control.type === 'datetime-local') control.step = 1;
            if (control.type === 'checkbox') control.checked = arguments[1] === 'true';
            else control.value = [...control.options ?? []].find((option) => option.text.startsWith(arguments[1]))?.value ?? arguments[1];
            """;

    private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z");
    private static final String RULES =
            "default allow\ntag admins = anna\ntag staff =\nallow tag:admins to node3 port 22\n";
    private static final String BOOTSTRAP = "198.18.0.5:6881";

    private final Set<String> routes = new HashSet<>();
    private final SoftAssertions all = new SoftAssertions();

    private LivingNetwork network;
    private Sites sites;
    private ConsoleUser console;
    private Browser browser;

    @BeforeEach
    void build(@TempDir Path scratch) throws IOException {
        network = new LivingNetwork("forms", 3, scratch);
        sites = new Sites(network);
        console = new ConsoleUser(network, 1, scratch);
        browser = console.browser;
        network.enrol(2, invite(Map.of("owner", true)).token());
        network.start(2);
        network.install(3, 1, false);
        sites.sh(3, "weft route add 192.168.1.0/24; weft route add 192.168.2.0/24");
        network.settle(List.of(1, 2, 3));
        sites.sh(1, "weft route approve node3 192.168.1.0/24 --yes && weft exit offer --yes");
        sites.sh(1, "weft guest add anna --endpoint home.example.org:4000 --no-dns --output -");
        sites.sh(1, "weft share node2:80 --with dora --output - && weft share node2:81 --with dora");
        sites.sh(
                1,
                "weft name add photos --to node2 && weft domain set home.internal && weft dns add office.internal node2");
        network.weft(1, "rules", "apply", network.file(RULES));
        network.weft(1, "rules", "apply", network.file(RULES + "deny node3 to node2"));
    }

    private InviteJson invite(Map<String, Object> terms) {
        return network.agent(1).post("/v1/invites", terms, InviteJson.class);
    }

    @AfterEach
    void down() {
        console.close();
        sites.close();
        network.close();
    }

    @Test
    void eachFormAsksForWhatItsCommandAsksFor() throws IOException {
        String invite = invite(Map.of()).name();
        console.logIn();
        browser.run(RECORD);

        machines(invite);
        phones();
        names();
        routes();
        rules();
        takeBack();

        all.assertAll();
        assertThat(decisionsOfASession())
                .isNotEmpty()
                .allMatch(route -> routes.stream().anyMatch(asked -> asked.matches(route)), "has a form in this test");
    }

    private void machines(String invite) throws IOException {
        compare(new ConsoleForm("Invite a machine", "invite")
                .option("role", "admin", "--admin")
                .option("role", "owner", "--owner")
                .option("validitySeconds", "7 days", "--valid 7d")
                .option("tags", "staff", "--tag staff")
                .option("uses", "3", "--uses 3")
                .option("ephemeralSeconds", "3600", "--ephemeral=1h"));
        compare(new ConsoleForm("Withdraw the invite " + invite, "invite withdraw " + invite));
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        String typed = LocalDateTime.ofInstant(now, ZoneId.systemDefault()).toString();
        console.details(2);
        compare(new ConsoleForm("Share a port of node2", "share node2:8096 --with carl --public-key KEY")
                .requiring("port", "8096")
                .requiring("with", "carl")
                .option("expiresSeconds", "After a day", "--until 1d")
                .option("gateway", "node2", "--via node2")
                .option("endpoint", "198.18.0.9:4001", "--endpoint 198.18.0.9:4001"));
        compare(new ConsoleForm("Set tags of node2", "tag set node2")
                .option("tags", "staff", "staff")
                .option("declare", "true", "--declare"));
        compare(new ConsoleForm("Set role of node2", "role set node2 owner")
                .change("role", "admin", "role set node2 admin"));
        compare(new ConsoleForm("Revoke node2", "revoke node2").option("since", typed, "--since " + now));
        compare(new ConsoleForm("Replace node2", "replace node2")
                .option("role", "member", "--role member")
                .option("validitySeconds", "1 day", "--valid 1d")
                .option("since", typed, "--since " + now));
        console.click("#detail .close");
    }

    private void phones() throws IOException {
        console.view("phones");
        for (ConsoleForm form : List.of(
                new ConsoleForm("Add a phone", "guest add bob --public-key KEY")
                        .requiring("name", "bob")
                        .option("dns", "false", "--no-dns"),
                new ConsoleForm("Renew or move anna", "guest renew anna --public-key KEY")
                        .option("dns", "true", "--dns")
                        .option("endpoint", "", "--endpoint ''"))) {
            compare(form.option("gateway", "node2", "--via node2")
                    .option("expiresSeconds", "After 7 days", "--expires 7d")
                    .option("tags", "staff", "--tag staff")
                    .option("endpoint", "198.18.0.9:4001", "--endpoint 198.18.0.9:4001")
                    .option("exit", "true", "--exit"));
        }
        compare(new ConsoleForm("Edit anna", "guest set anna --no-expiry")
                .change("expiresSeconds", "After 7 days", "guest set anna --expires 7d")
                .change("tags", "staff", "guest set anna --tag staff"));
        compare(new ConsoleForm("Remove anna", "guest remove anna"));
        compare(new ConsoleForm("Stop sharing node2:80 with dora", "share end dora node2:80"));
        console.view("tags");
        compare(new ConsoleForm("Remove these devices with tag:admins", "revoke tag:admins"));
    }

    private void names() throws IOException {
        console.view("names");
        compare(new ConsoleForm("Set the domain", "domain set lab.internal").requiring("domain", "lab.internal"));
        compare(new ConsoleForm("Remove the domain home.internal", "domain remove"));
        compare(new ConsoleForm("Name a host", "name add nas 192.168.1.20")
                .requiring("name", "nas")
                .requiring("addresses", "192.168.1.20"));
        compare(new ConsoleForm("Add an alias", "name add git --to node1")
                .requiring("name", "git")
                .change("to", "node3", "name add git --to node3"));
        compare(new ConsoleForm("Move the alias photos", "name add photos --to node2")
                .change("to", "node3", "name add photos --to node3"));
        compare(new ConsoleForm("Remove the name photos", "name remove photos"));
        compare(new ConsoleForm("Add servers", "dns add . node3")
                .requiring("domain", ".")
                .requiring("servers", "node3"));
        compare(new ConsoleForm("Edit the servers for office.internal", "dns add office.internal node2")
                .change("servers", "node3, node2", "dns add office.internal node3 node2"));
        compare(new ConsoleForm("Remove the servers for office.internal", "dns remove office.internal"));
    }

    private void routes() throws IOException {
        console.view("routes");
        compare(new ConsoleForm("Approve 192.168.2.0/24 of node3", "route approve node3 192.168.2.0/24"));
        compare(new ConsoleForm("Withdraw 192.168.1.0/24 of node3", "route remove node3 192.168.1.0/24"));
        compare(rendezvous("Switch on"));
        network.weft(1, "rendezvous", "on", "--bootstrap", BOOTSTRAP, "--yes");
        console.view("routes");
        compare(rendezvous("Change"));
        compare(new ConsoleForm("Switch off the rendezvous", "rendezvous off"));
    }

    private static ConsoleForm rendezvous(String verb) {
        return new ConsoleForm(verb + " the rendezvous", "rendezvous on")
                .option("anchors", "node2", "node2")
                .option("bootstrap", "198.18.0.6:6881", "--bootstrap 198.18.0.6:6881");
    }

    private void rules() throws IOException {
        console.view("rules");
        console.awaitDraft("deny node3");
        compare(new ConsoleForm("Undo the last change", "rules undo"));
        console.append("deny node3 to node1");
        String file = network.file(console.draft());
        console.click("#view-rules .actions .primary:enabled");
        compareAsked("rules apply --trial 5m " + file);
        console.click("#view-rules .actions :nth-child(2):enabled");
        compareAsked("rules apply " + file);
        network.weft(1, "rules", "apply", "--trial", "5m", file);
        console.view("rules");
        browser.awaitText("#trial", "on trial");
        compare(new ConsoleForm("Keep these rules", "rules keep"));
        network.weft(1, "rules", "keep");
    }

    /** The page offers that only after it has removed a device that had decided something. */
    private void takeBack() throws IOException {
        sites.sh(3, """
                ask() { curl -fsS --noproxy '*' -H 'X-Weft-Console: 1' -H "Authorization: Bearer $1" --json "$3" "${link%%%%/#*}/v1/$2"; }
                link='%s'
                token=$(ask "${link#*#}" console/session '' | sed 's/.*"token": *"\\([^"]*\\)".*/\\1/')
                ask "$token" names '{"name": "planted", "to": "node3"}'
                """.formatted(linkForNode3()));
        browser.reload();
        console.view("machines");
        console.details(3);
        console.press("Revoke node3");
        console.submit("Revoke");
        browser.awaitText("#sheet", "In force on");
        browser.run(RECORD);
        console.click("#sheet .confirmations + button");
        compareAsked("take-back node3");
    }

    private String linkForNode3() {
        network.weft(1, "rules", "apply", network.file("default allow"));
        network.settle(List.of(1, 2, 3));
        return sites.sh(1, "weft page --admin --for node3 2>/dev/null | grep -o 'http://[^ ]*'")
                .strip();
    }

    private void compare(ConsoleForm form) throws IOException {
        List<ConsoleForm.Change> ways = new ArrayList<>(List.of(new ConsoleForm.Change("", "", form.command)));
        ways.addAll(form.changes);
        Set<String> covered = new HashSet<>(form.required.keySet());
        ways.forEach(way -> covered.add(way.field()));
        for (ConsoleForm.Change way : ways) {
            console.press(form.button);
            network.await(1, "the step of " + form.button, () -> browser.count("#sheet form") > 0);
            if (browser.count("#sheet [name]") > 0) {
                all.assertThat(browser.run(
                                        "return [...document.querySelectorAll('#sheet [name]:not([readonly])')].map(({name}) => name)")
                                .valueStream()
                                .map(JsonNode::asString))
                        .as("the fields of %s", form.button)
                        .isSubsetOf(covered);
                Map<String, String> values = new HashMap<>(form.required);
                values.put(way.field(), way.value());
                values.remove("");
                values.forEach((field, value) -> browser.run(FILL, field, value));
                browser.click("#sheet .actions .primary");
            }
            compareAsked(way.command());
        }
    }

    private void compareAsked(String command) throws IOException {
        network.await(
                1,
                "the request for " + command,
                () -> browser.run("return Boolean(window.asked) && !/Working/.test(sheet.innerText) && sheet.open")
                        .asBoolean());
        JsonNode asked =
                Json.tree(browser.run("const last = asked; asked = null; sheet.close(); return JSON.stringify(last)")
                        .asString());
        routes.add(asked.get("route").asString());
        JsonNode preview = asked.get("preview");
        JsonNode expected = Json.tree(sites.sh(
                1, "weft " + command.replace("KEY", asked.at("/body/publicKey").asString()) + " --dry-run --json"));
        all.assertThat(preview.has("changes")).as("%s: %s", command, preview).isTrue();
        for (String part : List.of("changed", "changes", "stops", "decided", "notes")) {
            all.assertThat(comparable(preview.path(part)))
                    .as("%s of %s", part, command)
                    .isEqualTo(comparable(expected.path(part)));
        }
    }

    /** The two were asked for a moment apart, which shifts times and the numbers of entries. */
    private static String comparable(JsonNode part) {
        return TIME.matcher(part.toString().replaceAll("([a-z2-7]{8})/\\d+", "$1"))
                .replaceAll(time ->
                        Math.round(Duration.between(Instant.now(), Instant.parse(time.group()))
                                                .toMinutes()
                                        / 60.0) + " h");
    }

    /** From the agent's table of decisions, as patterns. */
    private List<String> decisionsOfASession() throws IOException {
        List<String> decisions = new ArrayList<>();
        Json.tree(network.agent(1).text("/openapi.json"))
                .get("paths")
                .forEachEntry((path, methods) -> methods.forEachEntry((method, any) -> {
                    if (path.startsWith("/v1/previews/") && isOpenToASession(method, path)) {
                        decisions.add(method.toUpperCase(Locale.ROOT) + " " + path.replaceAll("\\{\\w+}", "[^/]+"));
                    }
                }));
        return decisions;
    }

    private boolean isOpenToASession(String method, String path) {
        return browser.await(
                                "return (await fetch(arguments[1], {method: arguments[0].toUpperCase(),"
                                        + " headers: {Authorization: 'Bearer ' + localStorage.getItem('weft-console'), 'X-Weft-Console': '1'}})).status",
                                method,
                                path.replaceAll("[{}]", ""))
                        .asInt()
                != 403;
    }
}
