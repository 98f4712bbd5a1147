package dev.weft.agent.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.cli.CommandRun;
import dev.weft.agent.finding.Code;
import dev.weft.agent.routing.ForwardingFaults;
import dev.weft.agent.testing.FakeRules;
import dev.weft.agent.testing.MadeUpMesh;
import dev.weft.agent.testing.SampleFacts;
import dev.weft.agent.testing.Samples;
import dev.weft.chat.browser.Browser;
import dev.weft.chat.web.Await;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.GuestContact;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.MembershipEvent;
import dev.weft.controlplane.Plain;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.naming.DomainName;
import dev.weft.controlplane.naming.OwnDomain;
import dev.weft.controlplane.routing.Gateway;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.Ranges;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What is there now: members, their two facts, and whether that is fresh. */
@Tag("lab")
class AgentPageTest extends PageInBrowser {
    private static final String SCRIPT = "<img src=x onerror=\"document.title='taken over'\">";
    private static final Map<String, String> TUNNELS = Map.of("camera", "down", "laptop-ana", "relayed");

    private static List<String> names() {
        return List.of(browser.run(
                        "return [...document.querySelectorAll('#members tbody bdi')].map(e => e.textContent).join()")
                .asString()
                .split(",", -1));
    }

    @Test
    void problemsAreShownFirstAndFollowEvents() throws Exception {
        MadeUpMesh mesh = office();
        show(mesh, TUNNELS);
        agent.findings = List.of(Code.TUNNEL_SILENT.found(
                "camera is alive, but its tunnel is dead: a firewall there may block UDP port 51820"));
        open("");

        browser.awaitText("#headline", "2 of 8 members have problems");
        assertThat(browser.text("#named")).contains("build-2 offline for 2 h", "camera no tunnel");
        assertThat(browser.text("#notices")).contains("may block UDP port 51820");
        assertThat(names()).startsWith("build-2", "camera", "backup").hasSize(8);
        browser.picture("agent");
        browser.dark(true);
        browser.picture("agent-dark");

        mesh.announce(4, "build-2");
        show(mesh, Map.of("laptop-ana", "relayed"));
        agent.findings = List.of();
        agent.controlPlane.change(
                agent.controlPlane.snapshot,
                List.of(Plain.event(MembershipEvent.Kind.RECOVERED, Samples.member(4, "build-2", MemberStatus.ALIVE))));
        browser.awaitText("#headline", "No problems");
        browser.picture("agent-well");
        assertThat(browser.console()).isEmpty();
    }

    @Test
    void aRelayedMemberWithoutItsAgentReadsAsInTheStatus() throws Exception {
        show(office(), Map.of("build-2", "relayed"));
        open("");

        browser.awaitText("#headline", "1 of 8 members has a problem");
        assertThat(browser.text("#named")).contains("build-2 agent down for 2 h");
        assertThat(browser.text("#members tbody"))
                .contains("Agent down", "Relayed via gate")
                .doesNotContain("Offline");
        assertThat(browser.text("#facts")).doesNotContain("offline");
        browser.click("#named button");
        browser.awaitText("#detail", "Its agent does not answer, and its tunnel still responds.");
        browser.picture("agent-down");
    }

    @Test
    void guestsAreListedWithTheirLastHandshake() throws Exception {
        show(office(), TUNNELS);
        open("?view=phones");
        browser.awaitText("#guests", "There are no guests");

        agent.controlPlane.snapshot = SampleFacts.withExitAndGuest(agent.controlPlane.snapshot, "wiki");
        agent.routing.guestContacts =
                Map.of(Samples.key(9), new GuestContact(Instant.now().getEpochSecond(), true));
        open("?view=phones");
        browser.awaitText("#guests", "phone");
        assertThat(browser.text("#guests tbody"))
                .contains("Connected", "10.254.")
                .containsPattern("\\d:\\d\\d");
        browser.picture("agent-guests");
        assertThat(browser.console()).isEmpty();
    }

