package dev.weft.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.agent.dns.ServerTrial;
import dev.weft.agent.hosts.DomainConsent;
import dev.weft.agent.hosts.HostNames;
import dev.weft.agent.http.AgentServer;
import dev.weft.agent.testing.FakeAgentNode;
import dev.weft.agent.testing.MadeUpMesh;
import dev.weft.agent.testing.SampleLedger;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.ledger.event.FactKind;
import dev.weft.controlplane.naming.DnsServers;
import dev.weft.controlplane.naming.DomainName;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.Ranges;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The own domain, aliases and DNS servers. The ledger is real, node1 is its only owner, and no agent acts on it. */
class NamingCommandsTest {
    private final FakeAgentNode agent = new FakeAgentNode();
    private final MadeUpMesh mesh = new MadeUpMesh("lab", "node1", SampleLedger.START);
    private final int nas = mesh.join("nas");
    private final int old = mesh.join("old");
    private final Path folder;

    @AutoClose
    final AgentServer server;

    NamingCommandsTest(@TempDir Path folder) {
        this.folder = folder;
        mesh.run(FeatureLevel.CURRENT, 1, nas);
        mesh.run(FeatureLevel.OUTAGES, old);
        mesh.add(new Guest("phone", Samples.key(9), 7, mesh.id(1), null, List.of(), false));
        server = AgentServer.start(agent, folder.resolve("run/weft.sock"));
    }

    private String print(String line) {
        agent.controlPlane.follow(mesh);
        return CommandRun.print(folder, line.split(" ", -1)).replaceAll("\\s+", " ");
    }

    private String refusal(int node, String line) {
        agent.controlPlane.follow(mesh, node);
        int entries = mesh.copy().entries().size();
        CommandRun run = CommandRun.in(folder, line.split(" ", -1));
        assertThat(run.exitCode()).as("%s: %s", line, run.out()).isNotZero();
        assertThat(mesh.copy().entries()).hasSize(entries);
        return run.err().replaceAll("\\s+", " ");
    }

    @Test
    void addedServersAreTriedAndEachOutcomeHasItsSentence() {
        agent.trials = Stream.of(ServerTrial.Outcome.values())
                .map(outcome -> new ServerTrial(Endpoint.parseAddress("192.0.2.53"), outcome, "timed out", true))
                .toList();

        assertThat(print("dns add . nas"))
                .contains(
                        "may still ignore the others",
                        "53 for TCP",
                        "53 for UDP",
                        "refuses",
                        "a failure",
                        "does not answer this machine (timed out)");
        assertThat(print("dns add . old --dry-run")).doesNotContain("192.0.2.53");
        CommandRun json = CommandRun.in(folder, "dns", "add", ".", "old", "--json");
        assertThat(json.out()).startsWith("{").doesNotContain("Warning");
        assertThat(json.err()).contains("dns.listeningMode ALL");
    }

    @Test
    void eachFactHasItsPreviewAndItsSentencesAndNamesOldMembers() {
        for (List<String> each : List.of(
                List.of("domain set Home.Example.ORG.", "the network's domain", "home.example.org"),
                List.of("name add Photos.home.example.org. --to NAS.weft", "the alias photos", "nas"),
                List.of("dns add . photos,192.0.2.53", "DNS servers for everything", "nas, then 192.0.2.53"))) {
            String line = each.get(0);
            assertThat(refusal(nas, line + " --dry-run")).contains("only an owner");
            assertThat(print(line + " --dry-run")).contains(each.get(1) + ": none -> " + each.get(2));
            assertThat(print("ledger")).doesNotContain(each.get(1));
            print(line);
            assertThat(print(line + " --dry-run")).contains("Nothing in the network changes");
            assertThat(print("ledger --topic names")).contains(each.get(1) + " to " + each.get(2));
        }
        assertThat(print("ledger --about photos.home.example.org")).contains("set the alias");
        assertThat(print("explain photos.home.example.org")).contains("nas is alive");

        assertThat(print("dns remove . --dry-run")).contains("-> none");
        assertThat(print("dns remove .")).contains("Removed the DNS servers for everything.");
        assertThat(print("name remove photos.home.example.org")).doesNotContain("photos.weft");
        assertThat(print("domain remove")).contains("Removed the domain");
        assertThat(print("ledger"))
                .contains("removed the list of DNS", "removed the name photos", "removed the network's domain");
    }

