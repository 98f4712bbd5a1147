package dev.weft.agent.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.announcement.FactsSource;
import dev.weft.agent.cli.CommandText;
import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.config.AgentConfigReader;
import dev.weft.agent.decision.json.InviteJson;
import dev.weft.agent.decision.json.InviteRequestJson;
import dev.weft.agent.diagnosis.RouteWatch;
import dev.weft.agent.dns.DnsSettings;
import dev.weft.agent.dns.NameService;
import dev.weft.agent.endpoint.EndpointSources;
import dev.weft.agent.finding.Health;
import dev.weft.agent.hosts.ConnectivityCheck;
import dev.weft.agent.hosts.HostKeyPublisher;
import dev.weft.agent.hosts.HostsKeeper;
import dev.weft.agent.http.client.AgentClient;
import dev.weft.agent.http.connection.ListenAddresses;
import dev.weft.agent.http.json.MembersJson;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.agent.kernel.InterfaceConfig;
import dev.weft.agent.os.ProcessRunner;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.netlink.Netlink;
import dev.weft.agent.reconcile.Reconciler;
import dev.weft.agent.reconcile.Worlds;
import dev.weft.agent.testing.FakeKernel;
import dev.weft.agent.testing.FakePlanes;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.controlplane.nodeplane.NodePlane;
import dev.weft.controlplane.nodeplane.NodePlaneConfig;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Clock;
import dev.weft.program.log.LogFormat;
import dev.weft.program.log.LogLevel;
import dev.weft.program.log.Logging;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real control plane under the daemon: what must stay secret stays so. */
class SecretsTest {
    private final ByteArrayOutputStream log = new ByteArrayOutputStream();
    private final Path state;
    private final Path socket;
    private final AgentConfig config;

    SecretsTest(@TempDir Path folder) {
        state = folder.resolve("state");
        socket = folder.resolve("run/weft.sock");
        config = AgentConfigReader.read(folder.resolve("weft.toml"), "node1");
        Logging.start(LogFormat.LOGFMT, LogLevel.DEBUG, log);
    }

    @AfterEach
    void silence() {
        Logging.stop();
    }

    private AgentDaemon start() {
        NodePlaneConfig loopback = NodePlaneConfig.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        NodePlane plane = NodePlane.open(state, loopback);
        FactsSource facts = new FactsSource(config, plane.wireguardPublicKey());
        FakeKernel kernel = new FakeKernel();
        kernel.plugIn("eth0", "198.18.0.1/24");
        Machine machine = kernel.machine();
        Health health = new Health();
        Path keyFile = state.resolve(IdentityKeys.FOLDER).resolve(IdentityKeys.WIREGUARD_FILE);
        InterfaceConfig mesh =
                new InterfaceConfig("wg0", 51_820, keyFile, 1_420, plane.wireguardPublicKey(), 25, false);
        var loop = Surroundings.current().worker("agent");
        return AgentDaemon.start(
                new AgentDaemon.Parts(
                        loop,
                        plane,
                        plane::start,
                        machine,
                        new Reconciler(
                                machine, Worlds.settings(mesh), health, Clock.system(), Reconciler.DEFAULT_POLL_MILLIS),
                        health,
                        facts,
                        plane::changeWireguardKey,
                        new FakePlanes(),
                        new NameService(
                                new HostsKeeper(null, state, Clock.system()),
                                null,
                                new HostKeyPublisher(null, plane::governance),
                                new ConnectivityCheck(state.resolve("hosts"), Clock.system()),
                                DnsSettings.DEFAULT,
                                "wg0",
                                List::of,
                                health),
                        new EndpointSources(
                                loop, plane::snapshot, List::of, List.of(), hints -> {}, (member, endpoints) -> {}),
                        Optional.empty(),
                        Optional.empty(),
                        new RouteWatch(new Netlink(), ProcessRunner.local(), "weft-absent"),
                        new RunningSettings(
                                new AgentPaths(Path.of("none"), Path.of("none"), Path.of("none")),
                                config,
                                config::name),
                        text -> {},
                        Optional.empty()),
                "1.2.3",
                new CommandText(),
                "wg0",
                ListenAddresses.on(socket));
    }

    private List<String> privateKeys() throws IOException {
        try (Stream<Path> files = Files.list(state.resolve(IdentityKeys.FOLDER))) {
            return files.filter(file -> file.toString().endsWith(".key"))
                    .map(SecretsTest::text)
                    .toList();
        }
    }

    private static String text(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    @Test
    void neitherKeysNorTokensAreLoggedOrShown() throws IOException {
        Enrolment.found(state, "office", Ipv4Range.DEFAULT);
        StringBuilder shown = new StringBuilder();
        InviteJson invite;
        try (AgentDaemon daemon = start()) {
            AgentClient client = new AgentClient(socket);
            invite = client.post("/v1/invites", new InviteRequestJson(3600, 1, false), InviteJson.class);
            shown.append(client.get("/v1/status", StatusJson.class));
            shown.append(client.get("/v1/members", MembersJson.class));
            shown.append(invite)
                    .append(daemon.controlPlane().snapshot())
                    .append(daemon.controlPlane().status());
        }
        shown.append(log.toString(StandardCharsets.UTF_8));

        assertThat(log.size()).isPositive();
        assertThat(privateKeys()).hasSize(3);
        for (String secret : privateKeys()) {
            assertThat(shown).doesNotContain(secret);
        }
        assertThat(shown).doesNotContain(invite.token());
    }

    @Test
    void privateKeysAreReadableOnlyByTheirOwner() throws IOException {
        Enrolment.found(state, "office", Ipv4Range.DEFAULT);

        try (Stream<Path> files = Files.walk(state.resolve(IdentityKeys.FOLDER))) {
            for (Path file : files.toList()) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                        .endsWith("------");
            }
        }
    }
}