    /** Gate is the gateway of a phone, wiki an exit, mail a relay, and backup a router with one more offer. */
    private void showDuties(MadeUpMesh mesh) {
        mesh.announce(2, "mail", List.of(new Service(Service.RELAY, 51820, Map.of())));
        mesh.route(5, lan("192.168.1.0/24"));
        mesh.state(5, Offer.OFFERED, "10.9.0.0/24", lan("10.9.0.0/24"));
        mesh.state(3, Offer.OFFERED, "10.8.0.0/24", lan("10.8.0.0/24"));
        show(mesh, Map.of());
        agent.controlPlane.snapshot = SampleFacts.withExitAndGuest(agent.controlPlane.snapshot, "wiki");
    }

    private static Offer lan(String range) {
        return new Offer(Ranges.parse(range), Ranges.parse(range), true);
    }

    private static List<String> marks() {
        return browser.run("""
                        return [...document.querySelectorAll('#members .duty')]
                          .map(mark => `${mark.closest('th').querySelector('bdi').textContent} ${mark.textContent}`).join('\\n')
                        """).asString().lines().toList();
    }

    @Test
    void machinesListsGuestsAndMarksWhatEachMemberDoesForTheOthers() {
        showDuties(office());
        open("");

        assertThat(marks())
                .as("the offer of build-1 is not approved")
                .containsExactly("backup router", "gate gateway", "mail relay", "wiki exit", "phone guest");
        assertThat(browser.text("#members .guest")).contains("tag:visitors", "phone.weft", "Through gate");
        assertThat(browser.text("#headline")).isEqualTo("1 of 8 members has a problem");

        browser.type("/192.168.1.");
        assertThat(names()).containsExactly("backup");
        browser.click("#members .state");
        browser.awaitText("#detail", "Router for");
        assertThat(browser.text("#detail dl.more")).contains("192.168.1.0/24\n", "10.9.0.0/24 (awaits approval)");

        open("");
        browser.click("#members .guest .state");
        browser.awaitText("#guests", "phone");
        assertThat(browser.console()).isEmpty();
    }

    @Test
    void aGuestOfAnOfflineGatewaySaysSo() {
        MadeUpMesh mesh = office();
        mesh.state(4, Gateway.TOPIC, Gateway.KEY, new Gateway(Samples.key(7), 51825, Samples.EVERY_GUEST));
        mesh.add(new Guest("phone", Samples.key(9), 7, mesh.id(4), null, List.of(), false));
        show(mesh, Map.of());
        open("");

        assertThat(browser.text("#members .guest")).contains("Gateway offline", "Through build-2");
    }

    @Test
    void aHealthyNetworkBeginsHighOnAPhoneAndHasNothingInAmber() throws Exception {
        MadeUpMesh mesh = new MadeUpMesh("family", "cloud", Instant.now().minusSeconds(60));
        int home = mesh.join("home");
        mesh.moveToIpv6(home);
        mesh.run(FeatureLevel.CURRENT, 1, home);
        mesh.confirm(FeatureLevel.CURRENT, 1, home);
        mesh.state(1, OwnDomain.TOPIC, OwnDomain.KEY, DomainName.parse("home.example.org"));
        ForwardingFaults noIpv6 =
                new ForwardingFaults(Map.of("exit6", ForwardingFaults.OFF, "guests6", ForwardingFaults.OFF));
        mesh.state(1, ForwardingFaults.TOPIC, ForwardingFaults.KEY, noIpv6);
        mesh.state(home, ForwardingFaults.TOPIC, ForwardingFaults.KEY, noIpv6);
        show(mesh, Map.of());
        agent.controlPlane.snapshot = SampleFacts.withExitAndGuest(agent.controlPlane.snapshot, "home");
        agent.findings = List.of(Code.ONLY_OWNER.found("cloud is the only owner"));
        FakeRules permanent = new FakeRules();
        permanent.trialSecondsLeft = 0;
        agent.rules = permanent;
        browser.window(390, 780, true);
        open("");
        browser.picture("agent-well-phone");

        assertThat(browser.run("return document.querySelector('#members tbody').getBoundingClientRect().top")
                        .asInt())
                .isLessThanOrEqualTo(200);
        Map.of("machines", "only owner", "phones", "IPv4 only", "routes", "IPv4 only", "names", "has agreed")
                .forEach((view, note) -> {
                    browser.click("#tabs [data-view=" + view + "]");
                    browser.awaitText("#view-" + view, note);
                    assertThat(amber()).as(view).isEmpty();
                });
        browser.click("#tabs [data-view=routes]");
        assertThat(browser.text("#view-routes .note code")).isEqualTo("sudo weft doctor --fix");

        agent.findings = List.of(Code.DISK_FULL.found("5 KiB are left"));
        open("");
        assertThat(amber()).contains("5 KiB are left");
    }