    private void conflict(FactKind kind, String topic, String key, Map<String, String> one) {
        Topic<Map<String, String>> raw = new Topic<>(topic, true, fields -> fields, (same, fields) -> fields);
        mesh.state(1, raw, key, kind.stricter(key, one, Map.of()));
    }

    @Test
    void whatIsWithheldIsShownUntilAnOwnerDecides() {
        conflict(FactKind.NAME, "name", "photos", Map.of("addresses", "192.168.1.20"));
        conflict(FactKind.DNS, "dns", "office.internal", Map.of("servers", "192.168.1.53"));
        conflict(FactKind.DOMAIN, "domain", "own", Map.of("domain", "home.internal"));
        mesh.announce(old, "photos");

        assertThat(HostNames.of(mesh.view()).taken())
                .contains("photos-" + mesh.id(old).shortText());
        assertThat(print("name")).contains("photos.weft", "on hold");
        assertThat(refusal(1, "explain photos")).contains("stands for nobody");
        assertThat(print("dns")).contains("no server is asked about office.internal");
        assertThat(print("domain")).contains("queries for home.internal fail");
        assertThat(print("ledger"))
                .contains("photos to nobody", "office.internal to nobody", "let nobody answer for home.internal");

        assertThat(print("name add photos --to nas")).contains("those of nas");
        assertThat(print("dns remove office.internal")).contains("Removed the DNS servers");
        assertThat(print("domain remove")).doesNotContain("home.internal");
    }

    @Test
    void whatAMembersOwnSurroundingsMayUseNeedsConsent() {
        assertThat(print("domain set home.internal")).contains("accepts it").doesNotContain("acceptDomains");
        assertThat(print("domain set home.example.org"))
                .contains("does not accept it", "weft dns accept home.example.org");
        for (String domain : List.of(
                ".",
                "org",
                "internal",
                "ec2.internal",
                "host.docker.internal",
                "c.project.internal",
                "lan",
                "nas.lan",
                "home.arpa",
                "corp.local",
                "1.168.192.in-addr.arpa")) {
            assertThat(print("dns add " + domain + " nas --dry-run")).contains("'weft dns accept " + domain + "'");
        }
    }

    @Test
    void mistakesAreRefusedWithTheirCause() {
        assertThat(print("domain set home.example.org")).contains("home.example.org");
        assertThat(print("dns add office.internal nas")).contains("office.internal nas");
        """
        domain set https://a.example.org:8443/x | write 'a.example.org'
        domain set *.a.example.org              | write 'a.example.org'
        domain set bücher.example.org           | xn--
        domain set a..example.org               | is not a domain
        domain set LONG.LONG.LONG.org           | at most 189
        domain set example.org                  | mesh.example.org
        domain set example.co.uk                | mesh.example.co.uk
        domain set home.arpa                    | mesh.home.arpa
        domain set internal                     | in use outside
        domain set .                            | in use outside
        domain set my.home.local                | in use outside
        domain set 10.in-addr.arpa              | in use outside
        domain set home.weft                    | answers for .weft
        domain set office.internal              | no DNS server would be asked
        dns add a.home.example.org nas          | no DNS server would be asked
        dns add LONG.LONG.LONG.LONG nas         | at most 253
        dns add ~. nas                          | write '.'
        dns add * nas                           | write '.'
        dns add .. nas                          | is not a domain
        dns add local nas                       | multicast DNS
        dns add localhost nas                   | the machine that asks
        dns add 192.168.1.0/24 nas              | reverse zone
        dns add . 127.0.0.53                    | the same server
        dns add . ff02::fb                      | the same server
        dns add . 192.168.1.1:5353              | port 53
        dns add . [fd00::1]:53                  | port 53
        dns add . nas#5335                      | port 53
        dns add . 10.86.0.1                     | no member has the address
        dns add . nsa                           | did you mean 'nas'
        dns add . phone                         | is a guest
        dns add . nas old node1 fd00::1 fd00::2 | 1 to 4 servers
        dns remove other.internal               | has no DNS servers
        name add old --to nas                   | keeps that name
        name add phone --to nas                 | keeps that name
        name add photos --to phone              | is a guest
        name add photos.example.com --to nas    | one word without dots
        name add photos nas                     | --to MEMBER
        name add photos 192.0.2.1 --to nas      | either
        """.replace("LONG", "a".repeat(63))
                .lines()
                .map(row -> row.split(" +\\| ", 2))
                .forEach(row -> assertThat(refusal(1, row[0])).as(row[0]).contains(row[1]));
        assertThat(refusal(1, "name add " + mesh.id(old).shortText() + " --to nas"))
                .contains("keeps that name");
    }

