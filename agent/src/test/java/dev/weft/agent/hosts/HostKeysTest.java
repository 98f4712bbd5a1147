package dev.weft.agent.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.agent.os.ProcessRunner;
import dev.weft.agent.testing.FakeClock;
import dev.weft.agent.testing.SampleFacts;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Governance;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Plain;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NetworkId;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostKeysTest {
    private static final String KEY = "AAAAC3NzaC1lZDI1NTE5AAAAI" + "B".repeat(43);
    private static final String OTHER = "AAAAC3NzaC1lZDI1NTE5AAAAI" + "C".repeat(43);
    private static final String LINE = "node2.weft,node2.office.weft ssh-ed25519 " + KEY;

    private final Path folder;
    private final Path hosts;
    private final Path known;
    private final Path wanted;
    private final List<String> stated = new ArrayList<>();
    private boolean isRunning = true;

    HostKeysTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        hosts = folder.resolve("hosts");
        known = Files.createDirectory(folder.resolve("ssh")).resolve("weft_known_hosts");
        wanted = Files.createDirectory(folder.resolve("run")).resolve(KnownHostsKeeper.FILE);
    }

    private static Snapshot withKey(Snapshot snapshot, int member, String key) {
        return SampleFacts.with(snapshot, HostKeys.TOPIC, Samples.node(member), HostKeys.TYPE, Map.of("key", key));
    }

    private Governance governance() {
        return (Governance) Proxy.newProxyInstance(
                Governance.class.getClassLoader(), new Class<?>[] {Governance.class}, (proxy, method, arguments) -> {
                    if (!isRunning) {
                        return CompletableFuture.failedFuture(new ControlPlaneException("not yet"));
                    }
                    stated.add(String.valueOf(arguments[2]));
                    return new CompletableFuture<>();
                });
    }

    @Test
    void keyAppliesOnlyToItsAuthorsUnambiguousNames() {
        Snapshot snapshot = Samples.snapshot(
                Samples.member(1, "twin", MemberStatus.ALIVE),
                Samples.member(2, "node2", MemberStatus.DEAD),
                Samples.member(3, "twin", MemberStatus.ALIVE),
                Samples.member(4, "node4", MemberStatus.REVOKED),
                Samples.member(5, "node5", MemberStatus.ALIVE));
        snapshot = withKey(withKey(withKey(snapshot, 1, OTHER), 2, KEY), 4, KEY);

        assertThat(HostKeys.lines(withKey(snapshot, 5, KEY + " a comment").view()))
                .containsExactly(LINE, "twin-aeaqcaib.weft,twin-aeaqcaib.office.weft ssh-ed25519 " + OTHER);
    }

    @Test
    void keyOfAMemberNeverStandsForAGivenName() {
        Snapshot snapshot = SampleFacts.withName(withKey(Samples.snapshot(), 2, KEY), "node2", "192.168.1.20");

        assertThat(HostKeys.lines(snapshot.view()))
                .containsExactly(
                        LINE.replace("node2", "node2-" + Samples.node(2).shortText()));
    }

    @Test
    void fileKeepsOtherNetworksAndIsRemovedWithTheLast() throws IOException {
        KnownHostsKeeper keeper = new KnownHostsKeeper(hosts, wanted, DomainConsent.NONE, new FakeClock());
        keeper.update(Samples.snapshot());
        assertThat(known).doesNotExist();

        NetworkId shop = new NetworkId(8, 8);
        String inShop = "till.weft,till.shop.weft ssh-ed25519 " + OTHER;
        WantedNames.write(wanted, shop, List.of(inShop));
        assertThat(KnownHostsKeeper.apply(wanted, hosts, DomainConsent.NONE)).contains("1 lines");
        Snapshot snapshot = withKey(Samples.snapshot(), 2, KEY);
        keeper.update(snapshot);
        assertThat(Files.readAllLines(known)).contains(inShop, LINE);

        keeper.update(Plain.snapshot(9, snapshot.self(), Snapshot.Standing.REVOKED, snapshot.view()));
        assertThat(Files.readAllLines(known)).contains(inShop).doesNotContain(LINE);
        keeper.remove(shop);
        assertThat(folder.resolve("ssh")).isEmptyDirectory();
    }

    @Test
    void theUnitAcceptsOnlyKeysForNamesInTheDomainAndStillWritesTheNames() throws IOException {
        Path names = wanted.resolveSibling(WantedNames.FILE);
        WantedNames.write(names, Samples.NETWORK, List.of("10.86.0.18 node2.weft"));
        for (String line : List.of(
                LINE.replace("node2.weft", "bank.example"),
                LINE.replace("node2.weft", "*.weft"),
                "@cert-authority " + LINE,
                "10.86.0.18 node2.weft")) {
            WantedNames.write(wanted, Samples.NETWORK, List.of(line));

            assertThatThrownBy(() -> MachineNames.apply(
                            names, hosts, ShortNames.NONE, DomainConsent.NONE, ProcessRunner.local(), done -> {}))
                    .hasMessageContaining("is not a line with names in .weft");
        }
        assertThat(known).doesNotExist();
        assertThat(hosts).content().contains("node2.weft");
    }

    @Test
    void eachChangeOfTheKeyIsPublishedOnce() throws IOException {
        Path file = folder.resolve("key.pub");
        HostKeyPublisher publisher = new HostKeyPublisher(file, this::governance);
        publisher.update(Samples.snapshot());
        Files.writeString(file, "ssh-ed25519 " + KEY + " root@somewhere\r\n");
        isRunning = false;
        publisher.update(Samples.snapshot());
        assertThat(stated).isEmpty();

        isRunning = true;
        publisher.update(Samples.snapshot());
        // As if a copy of this machine had published its own.
        publisher.update(withKey(Samples.snapshot(), 1, OTHER));
        Files.writeString(file, "-----BEGIN OPENSSH PRIVATE KEY-----\n");
        publisher.update(Samples.snapshot());
        publisher.update(Samples.snapshot());
        assertThat(stated).containsExactly(KEY, "null");
        assertThat(publisher.problem()).contains("not a public key").doesNotContain("BEGIN");
    }

    @Test
    void disabledPublisherWithdrawsTheKey() {
        new HostKeyPublisher(null, this::governance).update(withKey(Samples.snapshot(), 1, KEY));

        assertThat(stated).containsExactly("null");
    }
}
