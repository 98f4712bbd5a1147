package dev.weft.controlplane.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.coordinator.CoordinatorState.Phase;
import dev.weft.controlplane.coordinator.service.CoordinatorService;
import dev.weft.controlplane.coordinator.service.CoordinatorSettings;
import dev.weft.controlplane.coordinator.service.core.HeartbeatTimes;
import dev.weft.controlplane.feed.StoreException;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.SecretFiles;
import dev.weft.controlplane.ledger.Author;
import dev.weft.controlplane.time.Loops;
import dev.weft.controlplane.underlay.Underlay;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.channels.DatagramChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A coordinator and three clients over loopback, with real TLS, UDP and files. */
@Tag("slow")
class CoordinatorServiceTest {
    private static final Duration SOON = Duration.ofSeconds(20);

    @TempDir
    Path temporary;

    private final Crypto crypto = new BouncyCastleCrypto();
    private final Random random = new Random(5);
    private final Author founder = new Author(crypto, random);
    private final NetworkId network =
            NetworkId.of(founder.found("home", Ipv4Range.DEFAULT).wire());
    private final List<HeldEntries> machines = new ArrayList<>();
    private final List<CoordinatorClient> clients = new ArrayList<>();
    private CoordinatorService service;

    @BeforeEach
    void start() {
        service = serve(temporary.resolve("coordinator"), 0);
        founder.announce("node1");
        PrivateKey32 key = PrivateKey32.random(random);
        Invite invite = founder.invite(network, key, false, Author.START_MILLIS + 1_000_000, 10);
        machines.add(new HeldEntries(founder, network, List.of()));
        for (int i = 2; i <= 3; i++) {
            Author author = new Author(crypto, random);
            author.join(invite, key);
            author.announce("node" + i);
            machines.add(new HeldEntries(author, network, founder.feed));
        }
        machines.forEach(machine -> clients.add(connect(machine)));
        inStep();
    }

    @AfterEach
    void stop() {
        clients.forEach(CoordinatorClient::close);
        service.close();
    }

    private CoordinatorService serve(Path folder, int port) {
        return CoordinatorService.start(new CoordinatorSettings(
                folder,
                Optional.of(network),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                HeartbeatTimes.DEFAULT));
    }

    private CoordinatorAddress address() {
        return new CoordinatorAddress("127.0.0.1", service.address().getPort(), service.key());
    }

    private CoordinatorClient connect(HeldEntries machine) {
        return CoordinatorClient.start(address(), Underlay.SYSTEM, machine.author.keys, network, machine, machine);
    }