    /** The text of all that is visible and has an amber edge. */
    private static String amber() {
        return browser.run("""
                        const sample = document.body.appendChild(document.createElement('i'));
                        sample.style.color = 'var(--doubt)';
                        const amber = getComputedStyle(sample).color;
                        return [...document.querySelectorAll('#app *')]
                          .filter(one => one.checkVisibility() && getComputedStyle(one).borderLeftColor === amber)
                          .map(one => one.textContent).join();
                        """).asString();
    }

    @Test
    void aRemedyNamesItsMachine() {
        show(office(), Map.of());
        agent.findings = List.of(Code.EXIT_UNUSABLE.found("nothing reaches the internet"));
        open("");
        browser.click("#notices summary");

        assertThat(browser.text("#notices")).contains("on gate: sudo weft exit off");
    }

    @Test
    void historyDoesNotTakeThisMachinesOwnTimeForAChange() {
        show(office(), Map.of());
        open("");
        String changes = browser.await("""
                        const { changes } = await import('/assets/changes.js');
                        const past = { id: 'a', name: 'home', status: 'dead', services: [], since: '1', entryTime: '1' };
                        return [{ since: '2' }, { since: '3', entryTime: '3' }]
                          .map((now) => changes([past], [{ ...past, ...now }]).map(({ what }) => what)).join('|');
                        """).asString();

        assertThat(changes).isEqualTo("|offline again");
    }

    @Test
    void tableIsSortedFilteredAndNavigatedByKeyboard() {
        show(office(), TUNNELS);
        open("");
        browser.awaitText("#members tbody", "camera");
        browser.click("[data-sort=name]");
        assertThat(names())
                .containsExactly("backup", "build-1", "build-2", "camera", "gate", "laptop-ana", "mail", "wiki");
        browser.click("[data-sort=name]");
        assertThat(names()).startsWith("wiki");
        browser.type("/build");
        assertThat(names()).containsExactly("build-2", "build-1");
        assertThat(browser.text("#shown")).isEqualTo("2 of 8");
        browser.run("document.querySelector('#members tbody .state').focus()");
        browser.press(Browser.DOWN);
        browser.press(Browser.ENTER);
        browser.awaitText("#detail-title", "build-1");
        browser.press(Browser.ESCAPE);
        assertThat(browser.run("return document.activeElement.closest('tr').innerText")
                        .asString())
                .startsWith("build-1");
        browser.run("document.getElementById('query').value = ''");
        browser.click("#views button:last-child");
        Await.until("only the member that left", () -> names().equals(List.of("printer")));
    }

    @Test
    void tableShowsAdminDetailsOnAPhoneToo() throws Exception {
        MadeUpMesh mesh = new MadeUpMesh("lab", "node1", Instant.now().minusSeconds(60));
        Service version = new Service(Service.MESH, 51820, Map.of(Service.MESH_VERSION, "7.1.0"));
        mesh.announce(mesh.join("node2"), "node2", List.of(version));
        show(mesh, Map.of());
        open("");

        assertThat(browser.text("#members tr:nth-child(1):has(td)")).contains("this machine · owner", "node1.weft");
        assertThat(browser.text("#members tr:nth-child(2)")).contains("node2.weft", "7.1.0", "Not enforced");
        browser.click("#tabs [data-view=rules]");
        assertThat(browser.text("#rules")).contains("Signed by node1", "allow node1 to node2 port 22");
        browser.click("#tabs [data-view=machines]");
        browser.run("navigator.clipboard.writeText = async (text) => { window.copied = text; }");
        browser.window(390, 780, true);
        assertThat(browser.text("#members tr:nth-child(2)")).containsPattern("10\\.86\\.\\d+\\.\\d+");
        browser.click("[aria-label='Copy node2.weft']");
        browser.awaitText("#members", "Copied");
        assertThat(browser.run("return window.copied").asString()).isEqualTo("node2.weft");
        assertThat(browser.count("#detail[open]")).isZero();
        browser.picture("agent-phone");
    }