    @Test
    void aliasAndServerEndWithTheirMemberAndPassOnlyToItsSuccessor() {
        String address =
                mesh.view().member(mesh.id(nas)).orElseThrow().meshIp6().getHostAddress();
        assertThat(print("name add photos --to nas")).contains("those of nas");
        assertThat(print("dns add . " + address)).contains(". nas (");
        assertThat(print("revoke nas --dry-run"))
                .contains("photos: nas -> a member that is gone", "weft name add photos --to", "weft dns add . SERVER");

        mesh.sign(new TrustChange.Revoke(mesh.id(nas)));
        int claimant = mesh.join("photos");
        assertThat(print("name")).contains("its member is gone");
        assertThat(print("dns")).contains("nas (gone)", "the DNS server nas", "no longer a member");
        assertThat(refusal(1, "ping photos")).contains("an alias of a member that has left or was revoked");

        String successor = mesh.id(mesh.join("new", JoinTerms.replacing(mesh.id(nas), List.of())))
                .toString();
        for (String line : List.of("name --json", "dns --json", "explain photos --json")) {
            assertThat(print(line))
                    .contains(successor)
                    .doesNotContain(mesh.id(claimant).toString());
        }
    }

    @Test
    void aliasNeverStandsForAMachineInAChangeOfTrust() {
        assertThat(print("name add photos --to nas")).contains("in use");
        String claimant = "photos-" + mesh.id(mesh.join("photos")).shortText();
        for (String line :
                List.of("revoke photos", "revoke old photos", "role set photos admin", "tag set photos web")) {
            assertThat(refusal(1, line + " --yes")).contains("is an alias of nas");
        }
        assertThatThrownBy(() -> mesh.applyRules("allow all to photos")).hasMessageContaining("is an alias of nas");
        assertThat(print("revoke " + claimant + " --dry-run"))
                .contains("-> out")
                .doesNotContain("alias");
    }

    @Test
    void missingRouteAndClosedPortAreNoted() {
        assertThat(print("dns add office.internal 192.168.1.1 nas")).contains("no approved route leads to 192.168.1.1");
        mesh.route(nas, new Offer(Ranges.parse("192.168.1.0/24"), Ranges.parse("192.168.1.0/24"), true));
        assertThat(print("dns")).doesNotContain("route", "rules");
        mesh.applyRules("allow node1 to nas");
        assertThat(print("dns"))
                .contains("keep old from port 53 of nas", "keep node1, old from port 53 of 192.168.1.1");
        mesh.applyRules("allow all to nas port 53\nallow all to 192.168.1.1 port 53");
        assertThat(print("dns")).doesNotContain("rules");
    }

    @Test
    void domainsWithServersAreLimited() {
        for (int number = 0; number < DnsServers.MAX_DOMAINS; number++) {
            DomainName domain = new DomainName(number + ".internal");
            mesh.state(
                    1,
                    DnsServers.TOPIC,
                    domain.text(),
                    new DnsServers(domain, List.of(new DnsServers.OnMember(mesh.id(nas)))));
        }
        assertThat(refusal(1, "dns add . nas")).contains("at most 32");
        assertThat(print("dns add 0.internal node1")).contains("0.internal node1");
    }

    @Test
    void machineThatAcceptsADomainCountsAtOnce() {
        agent.consent = new DomainConsent(Set.of(DomainName.parse("home.example.org")), Set.of());

        assertThat(print("domain set home.example.org")).contains("This machine accepts it. Accepted by node1.");
    }
}