    private void waitUntil(BooleanSupplier condition) {
        long deadline = System.nanoTime() + SOON.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime())
                    .as(() -> clients.stream()
                            .map(CoordinatorClient::state)
                            .toList()
                            .toString())
                    .isLessThan(deadline);
            LockSupport.parkNanos(5_000_000);
        }
    }

    private void inStep() {
        waitUntil(() -> clients.stream().allMatch(client -> client.state().inStep())
                && machines.stream()
                                .map(machine -> machine.<Long>read(feeds -> feeds.digest()))
                                .distinct()
                                .count()
                        == 1);
    }

    @Test
    void restartedCoordinatorKnowsItsMachines() {
        int port = service.address().getPort();
        service.close();
        waitUntil(() -> clients.get(0).state().phase() == Phase.AWAY);
        assertThat(clients.get(0).state().text()).contains("127.0.0.1:" + port);
        machines.get(0).entries(List.of(founder.announce("renamed")));
        clients.get(0).entriesChanged();

        service = serve(temporary.resolve("coordinator"), port);

        waitUntil(() -> machines.get(2).read(feeds -> feeds.headSequence(founder.id)) == 3);
        inStep();
        waitUntil(() -> machines.get(2).statuses().size() == 3);
        assertThat(machines.get(2).statuses()).containsValue(MemberStatus.ALIVE).doesNotContainValue(MemberStatus.DEAD);
    }

    /** Without a route, {@code connect} throws and leaves the socket open, as it does for one of the wrong family. */
    @Test
    void machineReportsAgainOnceItsSocketConnects() {
        AtomicInteger sockets = new AtomicInteger();
        Underlay flaky = new Underlay() {
            @Override
            public InetAddress[] resolve(String host) throws UnknownHostException {
                return SYSTEM.resolve(host);
            }

            @Override
            public Socket tcpSocket() throws IOException {
                return SYSTEM.tcpSocket();
            }

            @Override
            public DatagramChannel udpChannel() throws IOException {
                DatagramChannel channel = SYSTEM.udpChannel();
                return sockets.incrementAndGet() > 2
                        ? channel
                        : channel.bind(new InetSocketAddress(Endpoint.parseAddress("::1"), 0));
            }
        };
        HeldEntries machine = machines.get(2);
        clients.get(2).close();

        clients.set(2, CoordinatorClient.start(address(), flaky, machine.author.keys, network, machine, machine));

        inStep();
        assertThat(sockets).hasValueGreaterThan(2);
    }

    @Test
    void clientWhoseThreadIsStuckDoesNotLookInStep() {
        synchronized (machines.get(0)) {
            waitUntil(() -> clients.get(0).state().phase() == Phase.AWAY);
            assertThat(clients.get(0).state().text()).isNotEmpty();
        }
        inStep();
    }

    @Test
    void clientWhoseTurnsKeepFailingIsReportedAndRecovers() {
        machines.get(2).isBroken = true;
        waitUntil(() -> Loops.ofProcess().failures().toString().contains("'coordinator' keeps failing"));
        assertThat(clients.get(2).state().inStep()).isFalse();

        machines.get(2).isBroken = false;
        inStep();
        waitUntil(() -> !Loops.ofProcess().failures().toString().contains("'coordinator'"));
    }

    /** The backup has stale data, but the key that the machines know. */
    @Test
    void aCoordinatorFromABackupGetsWhatItLacks() throws IOException {
        int port = service.address().getPort();
        service.close();
        Path backup = temporary.resolve("backup");
        SecretFiles.makeFolder(backup);
        try (DirectoryStream<Path> files = Files.newDirectoryStream(temporary.resolve("coordinator"))) {
            for (Path file : files) {
                Files.copy(file, backup.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        service = serve(temporary.resolve("coordinator"), port);
        machines.get(0).entries(List.of(founder.announce("renamed")));
        clients.get(0).entriesChanged();
        waitUntil(() -> machines.get(2).read(feeds -> feeds.headSequence(founder.id)) == 3);
        service.close();

        service = serve(backup, port);

        waitUntil(() -> lacking() == 0);
        inStep();
    }

    /** The number of members for which the coordinator lacks entries. */
    private int lacking() {
        HeldEntries machine = machines.get(1);
        try {
            return CoordinatorClient.preview(address(), Underlay.SYSTEM, machine.author.keys, network, machine)
                    .missingThere()
                    .size();
        } catch (CoordinatorException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void leavingMachineIsForgottenAndStoppedMachineIsDead() {
        clients.get(1).leave();
        clients.get(2).close();
        waitUntil(() -> machines.get(0).statuses().get(machines.get(2).author.id) == MemberStatus.DEAD);
        assertThat(machines.get(0).statuses()).doesNotContainKey(machines.get(1).author.id);
    }

    @Test
    void coordinatorWithAnotherKeyIsDistrusted() {
        int port = service.address().getPort();
        service.close();
        service = serve(temporary.resolve("impostor"), port);
        waitUntil(() -> clients.get(0).state().phase() == Phase.DISTRUSTED);
        assertThat(clients.get(0).state().text()).contains("is not the coordinator", service.key());
    }

    @Test
    void aPreviewChangesNothing() throws CoordinatorException {
        Path folder = temporary.resolve("fresh");
        try (CoordinatorService fresh = serve(folder, 0)) {
            CoordinatorAddress there =
                    new CoordinatorAddress("127.0.0.1", fresh.address().getPort(), fresh.key());
            HeldEntries machine = machines.get(1);
            for (int i = 0; i < 2; i++) {
                Preview preview =
                        CoordinatorClient.preview(there, Underlay.SYSTEM, machine.author.keys, network, machine);
                assertThat(preview.missingHere()).isEmpty();
                assertThat(preview.missingThere()).hasSize(3);
                assertThat(preview.members() + preview.heard()).isZero();
            }
        }
        HeldEntries fresh = new HeldEntries(machines.get(1).author, network, founder.feed.subList(0, 1));
        Preview preview = CoordinatorClient.preview(address(), Underlay.SYSTEM, fresh.author.keys, network, fresh);
        assertThat(preview.missingHere()).hasSize(3);
        assertThat(preview.missingThere()).isEmpty();
        assertThat(preview.heard()).isEqualTo(3);
        inStep();
    }

    @Test
    void aPreviewSaysWhatIsWrong() {
        HeldEntries machine = machines.get(1);
        CoordinatorAddress other = new CoordinatorAddress(
                "127.0.0.1", service.address().getPort(), "sha256//AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=");
        assertThatThrownBy(
                        () -> CoordinatorClient.preview(other, Underlay.SYSTEM, machine.author.keys, network, machine))
                .isInstanceOf(CoordinatorException.class)
                .hasMessageContaining("is not the coordinator");
        assertThatThrownBy(() -> CoordinatorClient.preview(
                        address(), Underlay.SYSTEM, machine.author.keys, new NetworkId(1, 2), machine))
                .hasMessageContaining("serves network " + network);
    }

    @Test
    void aFolderOfAnotherNetworkOrInUseIsRefused() {
        Path folder = temporary.resolve("coordinator");
        assertThatThrownBy(() -> serve(folder, 0))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("another coordinator is using");
        service.close();
        assertThatThrownBy(() -> CoordinatorService.start(new CoordinatorSettings(
                        folder,
                        Optional.of(new NetworkId(1, 2)),
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        HeartbeatTimes.DEFAULT)))
                .hasMessageContaining("belongs to network " + network);
        assertThat(Files.exists(folder.resolve("ledger.db"))).isTrue();
    }
}
