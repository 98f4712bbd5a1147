package dev.weft.controlplane.planes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.controlplane.coordinator.service.CoordinatorService;
import dev.weft.controlplane.coordinator.service.CoordinatorSettings;
import dev.weft.controlplane.coordinator.service.core.HeartbeatTimes;
import dev.weft.controlplane.feed.StoreException;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.KeyFileException;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.controlplane.nodeplane.NodePlane;
import dev.weft.controlplane.nodeplane.NodePlaneConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each file of a member and of a coordinator, when it is empty, truncated or garbage. */
class DamagedFilesTest {
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private final Path parent;
    private final Path state;

    DamagedFilesTest(@TempDir Path folder) {
        parent = folder;
        state = folder.resolve("state");
    }

    private void openMember() {
        NodePlane.open(state, NodePlaneConfig.of(ANY_PORT)).close();
    }

    private void startCoordinator() {
        CoordinatorService.start(new CoordinatorSettings(
                        state, Optional.of(new NetworkId(1, 2)), ANY_PORT, HeartbeatTimes.DEFAULT))
                .close();
    }

    private static void assertRefused(Path file, byte[] content, Runnable start, String remedy) throws IOException {
        Files.write(file, content);
        assertThatThrownBy(start::run, "%d bytes", content.length)
                .isInstanceOfAny(StoreException.class, KeyFileException.class)
                .hasMessageContaining(file.toString())
                .hasMessageFindingMatch(remedy);
        assertThat(file).hasBinaryContent(content);
    }

    private static void assertAllDamageIsRefused(Path file, Runnable start, String remedy) throws IOException {
        byte[] whole = Files.readAllBytes(file);
        byte[] noise = new byte[whole.length];
        new Random(1).nextBytes(noise);
        for (byte[] content : List.of(
                new byte[0],
                Arrays.copyOf(whole, 1),
                Arrays.copyOf(whole, whole.length / 2),
                new byte[whole.length],
                new byte[100_000],
                noise)) {
            assertRefused(file, content, start, remedy);
        }
        Files.write(file, whole);
        start.run();
    }

    @ParameterizedTest
    @ValueSource(strings = {"network.json", "ledger.db", "keys/identity.key", "keys/control.key", "keys/wireguard.key"})
    void damagedMemberFileIsRefused(String name) throws IOException {
        Enrolment.found(state, "test", Ipv4Range.DEFAULT);
        assertAllDamageIsRefused(state.resolve(name), this::openMember, "Restore it from a backup");
    }

    @ParameterizedTest
    @ValueSource(strings = {"network", "tls.key", "reader.token"})
    void damagedCoordinatorFileIsRefused(String name) throws IOException {
        startCoordinator();
        assertAllDamageIsRefused(state.resolve(name), this::startCoordinator, "Restore it from a backup|Delete it");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ledger.db", "registrations.db"})
    void damagedCoordinatorDatabaseIsRefusedWithAdviceToMoveIt(String name) throws IOException {
        startCoordinator();
        assertAllDamageIsRefused(state.resolve(name), this::startCoordinator, "[Mm]ove it away: the machines");
    }

    private static byte[] withAnotherLetter(Path file, int index) throws IOException {
        byte[] text = Files.readAllBytes(file);
        text[index] = (byte) (text[index] == 'A' ? 'B' : 'A');
        return text;
    }

    @ParameterizedTest
    @ValueSource(strings = {"keys/identity.key", "keys/control.key"})
    void alteredButWellFormedKeyIsRefused(String name) throws IOException {
        Enrolment.found(state, "test", Ipv4Range.DEFAULT);
        Path file = state.resolve(name);
        assertRefused(file, withAnotherLetter(file, 20), this::openMember, "Restore");
    }

    @Test
    void mismatchedTlsKeyPairIsRefused() throws IOException {
        startCoordinator();
        Path file = state.resolve("tls.key");
        assertRefused(file, withAnotherLetter(file, 70), this::startCoordinator, "Restore");
    }

    @Test
    void aFolderThatHasLostItsNetworkFileIsNotOverwritten() throws IOException {
        Path used;
        try (LoopbackMesh mesh = new LoopbackMesh(parent)) {
            used = mesh.add("first", PlaneChoice.GOSSIP).state();
        }
        Files.delete(used.resolve("network.json"));
        byte[] key = Files.readAllBytes(used.resolve("keys/identity.key"));

        assertThatThrownBy(() -> Enrolment.found(used, "other", Ipv4Range.DEFAULT))
                .hasMessageContaining(used.resolve("network.json") + " is missing");
        assertThat(used.resolve("keys/identity.key")).hasBinaryContent(key);
    }
}
