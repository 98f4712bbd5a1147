package dev.weft.agent.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.agent.announcement.FactsSource;
import dev.weft.agent.cli.CommandText;
import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.config.AgentConfigReader;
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
import dev.weft.agent.http.connection.SocketException;
import dev.weft.agent.http.json.RotationJson;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.agent.kernel.InterfaceConfig;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.ProcessRunner;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.netlink.Netlink;
import dev.weft.agent.reconcile.Eventually;
import dev.weft.agent.reconcile.LocalSettings;
import dev.weft.agent.reconcile.Reconciler;
import dev.weft.agent.reconcile.Worlds;
import dev.weft.agent.testing.FakeClock;
import dev.weft.agent.testing.FakeControlPlane;
import dev.weft.agent.testing.FakeKernel;
import dev.weft.agent.testing.FakePlanes;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.Plain;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Entropy;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.controlplane.nodeplane.NodePlane;
import dev.weft.controlplane.nodeplane.NodePlaneConfig;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.time.Loops;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class AgentDaemonTest {
    private final FakeControlPlane controlPlane = new FakeControlPlane();
    private final FakeKernel kernel = new FakeKernel();
    private final List<String> events = new CopyOnWriteArrayList<>();
    private final Path folder;
    private final Path socket;

    AgentDaemonTest(@TempDir Path folder) {
        this.folder = folder;
        this.socket = folder.resolve("run/weft.sock");
        kernel.plugIn("eth0", "198.18.0.1/24");
    }

    private AgentDaemon start() {
        AgentConfig config = AgentConfigReader.read(folder.resolve("weft.toml"), "node1");
        Path keyFile = folder.resolve("wireguard.key");
        if (Files.notExists(keyFile)) {
            IdentityKeys.write(keyFile, PrivateKey32.random(Entropy.secure()));
        }
        PublicKey32 key = new BouncyCastleCrypto().agreementPublicKey(IdentityKeys.read(keyFile));
        Machine machine = kernel.machine();
        Health health = new Health();
        LocalSettings settings = Worlds.settings(new InterfaceConfig("wg0", 51_820, keyFile, 1_420, key, 25, false));
        var loop = Surroundings.current().worker("agent");
        return AgentDaemon.start(
                new AgentDaemon.Parts(
                        loop,
                        controlPlane,
                        facts -> {
                            events.add("control plane started with " + peers().size() + " peers");
                            controlPlane.announced.add(facts);
                        },
                        machine,
                        new Reconciler(machine, settings, health, Clock.system(), Reconciler.DEFAULT_POLL_MILLIS),
                        health,
                        new FactsSource(config, Samples.key(1)),
                        this::drawKey,
                        new FakePlanes(),
                        new NameService(
                                new HostsKeeper(folder.resolve("hosts"), folder.resolve("run/hosts"), Clock.system()),
                                null,
                                new HostKeyPublisher(null, controlPlane::governance),
                                new ConnectivityCheck(folder.resolve("run/hosts"), Clock.system()),
                                DnsSettings.DEFAULT,
                                "wg0",
                                List::of,
                                health),
                        new EndpointSources(
                                loop,
                                controlPlane::snapshot,
                                List::of,
                                List.of(),
                                hints -> {},
                                (member, endpoints) -> {}),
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

    private Set<PublicKey32> peers() {
        return kernel.machine().wireguard("wg0").read().peers().keySet();
    }

    private NodePlane.KeyChange drawKey() {
        events.add("file has key 9");
        return new NodePlane.KeyChange(Samples.key(1), Samples.key(9), () -> events.add("file has key 1 again"));
    }

    @Test
    void aTaskThatKeepsFailingShowsOnEveryScreenUntilItWorks() {
        FakeClock clock = new FakeClock();
        Loops loops = new Loops(clock);
        Loops.Loop loop = loops.open("names");
        try (AgentDaemon daemon = start()) {
            daemon.answerFor(loops);
            AgentClient client = new AgentClient(socket);
            for (int second = 0; second < 6; second++) {
                clock.nowMillis += 1_000;
                loop.failed(new IllegalStateException("planted"));
            }

            assertThat(client.text("/v1/status")).contains("agent-stuck", "the task 'names' keeps failing");
            assertThat(client.text("/metrics"))
                    .contains("weft_healthy 0", "weft_ready 0", "weft_task_failures_total{task=\"names\"} 6");
            assertThatThrownBy(() -> client.text("/healthz")).hasMessageContaining("503");
            loop.worked();
            assertThat(client.text("/healthz")).contains("ok");
        }
    }

    @Test
    void newKeyIsSavedBeforeItIsAnnouncedAndThenKept() {
        try (AgentDaemon daemon = start()) {
            events.clear();

            RotationJson reported = daemon.rotateKey();

            assertThat(reported.wireguardKey()).isEqualTo(Samples.key(9).toString());
            assertThat(reported.previousKey()).isEqualTo(Samples.key(1).toString());
            assertThat(events).containsExactly("file has key 9");
            daemon.changeServices(_ -> List.of());
            assertThat(controlPlane.announced.stream().map(LocalFacts::wireguardKey))
                    .containsExactly(Samples.key(1), Samples.key(9), Samples.key(9));
        }
    }

    @Test
    void aKeyThatCannotBeAnnouncedIsGivenUp() {
        try (AgentDaemon daemon = start()) {
            events.clear();
            controlPlane.announceFailure = new ControlPlaneException("the disk is full");

            assertThatThrownBy(daemon::rotateKey).isInstanceOf(ControlPlaneException.class);

            assertThat(events).containsExactly("file has key 9", "file has key 1 again");
            controlPlane.announceFailure = null;
            daemon.changeServices(_ -> List.of());
            assertThat(controlPlane
                            .announced
                            .get(controlPlane.announced.size() - 1)
                            .wireguardKey())
                    .isEqualTo(Samples.key(1));
            assertThat(daemon.rotateKey().wireguardKey())
                    .isEqualTo(Samples.key(9).toString());
        }
    }

    @Test
    void nonMemberCannotRotateItsKey() {
        try (AgentDaemon daemon = start()) {
            Snapshot now = daemon.controlPlane().snapshot();
            for (Snapshot.Standing standing : List.of(Snapshot.Standing.JOINING, Snapshot.Standing.REVOKED)) {
                controlPlane.change(Plain.snapshot(now.version() + 1, now.self(), standing, now.view()), List.of());

                assertThatThrownBy(daemon::rotateKey).isInstanceOf(ControlPlaneException.class);
            }
            assertThat(events).doesNotContain("file has key 9");
        }
    }

    @Test
    void lastKnownPeersAreAppliedBeforeTheControlPlaneStarts() {
        try (AgentDaemon daemon = start()) {
            assertThat(daemon.version()).isEqualTo("1.2.3");
            assertThat(events).containsExactly("control plane started with 2 peers");
        }
    }

    @Test
    void agentAnnouncesNameKeyAddressesAndItsPreviousServices() {
        start().close();

        assertThat(controlPlane.announced)
                .containsExactly(new LocalFacts(
                        "node1",
                        Samples.key(1),
                        List.of(Endpoint.parse("198.18.0.1:51820")),
                        List.of(Endpoint.parse("198.18.0.1:51821")),
                        List.of(new Service("chat", 51900, Map.of("key", "value")))));
    }

    @Test
    void servicesAreAnnouncedWithTheOtherFacts() {
        Service web = new Service("web", 80, Map.of());
        try (AgentDaemon daemon = start()) {
            daemon.changeServices(_ -> List.of(web));

            assertThat(controlPlane.announced.get(1).services()).containsExactly(web);
            assertThat(controlPlane.announced.get(1).name()).isEqualTo("node1");
        }
    }

    @Test
    void failedAnnouncementKeepsThePreviousServices() {
        try (AgentDaemon daemon = start()) {
            List<Service> before = controlPlane.announced.getFirst().services();
            controlPlane.announceFailure = new ControlPlaneException("too large");

            assertThatThrownBy(() -> daemon.changeServices(_ -> List.of())).hasMessage("too large");

            controlPlane.announceFailure = null;
            daemon.changeServices(kept -> kept);
            assertThat(controlPlane.announced.getLast().services())
                    .isEqualTo(before)
                    .isNotEmpty();
        }
    }

    @Test
    @Timeout(20)
    void namesAreWrittenWithTheViewAndRemovedByDown() throws java.io.IOException {
        Path hosts = folder.resolve("hosts");
        Files.writeString(hosts, "127.0.0.1 localhost\n");
        try (AgentDaemon daemon = start()) {
            while (!Files.readString(hosts).contains(" node2.weft ")) {
                Thread.onSpinWait();
            }
            daemon.down();
            assertThat(hosts).hasContent("127.0.0.1 localhost\n");
        }
    }

    @Test
    void everyChangeReachesTheInterface() {
        try (AgentDaemon daemon = start()) {
            Snapshot now = daemon.controlPlane().snapshot();
            View alone = now.view().withMembers(now.view().members().subList(0, 1));
            controlPlane.change(Plain.snapshot(6, now.self(), now.standing(), alone), List.of());

            Eventually.within(10_000, "the peers are gone", () -> peers().isEmpty());
        }
    }

    @Test
    @Timeout(20)
    void newAddressesAreAnnouncedWhenTheNetworkChanges() {
        try (AgentDaemon daemon = start()) {
            // One change of a machine's network comes as several messages.
            kernel.type("ip addr del 198.18.0.1/24 dev eth0");
            kernel.type("ip addr add 198.18.0.2/24 dev eth0");

            Endpoint wanted = Endpoint.parse("198.18.0.2:51820");
            while (controlPlane.announced.size() < 2) {
                Thread.onSpinWait();
            }
            assertThat(controlPlane.announced.get(1).endpoints()).containsExactly(wanted);
            assertThat(controlPlane.announced).hasSize(2);
            assertThat(daemon.failures()).isEmpty();
        }
    }

    /** The service manager is notified only once the interface is up. */
    @Test
    @Timeout(20)
    void agentIsReadyOnlyOnceItsInterfaceIsUp() {
        AtomicInteger reported = new AtomicInteger();
        kernel.takenPorts.add(51_820);
        try (AgentDaemon daemon = start()) {
            daemon.onInterfaceUp(reported::incrementAndGet);
            assertThat(reported).hasValue(0);
            kernel.takenPorts.clear();
            while (reported.get() == 0) {
                Thread.onSpinWait();
            }
            daemon.onInterfaceUp(reported::incrementAndGet);
            assertThat(reported).hasValue(2);
        }
    }

    @Test
    @Timeout(20)
    void downRemovesTheInterfaceAndStopsTheAgent() throws InterruptedException {
        AgentDaemon daemon = start();

        new AgentClient(socket).post("/v1/down", Map.of(), StatusJson.class);
        daemon.awaitStop();
        daemon.close();

        assertThat(kernel.link("wg0")).isEmpty();
        assertThat(controlPlane.closed).isTrue();
        assertThat(controlPlane.left).isFalse();
    }

    @Test
    @Timeout(20)
    void leaveIsAnnouncedAndTheInterfaceTornDown() throws InterruptedException {
        AgentDaemon daemon = start();

        new AgentClient(socket).post("/v1/leave", Map.of(), StatusJson.class);
        daemon.awaitStop();
        daemon.close();

        assertThat(controlPlane.left).isTrue();
        assertThat(kernel.link("wg0")).isEmpty();
    }

    @Test
    void cleanShutdownKeepsTheInterfaceAndRemovesTheSocket() {
        AgentDaemon daemon = start();
        assertThat(socket).exists();

        daemon.close();
        daemon.close();

        assertThat(socket).doesNotExist();
        assertThat(peers()).hasSize(2);
    }

    @Test
    void partThatFailsToStartStopsTheOthers() {
        kernel.plugIn("eth1", controlPlane.snapshot().view().ipv6Range().toString());

        assertThatExceptionOfType(MachineException.class)
                .isThrownBy(this::start)
                .withMessageContaining("overlaps");
        assertThat(controlPlane.closed).isTrue();
        assertThat(controlPlane.announced).isEmpty();
        assertThat(socket).doesNotExist();
    }

    @Test
    void secondAgentOnTheSocketIsRefusedAndTheFirstKeepsRunning() {
        try (AgentDaemon first = start()) {
            assertThatExceptionOfType(SocketException.class)
                    .isThrownBy(this::start)
                    .withMessageContaining("already listens");
            assertThat(new AgentClient(socket)
                            .get("/v1/status", StatusJson.class)
                            .version())
                    .isEqualTo(first.version());
        }
    }

    @Test
    void aSecondAgentOnTheStateFolderIsRefused() {
        Path state = folder.resolve("state");
        Enrolment.found(state, "office", Ipv4Range.DEFAULT);
        NodePlaneConfig config = NodePlaneConfig.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        try (NodePlane first = NodePlane.open(state, config)) {
            assertThatExceptionOfType(ControlPlaneException.class)
                    .isThrownBy(() -> NodePlane.open(state, config))
                    .withMessageContaining("only one agent");
            assertThat(first.snapshot().view().members()).hasSize(1);
        }
    }
}
