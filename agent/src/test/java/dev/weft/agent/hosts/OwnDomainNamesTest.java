package dev.weft.agent.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.config.AgentConfigReader;
import dev.weft.agent.testing.SampleFacts;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.naming.Alias;
import dev.weft.controlplane.naming.DnsServers;
import dev.weft.controlplane.naming.OwnDomain;
import dev.weft.controlplane.time.Clock;
import dev.weft.program.command.Remedy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnDomainNamesTest {
    private static final String BEFORE = "192.168.1.5 Node1.home.example.org";
    private static final String ACCEPTED = "acceptDomains = ['Home.Example.org.']\n";
    private static final Snapshot WITH_DOMAIN = SampleFacts.with(
            Samples.snapshot(), OwnDomain.TOPIC, Samples.node(1), OwnDomain.KEY, Map.of("domain", "home.example.org"));

    private final Path hosts;

    OwnDomainNamesTest(@TempDir Path folder) throws IOException {
        hosts = Files.writeString(folder.resolve("hosts"), BEFORE);
    }

    private HostsKeeper start(String settings, Snapshot snapshot) throws IOException {
        AgentConfig config =
                AgentConfigReader.read(Files.writeString(hosts.resolveSibling("weft.toml"), settings), "host");
        DomainConsent consent = new DomainConsent(config.acceptDomains(), config.declineDomains());
        HostsKeeper keeper =
                new HostsKeeper(hosts, ShortNames.NONE, consent, hosts.resolveSibling("wanted"), Clock.system(), 0);
        keeper.update(snapshot);
        return keeper;
    }

    @Test
    void namesGoWithTheDomainTheConsentOrTheNetwork() throws IOException {
        HostsKeeper keeper = start(ACCEPTED, WITH_DOMAIN);
        assertThat(hosts).content().contains(" node2.home.example.org ").doesNotContain(" node1.home");
        keeper.update(Samples.snapshot());
        assertThat(hosts).content().contains("node2.weft").doesNotContain("node2.home");

        keeper.update(WITH_DOMAIN);
        start("", WITH_DOMAIN);
        assertThat(hosts).content().contains("node2.weft").doesNotContain("node2.home");

        start(ACCEPTED, WITH_DOMAIN).remove(WITH_DOMAIN);
        assertThat(hosts).content().isEqualTo(BEFORE);
    }

    @Test
    void eitherAnswerEndsTheNote() throws IOException {
        Snapshot snapshot =
                SampleFacts.with(WITH_DOMAIN, DnsServers.TOPIC, Samples.node(1), ".", Map.of("servers", "192.0.2.1"));
        String accept = "acceptDomains = [\".\", \"home.example.org\"]";
        String decline = "declineDomains = [\".\"]";

        assertThat(start(ACCEPTED, snapshot).unaccepted().remedy().steps())
                .extracting(Remedy.Step::command)
                .containsExactly("weft dns accept .", "weft dns decline .");
        assertThat(start(accept, snapshot).unaccepted().evidence()).isEmpty();
        assertThat(start(ACCEPTED + decline, snapshot).unaccepted().evidence()).isEmpty();
        assertThat(hosts).content().contains("node2.home.example.org");
    }

    @Test
    void aliasOfARevokedMemberPassesToNobody() throws IOException {
        Snapshot members = Samples.snapshot(
                Samples.member(1, "photos", MemberStatus.ALIVE), Samples.member(2, "server", MemberStatus.REVOKED));
        start(
                "",
                SampleFacts.withValue(
                        members, Alias.TOPIC, Samples.node(1), "photos", new Alias("photos", Samples.node(2))));

        assertThat(hosts).content().contains(" photos-").doesNotContain("photos.weft");
    }
}
