package dev.weft.agent.plane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.agent.config.PlaneSettings;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.coordinator.CoordinatorAddress;
import dev.weft.controlplane.coordinator.service.CoordinatorService;
import dev.weft.controlplane.coordinator.service.CoordinatorSettings;
import dev.weft.controlplane.coordinator.service.core.HeartbeatTimes;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.invite.NamedCoordinator;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.controlplane.nodeplane.NodePlane;
import dev.weft.controlplane.nodeplane.NodePlaneConfig;
import dev.weft.controlplane.planes.PlaneChoice;
import dev.weft.controlplane.planes.PlaneKind;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.underlay.Underlay;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Invitees on loopback that use a coordinator from the start. */
@Tag("slow")
class InvitedPlaneTest {
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final InetAddress HERE = InetAddress.getLoopbackAddress();

    @TempDir
    Path folder;

    private final List<PlaneKeeper> running = new ArrayList<>();

    @AfterEach
    void stop() {
        running.forEach(keeper -> keeper.planes().close());
    }

    private PlaneKeeper start(String name) throws IOException {
        Path state = folder.resolve(name);
        int port = freePort();
        NodePlane node = NodePlane.open(state, NodePlaneConfig.of(new InetSocketAddress(HERE, port)));
        PlaneKeeper keeper = new PlaneKeeper(node, PlaneSettings.usual(), state, Underlay.SYSTEM, Clock.system());
        running.add(keeper);
        keeper.planes().onChange(kind -> {
            keeper.planes().announce(facts(name, node, port, keeper));
        });
        keeper.planes().start(facts(name, node, port, keeper));
        return keeper;
    }

    private static LocalFacts facts(String name, NodePlane node, int port, PlaneKeeper keeper) {
        return new LocalFacts(
                name,
                node.wireguardPublicKey(),
                List.of(),
                List.of(new Endpoint(HERE, port)),
                List.of(new Service(Service.MESH, 51820, keeper.attributes())));
    }

    private static int freePort() throws IOException {
        try (DatagramSocket socket = new DatagramSocket(new InetSocketAddress(HERE, 0))) {
            return socket.getLocalPort();
        }
    }

    private CoordinatorService serve(String name, NetworkId network, int port) {
        return CoordinatorService.start(new CoordinatorSettings(
                folder.resolve(name), Optional.of(network), new InetSocketAddress(HERE, port), HeartbeatTimes.DEFAULT));
    }

    private void await(BooleanSupplier condition) {
        long deadline = System.nanoTime() + SOON.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime())
                    .as(() -> running.stream().map(PlaneKeeper::state).toList().toString())
                    .isLessThan(deadline);
            LockSupport.parkNanos(10_000_000);
        }
    }

    private boolean allSeeAlive(int members) {
        return running.stream()
                .allMatch(keeper -> keeper.planes().snapshot().view().count(MemberStatus.ALIVE) == members);
    }

    /** The same token, for somebody who reaches the coordinator and none of the members. */
    private static String throughCoordinator(String token, CoordinatorService service)
            throws MalformedException, IOException {
        InviteToken plain = InviteToken.parse(token, new BouncyCastleCrypto());
        Contact contact = plain.contacts().get(0);
        Contact nowhere = new Contact(contact.node(), contact.controlKey(), List.of(new Endpoint(HERE, freePort())));
        return new InviteToken(
                        plain.invite(),
                        plain.key(),
                        List.of(nowhere),
                        new NamedCoordinator("127.0.0.1:" + service.address().getPort(), service.key()))
                .toText();
    }

    @Test
    void inviteeUsesTheInvitesCoordinatorAndDetectsAnImpostor() throws Exception {
        NetworkId network = Enrolment.found(folder.resolve("node1"), "office", Ipv4Range.DEFAULT);
        PlaneKeeper first = start("node1");
        CoordinatorService service = serve("coordinator", network, 0);
        int port = service.address().getPort();
        try (service) {
            first.use(new PlaneRequestJson("coordinator", "127.0.0.1:" + port, service.key(), null, false));
            String token = first.planes()
                    .invite(new InviteRequest(Duration.ofHours(1), 1, false))
                    .join();

            assertThat(InvitedPlane.join(folder.resolve("node2"), throughCoordinator(token, service)))
                    .isEqualTo(network);
            PlaneKeeper second = start("node2");
            assertThat(second.state().plane()).isEqualTo("coordinator");
            await(() -> allSeeAlive(2) && second.problem().isEmpty());
        }
        try (CoordinatorService impostor = serve("impostor", network, port)) {
            await(() -> running.stream().allMatch(keeper -> keeper.problem().contains("distrusted")));
            assertThat(first.problem())
                    .contains("127.0.0.1:" + port, "is not the coordinator", impostor.key(), "members are shown as of");
            assertThat(allSeeAlive(2)).isTrue();
        }
    }

    @Test
    void settingsOverrideTheInviteAndAnUnusableAddressIsRefused() throws Exception {
        Enrolment.found(folder.resolve("node1"), "office", Ipv4Range.DEFAULT);
        InviteToken token;
        try (NodePlane node =
                NodePlane.open(folder.resolve("node1"), NodePlaneConfig.of(new InetSocketAddress(HERE, freePort())))) {
            node.start(new LocalFacts("node1", node.wireguardPublicKey(), List.of(), List.of(), List.of()));
            token = InviteToken.parse(
                    node.invite(new InviteRequest(Duration.ofHours(1), 2, false))
                            .join(),
                    new BouncyCastleCrypto());
        }
        Path state = folder.resolve("node2");
        assertThatThrownBy(() -> InvitedPlane.join(
                        state, token.with(new NamedCoordinator("hub", "k")).toText()))
                .isInstanceOf(ControlPlaneException.class)
                .hasMessageContaining("is not the key of a coordinator");
        assertThat(Files.exists(state)).isFalse();

        String key = "sha256//" + "A".repeat(43) + "=";
        var joined = InvitedPlane.join(
                state, token.with(new NamedCoordinator("hub:1", key)).toText());
        assertThat(joined).isEqualTo(token.invite().network());
        assertThat(StoredPlaneChoice.read(state, PlaneSettings.usual()).choice())
                .isEqualTo(PlaneChoice.ofCoordinator(CoordinatorAddress.parse("hub:1", key)));
        PlaneSettings settings = new PlaneSettings(PlaneKind.STATIC, null, Path.of("/media/members"));
        assertThat(StoredPlaneChoice.read(state, settings).choice()).isEqualTo(settings.choice(PlaneKind.STATIC));
    }
}
