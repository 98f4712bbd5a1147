package dev.weft.agent.dns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.dns.Handling.Action;
import dev.weft.agent.hosts.DomainConsent;
import dev.weft.agent.hosts.NameDuties;
import dev.weft.agent.testing.FakeClock;
import dev.weft.agent.testing.SampleFacts;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.FactKind;
import dev.weft.controlplane.naming.DnsServers;
import dev.weft.controlplane.naming.DomainName;
import dev.weft.controlplane.naming.OwnDomain;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.Ranges;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.Message;
import org.xbill.DNS.Type;

/** This machine is a gateway and an exit; node2 runs a Pi-hole and routes the office's LAN. */
class ServerChoiceTest {
    private static final Member PI = Samples.member(2, "node2", MemberStatus.ALIVE);
    private static final Map<String, String> ASKERS = Map.of(
            "self",
            "10.86.0.17",
            "guest",
            "10.99.0.2",
            "user",
            "10.86.0.19",
            "pi",
            PI.meshIp6().getHostAddress());

    private final FakeClock clock = new FakeClock();
    private final List<IpPrefix> machine = new ArrayList<>(List.of(IpPrefix.parse("10.86.0.17")));
    private Snapshot snapshot = SampleFacts.withValue(
            Samples.snapshot(), OwnDomain.TOPIC, Samples.SELF, OwnDomain.KEY, new DomainName("home.example.org"));
    private final List<IpPrefix> served = new ArrayList<>(Ranges.mesh(snapshot.view()));
    private String accepted = ".";
    private boolean isStrict;
    private boolean usesExit;

    ServerChoiceTest() {
        served.add(IpPrefix.parse("10.99.0.2"));
        route(PI.id(), "192.168.1.0/24", "192.168.1.0/24");
        dns("office.internal", "192.168.1.53");
    }

    private void route(NodeId router, String range, String lan) {
        Offer offer = new Offer(IpPrefix.parse(range), IpPrefix.parse(lan), true);
        snapshot = SampleFacts.withValue(snapshot, Offer.OFFERED, router, offer.key(), offer);
        snapshot = SampleFacts.withValue(snapshot, Offer.APPROVED, Samples.SELF, offer.approvalKey(router), offer);
    }

    private void dns(String domain, Object servers) {
        snapshot = SampleFacts.with(
                snapshot, DnsServers.TOPIC, Samples.SELF, domain, Map.of("servers", servers.toString()));
    }

    private DnsSettings settings() {
        return new DnsSettings(
                new DomainConsent(Set.of(new DomainName(accepted)), Set.of(new DomainName("declined.example"))),
                isStrict,
                () -> usesExit);
    }

    private ServerChoice choice() {
        return new ServerChoice(snapshot, new NameDuties(List.of(), served, null), settings(), machine);
    }

    private Handling handling(String asker, String name) {
        return choice().handling(
                        Endpoint.parseAddress(ASKERS.getOrDefault(asker, asker)), new DomainName(name).labels());
    }

    private String ask(String asker, String name) {
        Handling handling = handling(asker, name);
        return handling.servers().stream()
                        .map(server -> server.address().getHostAddress() + " " + server.via() + " ")
                        .collect(Collectors.joining())
                + handling.otherwise();
    }