    @Test
    void aStateIsExplainedInTheWordsOfTheCommand() throws Exception {
        show(office(), TUNNELS);
        open("");
        browser.click("#members tbody .state");
        browser.awaitText("#detail", "gate marked it as offline.");
        assertThat(browser.run(
                                "return [...document.querySelectorAll('.cause p')].at(-1).getBoundingClientRect().bottom")
                        .asInt())
                .as("the cause comes first")
                .isLessThan(300);
        browser.picture("agent-explained");
        browser.click("#detail summary");
        browser.awaitText("#detail", "build-2 is dead (since ");
        String lines = browser.run("return [...document.querySelectorAll('.chain li')].map(e =>"
                        + " ['time', 'code', '.text'].map(part => e.querySelector(part).textContent).join('  '))"
                        + ".concat([...document.querySelectorAll('.remark')].map(e => e.textContent)).join('\\n')")
                .asString();

        String command = CommandRun.in(folder, "explain", "build-2", "--all").out();
        String hint = "If it is lost and has no backup, run here: weft replace build-2";

        assertThat(command).contains(hint);
        assertThat(lines.lines())
                .hasSizeGreaterThan(6)
                .containsExactlyElementsOf(command.lines()
                        .filter(line -> !line.isBlank() && !line.startsWith("TIME") && !line.equals(hint))
                        .map(line -> line.replaceAll(" {2,}", "  "))
                        .toList());
        assertThat(browser.address()).startsWith(url + "?member=");
        browser.open(browser.address());
        browser.awaitText("#detail-title", "build-2");
        browser.click("#detail .close");
        // A dialog tells of its closing in a later task.
        Await.until("the address without the member", () -> browser.address().equals(url));
    }

    @Test
    void anAgentThatEndsMakesThePageStale() throws Exception {
        show(office(), TUNNELS);
        open("");
        server.close();
        browser.awaitText("#freshness", "Out of date: the agent is not responding. Last updated ");
        assertThat(browser.text("#members")).contains("camera");
        assertThat(browser.text("#headline")).isEqualTo("The agent is not responding");
        browser.picture("agent-stale");
    }

    @Test
    void aFindingAboutThisMachineIsAProblemAndOpensToItsRemedy() {
        agent.controlPlane.snapshot = Samples.snapshot(Samples.member(1, "node1", MemberStatus.ALIVE));
        agent.findings = List.of(Code.DISK_FULL.found("5 KiB are left"));
        open("");
        browser.awaitText("#headline", "1 problem found");
        assertThat(browser.text(".tools")).contains("History").doesNotContain("Problems");
        browser.click("#notices summary");
        assertThat(browser.text("#notices")).contains("5 KiB are left [disk-full]", "Free some space on that disk.");
        assertThat(browser.run("return document.querySelector('#notices details a').href")
                        .asString())
                .endsWith("/manual/4-troubleshoot/troubleshooting.html#disk-full");
    }

    @Test
    void findingsLeaveRoomForTheMembersOnAPhone() throws Exception {
        agent.controlPlane.snapshot = Samples.snapshot(Samples.member(1, "node1", MemberStatus.ALIVE));
        agent.findings = Collections.nCopies(4, Code.DISK_FULL.found("only 5 KiB are left on the disk; ".repeat(9)));
        browser.window(390, 660, true);
        open("");
        browser.awaitText("#notices", "3 more findings");
        browser.picture("agent-findings-phone");
        assertThat(browser.run("return document.querySelector('#members').getBoundingClientRect().bottom")
                        .asInt())
                .isLessThan(660);
    }

