package dev.weft.lab;

import static dev.weft.lab.Dnsmasq.BLOCKED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.decision.json.DnsJson;
import dev.weft.agent.decision.json.DomainJson;
import dev.weft.agent.decision.json.RoutesJson;
import dev.weft.agent.finding.Code;
import dev.weft.controlplane.LongForm;
import dev.weft.controlplane.routing.Offer;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LogTail;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The commands of docs/3-how-to/dns.md, with dnsmasq as the provider's server, the office's server and a Pi-hole, and
 * systemd-resolved on every member. Each query has a name of its own, so no cache answers it, and the servers' logs
 * show where it went.
 */
@Tag("lab")
@Timeout(300)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DnsLabTest {
    /** The owner, the office's router, the phone's gateway and the exit. At first, its root accepts no domain. */
    private static final int HUB = 1;

    private static final int LAPTOP = 2;
    private static final int PI = 3;
    private static final int INTERNET = 4;
    private static final int OFFICE = 5;
    private static final int PHONE = 6;
    private static final List<Integer> MEMBERS = List.of(HUB, LAPTOP, PI);

    private static final String FALL_BACK = "strictDns = false";
    private static final String ACCEPT_ALL = "acceptDomains = [\".\"]";
    private static final String ADS = "ads.test";
    private static final String SITE = "site.test";
    private static final String INTRANET = "office.internal";
    private static final String PROVIDER = "203.0.113.53";

    /** The provider's answer for every name. */
    private static final String PUBLIC = "203.0.113.9";

    private static final String WIKI = "192.168.1.80";

    @AutoClose
    private static LivingNetwork network;

    private static final Map<Integer, Resolved> RESOLVED = new HashMap<>();
    private static Sites sites;
    private static LabRouting routing;
    private static HowTo howTo;
    private static Dnsmasq provider;
    private static Dnsmasq office;
    private static Dnsmasq piHole;
    private static String tried;
    private static int queries;

    @BeforeAll
    static void followThePage(@TempDir Path scratch) throws IOException {
        network = new LivingNetwork("dns", PHONE, scratch);
        sites = new Sites(network);
        routing = new LabRouting(network);
        howTo = new HowTo(network, "dns.md");
        sites.address(INTERNET, "eth0", PROVIDER + "/32");
        provider = new Dnsmasq(network, INTERNET, "--address=/#/" + PUBLIC);
        sites.lan(OFFICE, "192.168.1.53/24");
        sites.plug(HUB, OFFICE, "192.168.1.1/24");
        office = new Dnsmasq(network, OFFICE, "--address=/" + INTRANET + "/" + WIKI);
        network.configure(HUB, FALL_BACK);
        network.enrol(LAPTOP, HUB, false, ACCEPT_ALL, FALL_BACK);
        network.enrol(PI, HUB, false, ACCEPT_ALL, FALL_BACK, "name = \"pi\"");
        for (int member : MEMBERS) {
            sites.sh(member, "ip route replace default via 198.18.0.4");
            RESOLVED.put(member, new Resolved(network, member));
            resolved(member).useServer("eth0", PROVIDER);
        }
        List.of(LAPTOP, PI).forEach(network::start);
        // It passes queries on to its own machine's resolver, which invites a loop.
        piHole = new Dnsmasq(
                network,
                PI,
                "--server=127.0.0.53",
                "--address=/" + ADS + "/" + BLOCKED,
                "--address=/tracker.test/",
                "--cname=photos.test,pi.weft",
                "--cname=wiki.test,alias." + INTRANET);
        routing.offer(HUB, "192.168.1.0/24", true);
        sites.connectGuest(PHONE, sites.sh(HUB, "weft guest add phone --via node1 --endpoint 198.18.0.1 --output -"));
        sites.sh(PHONE, "rm -f /etc/resolv.conf; grep -m1 nameserver /etc/wireguard/resolv.conf >/etc/resolv.conf");
        await(PHONE, ADS, PUBLIC);

        howTo.run(HUB, "weft dns add office.internal 192.168.1.53");
        tried = howTo.run(HUB, "weft dns add . pi");
        MEMBERS.forEach(member ->
                Eventually.holds(() -> assertThat(resolved(member).domains()).contains("~" + INTRANET)));
        await(LAPTOP, ADS, BLOCKED);
        await(PHONE, ADS, BLOCKED);
    }

    @Test
    @Order(1)
    void officeAloneIsAskedAboutItsDomain() {
        for (int asker : List.of(HUB, LAPTOP, PI, PHONE)) {
            await(asker, INTRANET, WIKI);
            assertThat(office.askersOf(ask(asker, INTRANET, WIKI))).hasSize(1);
        }
        assertThat(sites.sh(LAPTOP, "resolvectl query -4 wiki.office.internal")).contains(WIKI, "link: wg0");
        assertThat(dig(LAPTOP, overTcp(INTRANET))).isEqualTo(WIKI);
        assertThat(office.askersOf(".test")).isEmpty();
        assertIntranetStaysPrivate();
    }

    @Test
    @Order(2)
    void piHoleBlocksForGuestsAndForMembersThatAccept() {
        for (int asker : List.of(LAPTOP, PHONE)) {
            assertThat(provider.askersOf(ask(asker, ADS, BLOCKED))).isEmpty();
            assertThat(provider.askersOf(ask(asker, "tracker.test", ""))).isEmpty();
            assertOneQueryEach(asker, PI);
        }
        assertThat(tried).contains(meshAddress(PI) + " answers this machine");
        assertThat(dig(PHONE, "+tcp " + ADS)).isEqualTo(BLOCKED);
        for (int member : List.of(HUB, PI)) {
            assertThat(piHole.askersOf(ask(member, ADS, PUBLIC))).isEmpty();
            assertThat(resolved(member).domains()).doesNotContain("~.");
        }
    }

    /** The server gives only the alias, as a public one would. */
    @Test
    @Order(2)
    void guestFollowsAliasesIntoTheNetwork() {
        assertThat(dig(PHONE, "photos.test")).isEqualTo("pi.weft.\n" + meshAddress(PI));
        assertThat(dig(PHONE, "wiki.test")).isEqualTo("alias." + INTRANET + ".\n" + WIKI);
    }

    @Test
    @Order(2)
    void guestsSpecialUseNamesGoNoFurther() {
        assertThat(piHole.askersOf(ask(PHONE, "localhost", "127.0.0.1"))).isEmpty();
        assertThat(piHole.askersOf(ask(PHONE, "onion", ""))).isEmpty();
    }

    @Test
    @Order(3)
    void ownDomainResolvesWhereItIsAccepted() {
        network.agent(HUB).post("/v1/domain", new DomainJson.Request("home.example.org"), DomainJson.class);

        // No hosts file has a name below a member's.
        List.of(LAPTOP, PI, PHONE).forEach(asker -> await(asker, "pi.home.example.org", meshAddress(PI)));
        assertThat(provider.askersOf(ask(LAPTOP, "nobody.home.example.org", "")))
                .isEmpty();
        ask(HUB, "pi.home.example.org", PUBLIC);
        assertThat(dig(HUB, "pi.home.example.org")).isEqualTo(PUBLIC);
        ask(HUB, "pi.weft", meshAddress(PI));
    }

    @Test
    @Order(4)
    void deadPiHoleIsBypassedUntilItIsBack() {
        time("the Pi-hole is killed", piHole.daemon::kill, LAPTOP, ADS, PUBLIC);
        assertThat(provider.askersOf(ask(LAPTOP, SITE, PUBLIC))).containsExactly(uplink(LAPTOP));
        assertThat(provider.askersOf(ask(PHONE, SITE, PUBLIC))).containsExactly(uplink(HUB));
        time("the Pi-hole starts", piHole.daemon::start, LAPTOP, ADS, BLOCKED);
        await(PHONE, ADS, BLOCKED);
    }

    @Test
    @Order(5)
    @LongForm
    void silentPiHoleIsBypassedAndReported() {
        time("the Pi-hole hangs", () -> piHole.daemon.signal("STOP"), LAPTOP, ADS, PUBLIC);
        time("the Pi-hole still hangs", () -> {}, LAPTOP, ADS, PUBLIC);
        time("the Pi-hole still hangs", () -> {}, PHONE, ADS, PUBLIC);
        Eventually.holds(() -> assertThat(routing.findings(LAPTOP)).contains("dns-server-failing"));
        time("the Pi-hole goes on", () -> piHole.daemon.signal("CONT"), LAPTOP, ADS, BLOCKED);
        Eventually.holds(() -> assertThat(routing.findings(LAPTOP)).doesNotContain("dns-server-failing"));
        await(PHONE, ADS, BLOCKED);
    }

    @Test
    @Order(6)
    @LongForm
    void nobodyAnswersForDeadOfficeServer() {
        office.daemon.kill();
        for (int asker : List.of(LAPTOP, PHONE)) {
            ask(asker, INTRANET, "");
            ask(asker, ADS, BLOCKED);
        }
        time("the office's server starts", office.daemon::start, LAPTOP, INTRANET, WIKI);
        assertIntranetStaysPrivate();
    }

    @Test
    @Order(7)
    @LongForm
    void machineWithoutAgentReturnsToItsUsualServer() {
        for (boolean forcibly : List.of(false, true)) {
            time(ending(forcibly), () -> resolved(LAPTOP).endAgent(forcibly), LAPTOP, ADS, PUBLIC);
            ask(LAPTOP, INTRANET, "");
            assertThat(dig(LAPTOP, "pi.weft")).isEqualTo(meshAddress(PI));
            time("the agent starts", () -> network.start(LAPTOP), LAPTOP, ADS, BLOCKED);
            await(LAPTOP, INTRANET, WIKI);
        }
        assertIntranetStaysPrivate();
    }

    @Test
    @Order(8)
    @LongForm
    void domainsOutlastSystemdResolved() {
        resolved(LAPTOP).daemon.kill();
        ask(LAPTOP, SITE, "");
        time("systemd-resolved starts", resolved(LAPTOP).daemon::start, LAPTOP, ADS, BLOCKED);
        ask(LAPTOP, INTRANET, WIKI);
    }

    @Test
    @Order(9)
    @LongForm
    void onlyGuestsNeedTheAgentOfTheirGateway() {
        resolved(HUB).endAgent(true);
        ask(PHONE, SITE, "");
        ask(HUB, SITE, PUBLIC);
        ask(LAPTOP, ADS, BLOCKED);
        ask(LAPTOP, INTRANET, WIKI);
        time("the gateway's agent starts", () -> network.start(HUB), PHONE, ADS, BLOCKED);
    }

    @Test
    @Order(10)
    @LongForm
    void byDefaultNoQueryGoesToTheLocalNetwork() {
        network.configure(LAPTOP, ACCEPT_ALL);
        await(LAPTOP, ADS, BLOCKED);

        piHole.daemon.kill();
        ask(LAPTOP, "strict." + ADS, "");
        time("strict, the Pi-hole starts", piHole.daemon::start, LAPTOP, "strict." + ADS, BLOCKED);
        for (boolean forcibly : List.of(false, true)) {
            resolved(LAPTOP).endAgent(forcibly);
            ask(LAPTOP, "strict." + ADS, "");
            time("strict, the agent starts", () -> network.start(LAPTOP), LAPTOP, "strict." + ADS, BLOCKED);
        }
        assertThat(provider.askersOf("strict." + ADS)).isEmpty();

        network.configure(LAPTOP, ACCEPT_ALL, FALL_BACK);
        await(LAPTOP, ADS, BLOCKED);
    }

    /** Each of the two servers passes the name on to a machine that uses the other. */
    @Test
    @Order(11)
    @LongForm
    void twoServersDoNotPassQueriesInCircles() {
        Dnsmasq second = new Dnsmasq(network, LAPTOP, "--server=127.0.0.53", "--address=/own.lab.internal/" + WIKI);
        useServer("lab.internal", "node" + LAPTOP);
        List.of(PI, HUB).forEach(asker -> await(asker, "own.lab.internal", WIKI));

        String name = ask(HUB, "lab.internal", PUBLIC);

        assertThat(second.askersOf(name)).containsExactly(meshAddress(HUB));
        assertThat(piHole.askersOf(name)).isEmpty();
        second.daemon.kill();
    }

    /**
     * Pi-hole's default is dnsmasq's option local-service. A namespace with a published port stands for its container.
     * A script stands for pihole-FTL: it notes its arguments, and the test restarts dnsmasq to match.
     */
    @Test
    @Order(11)
    @LongForm
    void serverThatIgnoresOrRefusesTheMembersIsNamed() {
        sites.sh(LAPTOP, """
                ip netns add hole
                ip link add docker0 up type veth peer name eth0 netns hole
                ip address add 172.30.0.1/24 dev docker0
                ip -n hole address add 172.30.0.53/24 dev eth0
                ip -n hole link set eth0 up
                ip -n hole route add default via 172.30.0.1
                sysctl -w net.ipv4.ip_forward=1
                nft add table ip published
                nft 'add chain ip published ports { type nat hook prerouting priority dstnat; }'
                nft 'add rule ip published ports iifname wg0 meta l4proto { tcp, udp } th dport 53 dnat to 172.30.0.53'
                """);
        String add = "weft dns add hole.internal node" + LAPTOP;
        String address = "--address=/hole.internal/" + WIKI;
        NodeDaemon shipped = inContainer("--local-service", address);
        assertThat(sites.sh(HUB, add)).contains("does not answer this machine (timed out)", "dns.listeningMode ALL");
        RemedyUser user = new RemedyUser(network, LAPTOP);
        user.install(LAPTOP, "pihole-FTL", "echo \"$*\" >/run/pihole");
        sites.sh(PHONE, "dig -r +tries=1 first.hole.internal || true");
        user.paste(HUB, Code.DNS_SERVER_FAILING, "status");
        assertThat(sites.sh(LAPTOP, "cat /run/pihole")).isEqualTo("--config dns.listeningMode ALL\n");
        shipped.kill();

        NodeDaemon opened = inContainer("--except-interface=nonexisting", address);
        assertThat(sites.sh(HUB, add)).contains("answers this machine");
        await(PHONE, "hole.internal", WIKI);
        user.awaitGone(HUB, Code.DNS_SERVER_FAILING, "status");
        opened.kill();

        // Without a server to ask, it refuses every query, as a Pi-hole does above its limit.
        NodeDaemon limited = inContainer();
        sites.sh(PHONE, "dig -r +tries=1 $(seq -f q%g.hole.internal 50)");
        user.paste(HUB, Code.DNS_SERVER_REFUSING, "status");
        assertThat(sites.sh(LAPTOP, "cat /run/pihole")).isEqualTo("--config dns.rateLimit.count 10000\n");
        limited.kill();
        // This finding is about the last five minutes. ServerChoiceTest sees it end, in virtual time.
        sites.sh(HUB, "weft dns remove hole.internal");
        sites.sh(LAPTOP, "nft delete table ip published; ip netns delete hole; sysctl -w net.ipv4.ip_forward=0");
    }

    private static NodeDaemon inContainer(String... options) {
        NodeDaemon daemon = new NodeDaemon(
                network.lab,
                LAPTOP,
                Stream.concat(Stream.of("ip", "netns", "exec", "hole"), Dnsmasq.command(options).stream())
                        .toList());
        Eventually.holds(() -> assertThat(sites.sh(LAPTOP, "ss -N hole -Hltn")).contains(":53"));
        return daemon;
    }

    @Test
    @Order(12)
    @LongForm
    void exitThatUsesThePiHoleDoesNotSendItsQueriesBack() {
        network.configure(HUB, ACCEPT_ALL, FALL_BACK);
        await(HUB, ADS, BLOCKED);
        useExit(PI);
        Eventually.holds(
                () -> assertThat(provider.askersOf(ask(PI, SITE, PUBLIC))).containsExactly(uplink(HUB)));

        List.of(HUB, LAPTOP, PHONE).forEach(asker -> assertOneQueryEach(asker, HUB));
        piHole.daemon.kill();
        assertThat(provider.askersOf(ask(PHONE, ADS, PUBLIC))).containsExactly(uplink(HUB));
        piHole.daemon.start();
        leaveExit(PI);
    }

    @Test
    @Order(13)
    @LongForm
    void noQueryLeavesBesideAnExit() {
        String domain = "exit." + ADS;
        useExit(LAPTOP);
        await(LAPTOP, domain, BLOCKED);
        ask(LAPTOP, INTRANET, WIKI);

        time("exit, the Pi-hole is killed", piHole.daemon::kill, LAPTOP, domain, PUBLIC);
        time("exit, the Pi-hole starts", piHole.daemon::start, LAPTOP, domain, BLOCKED);
        for (boolean forcibly : List.of(false, true)) {
            time("exit, " + ending(forcibly), () -> resolved(LAPTOP).endAgent(forcibly), LAPTOP, domain, PUBLIC);
            ask(LAPTOP, INTRANET, WIKI);
            time("exit, the agent starts", () -> network.start(LAPTOP), LAPTOP, domain, BLOCKED);
        }
        useServer(domain, PROVIDER);
        await(LAPTOP, domain, PUBLIC);
        assertThat(dig(LAPTOP, overTcp(domain))).isEqualTo(PUBLIC);

        assertThat(provider.askersOf(domain)).containsOnly(uplink(HUB));
        leaveExit(LAPTOP);
    }

    @Test
    @Order(14)
    @LongForm
    void serverIsReachedOverIpv6() {
        sites.address(OFFICE, "lan0", "fd00:1::53/64");
        sites.address(HUB, "lan0", "fd00:1::1/64");
        sites.sh(HUB, "sysctl -w net.ipv6.conf.all.forwarding=1");
        routing.offer(HUB, "fd00:1::/64", true);
        String domain = "six." + INTRANET;
        useServer(domain, "fd00:1::53");

        Eventually.holds(
                () -> assertThat(office.askersOf(ask(LAPTOP, domain, WIKI))).containsExactly("fd00:1::1"));
        assertThat(dig(LAPTOP, overTcp(domain))).isEqualTo(WIKI);
    }

    @Test
    @Order(15)
    @LongForm
    void localHostWithTheAddressOfTheServerIsNotAsked() {
        sites.address(INTERNET, "eth0", "192.168.1.53/24");
        sites.address(LAPTOP, "eth0", "192.168.1.77/24");
        sites.sh(LAPTOP, "sysctl -w net.ipv4.conf.all.rp_filter=2");
        network.settle(MEMBERS);
        Eventually.holds(() -> assertThat(dig(LAPTOP, "@192.168.1.53 " + SITE)).isEqualTo(PUBLIC));

        await(LAPTOP, INTRANET, WIKI);
        assertIntranetStaysPrivate();
    }

    @Test
    @Order(16)
    @LongForm
    void deadRouterTakesOnlyItsDomainAlong() {
        network.powerOff(HUB);
        ask(LAPTOP, INTRANET, "");
        time("the router is off", () -> {}, LAPTOP, ADS, BLOCKED);
        time("the router starts", () -> network.start(HUB), LAPTOP, INTRANET, WIKI);
        assertIntranetStaysPrivate();
    }

    @Test
    @Order(17)
    void removedServerIsNoLongerAsked() {
        assertThat(howTo.run(HUB, "weft dns")).contains(INTRANET, "192.168.1.53", "pi");
        howTo.run(HUB, "weft dns remove .");

        Eventually.holds(() -> assertThat(resolved(LAPTOP).domains()).doesNotContain("~."));
        assertThat(piHole.askersOf(ask(LAPTOP, ADS, PUBLIC))).isEmpty();
        howTo.assertAllRun();
    }

    /** A loop would bring the query to the Pi-hole a second time. */
    private static void assertOneQueryEach(int asker, int lastHop) {
        String name = ask(asker, SITE, PUBLIC);
        assertThat(piHole.askersOf(name)).containsExactly(meshAddress(asker == PHONE ? HUB : asker));
        assertThat(provider.askersOf(name)).containsExactly(uplink(lastHop));
    }

    private static void assertIntranetStaysPrivate() {
        assertThat(provider.askersOf(INTRANET)).isEmpty();
        assertThat(piHole.askersOf(INTRANET)).isEmpty();
    }

    private static void useServer(String domain, String server) {
        network.agent(HUB).post("/v1/dns", new DnsJson.Request(domain, List.of(server)), DnsJson.class);
        network.settle(MEMBERS);
    }

    private static void useExit(int user) {
        routing.offer(HUB, Offer.EXIT_KEY, true);
        routing.useExit(user, HUB);
        network.settle(MEMBERS);
        // systemd-resolved repeats a query that is under way when its servers change.
        resolved(user).awaitRegistration("~.");
    }

    private static void leaveExit(int user) {
        network.agent(user).post("/v1/exit", new RoutesJson.Request(null, null, null, null), RoutesJson.class);
        network.settle(MEMBERS);
    }

    /** Reports the time from the beginning of an event to the first answer of the expected kind. */
    private static void time(String event, Runnable action, int asker, String domain, String answer) {
        Deadline clock = Deadline.unlimited();
        action.run();
        long actionMillis = clock.elapsedMillis();
        await(asker, domain, answer);
        Figures.report("%s: node%d gets %s after %d ms, of which the event took %d ms"
                .formatted(event, asker, answer, clock.elapsedMillis(), actionMillis));
    }

    private static void await(int asker, String domain, String answer) {
        Eventually.holds(() -> ask(asker, domain, answer));
    }

    /** Asks once for a new name in the domain, and returns that name. An empty answer stands for any failure. */
    private static String ask(int asker, String domain, String answer) {
        queries++;
        String name = "q" + queries + "." + domain;
        assertThat(dig(asker, name))
                .as(() -> "node" + asker + " asks for " + name + story(asker == PHONE ? HUB : asker))
                .isEqualTo(answer);
        return name;
    }

    /** Waits as long as the C library would. */
    private static String dig(int asker, String arguments) {
        return sites.sh(asker, "dig -r +short +tries=1 +time=5 " + arguments + " | sed '/^;/d'")
                .strip();
    }

    /** Goes straight to the laptop's agent, since systemd-resolved would pass the query on by UDP. */
    private static String overTcp(String name) {
        return "+tcp -p 61053 @" + meshAddress(LAPTOP) + " " + name;
    }

    private static String story(int member) {
        return "\n" + LogTail.of(network.folder(member).hostLog()) + "\n"
                + LogTail.of(network.folder(member).agentLog());
    }

    private static String ending(boolean forcibly) {
        return forcibly ? "the agent is killed" : "the agent stops";
    }

    private static Resolved resolved(int member) {
        return Objects.requireNonNull(RESOLVED.get(member));
    }

    private static String meshAddress(int member) {
        return Objects.requireNonNull(network.identity(member).meshIp4());
    }

    private static String uplink(int member) {
        return "198.18.0." + member;
    }
}