    @ParameterizedTest
    @CsvSource({"self", "guest", "user"})
    void queriesFailAfterAConflictAboutTheirDomain(String asker) {
        snapshot = SampleFacts.with(
                Samples.snapshot(),
                DnsServers.TOPIC,
                Samples.SELF,
                "office.internal",
                FactKind.DNS.stricter(
                        "office.internal", Map.of("servers", "192.168.1.53"), Map.of("servers", "192.168.1.54")));
        snapshot = SampleFacts.with(
                snapshot,
                OwnDomain.TOPIC,
                Samples.SELF,
                OwnDomain.KEY,
                FactKind.DOMAIN.stricter(
                        OwnDomain.KEY, Map.of("domain", "a.internal"), Map.of("domain", "b.internal")));

        assertThat(List.of("wiki.office.internal", "nas.a.internal", "nas.b.internal"))
                .allSatisfy(name -> assertThat(ask(asker, name)).isEqualTo("FAIL"));
        assertThat(ask(asker, "nas.c.internal")).startsWith("ASK");
        assertThat(choice().domains())
                .extracting(DomainName::text)
                .containsExactlyInAnyOrder("office.internal", "a.internal", "b.internal");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            .           | self  | bank.example           | 10.86.0.18 TUNNEL ASK_PAST_STUB
            .           | self  | a.declined.example     | ASK_PAST_STUB
            .           | self  | a.here.internal        | ASK_PAST_STUB
            .           | self  | a.office.internal      | 192.168.1.53 TUNNEL FAIL
            .           | self  | backoffice.internal    | 10.86.0.18 TUNNEL ASK_PAST_STUB
            .           | self  | a.home.example.org     | ANSWER_FROM_ZONE
            .           | self  | a.lab.home.example.org | 192.168.1.54 TUNNEL FAIL
            example.org | self  | bank.example           | ASK_PAST_STUB
            example.net | self  | a.home.example.org     | ASK_PAST_STUB
            example.net | self  | office.internal        | 192.168.1.53 TUNNEL FAIL
            example.net | guest | bank.example           | 10.86.0.18 TUNNEL ASK_SYSTEM
            example.net | guest | a.home.example.org     | ANSWER_FROM_ZONE
            .           | guest | bank.example           | 10.86.0.18 TUNNEL ASK_PAST_STUB
            example.net | user  | bank.example           | ASK_SYSTEM
            .           | user  | bank.example           | ASK_PAST_STUB
            example.org | user  | a.home.example.org     | ASK_PAST_STUB
            .           | user  | a.lab.home.example.org | ASK_PAST_STUB
            .           | user  | a.pi.internal          | 10.86.0.18 TUNNEL FAIL
            .           | pi    | a.pi.internal          | ASK_PAST_STUB
            """)
    void longestDomainThatAppliesToTheAskerWins(String consent, String asker, String name, String expected) {
        accepted = consent;
        dns(".", PI.id());
        dns("here.internal", Samples.SELF);
        dns("pi.internal", PI.id());
        dns("lab.home.example.org", "192.168.1.54");

        assertThat(ask(asker, name)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        app.localhost            | A    | NOERROR 127.0.0.1
        LOCALHOST                | AAAA | NOERROR 0:0:0:0:0:0:0:1
        localhost                | MX   | NOERROR
        a.invalid                | A    | NXDOMAIN
        a.onion                  | A    | NXDOMAIN
        _dns.resolver.arpa       | SVCB | NOERROR
        a.tor.onion              | A    | passed on
        localhost.example        | A    | passed on
        nas.home.arpa            | A    | passed on
        dc.corp.local            | A    | passed on
        ipv4only.arpa            | AAAA | passed on
        1.1.168.192.in-addr.arpa | PTR  | passed on
        """)
    void specialUseNamesAreAnsweredAsTheRfcsSay(String name, String type, String expected) throws IOException {
        dns(".", PI.id());
        dns("tor.onion", PI.id());
        Responder.Reply reply = Responder.reply(
                        ResponderTest.query(name, Type.value(type)).toWire(),
                        new Zone(snapshot, NameDuties.NONE),
                        labels -> choice().handling(Endpoint.parseAddress("10.99.0.2"), labels),
                        false)
                .orElseThrow();

        assertThat(reply.tryUpstream() ? "passed on" : ResponderTest.text(new Message(reply.bytes())))
                .isEqualTo(expected);
    }

    @Test
    void plainMemberForwardsNothingForOthers() {
        served.clear();

        assertThat(ask("user", "a.office.internal")).isEqualTo("REFUSE");
        assertThat(ask("user", "a.home.example.org")).isEqualTo("ANSWER_FROM_ZONE");
        assertThat(ask("self", "bank.example")).isEqualTo("REFUSE");
        usesExit = true;
        assertThat(ask("self", "bank.example")).isEqualTo("ASK_PAST_STUB");
    }

    @Test
    void serversMachineIsExemptButItsGuestsAreNot() {
        dns(".", PI.id() + "," + Samples.SELF);

        assertThat(choice().domains()).doesNotContain(DomainName.ROOT);
        assertThat(ask("self", "bank.example")).isEqualTo("ASK_PAST_STUB");
        assertThat(ask("guest", "bank.example")).isEqualTo("10.86.0.18 TUNNEL 10.86.0.17 OWN_NETWORK ASK_SYSTEM");
    }

    @Test
    void lanGainsNoQueriesByHandingOutTheServersAddress() {
        dns(".", "192.168.1.53");
        machine.add(IpPrefix.parse("192.168.1.53"));

        assertThat(choice().forwardedDomains()).containsExactly(new DomainName("office.internal"));
        isStrict = true;
        assertThat(ask("self", "bank.example")).isEqualTo("192.168.1.53 OWN_NETWORK FAIL");
    }