    @Test
    void onlineMemberThatKeepsNotConfirmingIsAProblem() {
        show(office(), TUNNELS);
        open("");
        String verdicts = browser.await("""
                        const { laggards } = await import('/assets/laggards.js');
                        const { concern } = await import('/assets/words.js');
                        const services = [{ name: 'weft-mesh', attributes: { version: '0.4.0' } }];
                        const members = [{ id: 'stuck', status: 'alive', services }, { id: 'off', status: 'dead', services },
                          { id: 'old', status: 'alive', services: [] }];
                        const after = (millis, unconfirmed) => {
                          performance.now = () => millis;
                          return [...laggards(members, unconfirmed)].join();
                        };
                        const all = ['stuck', 'off', 'old'];
                        return [after(0, all), after(29000, all), after(31000, all), after(32000, []), after(33000, all),
                          concern({ status: 'alive', lagging: true }).level].join('|');
                        """).asString();
        assertThat(verdicts).isEqualTo("||stuck|||doubt");
    }

    @Test
    void backgroundTabSendsNoRequests() {
        show(office(), TUNNELS);
        open("");
        String page = browser.newTab();
        int before = agent.statusRequests.get();
        agent.controlPlane.change(
                agent.controlPlane.snapshot,
                List.of(Plain.event(MembershipEvent.Kind.RECOVERED, Samples.member(4, "build-2", MemberStatus.ALIVE))));
        browser.await("await new Promise(done => setTimeout(done, 6000))");
        assertThat(agent.statusRequests).hasValue(before);
        browser.closeTab();
        browser.toTab(page);
        Await.until("asks again", () -> agent.statusRequests.get() > before);
    }

    @Test
    void markupInNamesAndMessagesIsShownAsText() {
        agent.controlPlane.snapshot = Samples.snapshot(
                Samples.member(1, "node1", MemberStatus.ALIVE), Samples.member(2, SCRIPT, MemberStatus.DEAD));
        agent.controlPlane.note = SCRIPT;
        agent.interfaceProblem = SCRIPT;
        agent.findings = List.of(Code.TUNNEL_SILENT.found(SCRIPT));
        open("");
        for (String place : List.of("#named", "#notices", "#members")) {
            browser.awaitText(place, SCRIPT);
        }
        browser.click("#members tbody .state");
        browser.awaitText("#detail-title", SCRIPT);
        assertThat(browser.count("img:not(.logo)")).isZero();
        assertThat(browser.run("return document.title").asString()).isEqualTo("(1) office");
    }

    @Test
    void threeHundredMembersFitOnDesktopAndPhone() throws Exception {
        LedgerCopy recorded = RecordedView.read();
        Instant newest = recorded.view().members().stream()
                .map(Member::since)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        show(recorded, newest, Map.of("node44", "down", "node45", "relayed", "node297", "up"));
        open("");
        browser.awaitText("#headline", "3 of 299 members have problems");
        assertThat(browser.count(".field")).isEqualTo(299);
        assertThat(names()).startsWith("node44", "node298", "node297");
        browser.picture("agent-300");
        browser.window(390, 780, true);
        browser.picture("agent-300-phone");
        assertThat(browser.run("return document.documentElement.scrollWidth").asInt())
                .isLessThanOrEqualTo(390);
        browser.click("#members tbody tr:nth-child(2) .state");
        browser.awaitText("#detail", "marked it as offline");
        browser.picture("agent-explained-phone");
        assertThat(browser.console()).isEmpty();
    }

    @Test
    void withoutASessionThePageNamesTheCommandThatOpensIt() {
        show(office(), Map.of());

        browser.open(url);

        browser.awaitText("#facts", "Run 'sudo weft page' on this machine");
        assertThat(browser.run("return document.body.innerText").asString()).doesNotContain("office", "printer");
        open("");
        browser.awaitText("#session", "Read-only");
        browser.awaitText("#network", "office");
    }
}