    @ParameterizedTest
    @CsvSource({
        "192.168.2.53, false, 192.168.2.53 NO_ROUTE",
        "10.7.0.53, true, 192.168.3.53 OWN_NETWORK",
        "203.0.113.53, false, 203.0.113.53 OWN_NETWORK",
        "203.0.113.53, true, 203.0.113.53 TUNNEL"
    })
    void serverIsReachedOnlyOnItsProperPath(String server, boolean withExit, String expected) {
        usesExit = withExit;
        route(Samples.SELF, "10.7.0.0/24", "192.168.3.0/24");
        dns("shop.internal", server);

        assertThat(ask("self", "shop.internal")).isEqualTo(expected + " FAIL");
    }

    @Test
    void fallBackNeitherLoopsNorBypassesAnExit(@TempDir Path root) throws IOException {
        Path resolvConf = Files.createDirectories(root.resolve("etc")).resolve("resolv.conf");
        Files.writeString(resolvConf, "nameserver 127.0.0.53\n");
        Files.writeString(
                Files.createDirectories(root.resolve("run/systemd/resolve")).resolve("resolv.conf"),
                "nameserver 10.86.0.17\nnameserver 192.0.2.1\n");
        assertThat(usual(Action.ASK_PAST_STUB, null, root)).containsExactly("192.0.2.1:53");

        usesExit = true;
        assertThat(usual(Action.ASK_PAST_STUB, PI.meshIp4(), root)).containsExactly("10.86.0.18:61053");
        assertThat(usual(Action.ASK_PAST_STUB, null, root)).isEmpty();
        assertThat(usual(Action.ASK_SYSTEM, PI.meshIp4(), root)).containsExactly("127.0.0.53:53");
        Files.writeString(resolvConf, "nameserver 192.0.2.1\n");
        assertThat(usual(Action.ASK_SYSTEM, PI.meshIp4(), root)).containsExactly("10.86.0.18:61053");
    }

    private List<String> usual(Action action, @Nullable InetAddress exit, Path root) {
        return new Forwarder(choice(), new Failover(clock), 0, () -> usesExit, exit)
                .usual(action, root).stream()
                        .map(turn -> turn.server().address().getHostAddress() + ":" + turn.port())
                        .toList();
    }

    @Test
    void agentFindsPublicEndpointsWithoutTheNetworksServers() {
        Uplink uplink = new Uplink(settings(), () -> snapshot, clock);
        List<String> hosts = List.of("Home.example.org.", "pi.example.net", "proxy.office.internal");
        assertThat(hosts).filteredOn(uplink::isRedirected).isEqualTo(hosts.subList(0, 1));
        dns(".", PI.id());
        assertThat(hosts).filteredOn(uplink::isRedirected).isEqualTo(hosts.subList(0, 2));
    }

    @Test
    void serverThatRefusesEverythingIsReportedForAWhile() {
        Failover failover = new Failover(clock);
        Handling.Server office = handling("self", "office.internal").servers().get(0);
        for (int query = 1; query < 4 * Failover.MAX_REFUSALS_IN_A_ROW; query++) {
            failover.answered(office, query % Failover.MAX_REFUSALS_IN_A_ROW != 0);
        }
        assertThat(failover.refusals(choice())).isEmpty();

        failover.answered(office, true);
        failover.answered(office, false);
        assertThat(failover.refusals(choice())).contains("192.168.1.53 has refused 50 or more queries in a row");
        clock.nowMillis += Failover.FORGET_MILLIS;
        assertThat(failover.refusals(choice())).isEmpty();
    }

    @Test
    void uselessServersAreReportedWithTheirCause() {
        dns(".", "192.168.2.53");
        dns("gone.internal", Samples.member(9, "gone", MemberStatus.REVOKED).id());
        Failover failover = new Failover(clock);
        failover.silent(handling("self", "office.internal").servers().get(0), "timed out");

        assertThat(ask("self", "gone.internal")).isEqualTo("FAIL");
        assertThat(failover.review(choice()))
                .contains(
                        "192.168.1.53 for office.internal did not answer the last query (timed out)",
                        "no approved route leads to the DNS server 192.168.2.53 for all names",
                        "gone.internal has left");
        clock.nowMillis += Failover.FORGET_MILLIS;
        assertThat(failover.review(choice())).doesNotContain("office.internal");
    }

    @Test
    void withheldDomainIsNotBlamedOnServersThatHaveLeft() {
        dns("disputed.internal", NodeId.NOBODY);

        assertThat(new Failover(clock).review(choice()))
                .contains("disputed.internal are on hold")
                .doesNotContain("has left");
    }
}
