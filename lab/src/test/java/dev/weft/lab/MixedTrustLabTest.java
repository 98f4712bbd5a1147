package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.EarlierVersion;
import dev.weft.controlplane.LongForm;
import dev.weft.controlplane.coordinator.service.CoordinatorService;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.lab.process.LabTool;
import dev.weft.lab.process.Launcher;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Revocations and registrations between today's version, on the founder's machine, and the previous version on all
 * others.
 */
@WithLab(nodes = 4, start = TestLab.Start.HOSTS)
@Timeout(240)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@LongForm
class MixedTrustLabTest {
    private static final int FOUNDER = 1;
    private static final int BYSTANDER = 2;
    private static final int ADMIN = 3;
    private static final int LOST = 4;
    private static final List<Integer> STAYING = List.of(FOUNDER, BYSTANDER);

    @FromLab
    private static Lab today;

    private static Lab before;

    @FromLab
    private static Mesh mesh;

    @BeforeAll
    static void up() {
        before = new Lab(today.folder(), new Launcher(EarlierVersion.previous()));
        run(today, FOUNDER, "weft", "init", "--network", "lab");
        today.start(List.of(FOUNDER));
        join(BYSTANDER, run(today, FOUNDER, "weft", "invite"));
    }

    private static Path state(int node) {
        return today.folder().node("node" + node).state();
    }

    private static void join(int node, String token) {
        Enrolment.join(state(node), token.strip());
        before.start(List.of(node));
        LabWait.await(today, node, "it has joined", () -> mesh.allSee(STAYING, node, "alive"));
    }

    private static String run(Lab lab, int node, String... command) {
        LabTool.Outcome outcome = lab.attempt(node, List.of(command));
        assertThat(outcome.exitCode()).as(outcome.errors()).isZero();
        return outcome.output();
    }

    @Test
    @Order(1)
    void aLostMachineStaysOutEverywhereWhenItsRevokerIsRevoked() {
        join(ADMIN, run(today, FOUNDER, "weft", "invite", "--admin"));
        join(LOST, run(before, ADMIN, "weft", "invite"));
        PublicKey32 lostKey = mesh.key(LOST);
        String stolenAt = Instant.now().toString();
        before.end(List.of(LOST), false);
        run(before, ADMIN, "weft", "revoke", "node4", "--yes");
        LabWait.await(today, FOUNDER, "it is revoked", () -> mesh.allSee(STAYING, LOST, "revoked"));

        String answer = run(today, FOUNDER, "weft", "revoke", "node3", "--since", stolenAt, "--yes");
        LabWait.await(today, BYSTANDER, "the admin is revoked", () -> mesh.allSee(STAYING, ADMIN, "revoked"));
        before.start(List.of(LOST));

        assertThat(mesh.allSee(STAYING, LOST, "revoked")).isTrue();
        assertThat(STAYING).allSatisfy(node -> assertThat(mesh.peers(node)).doesNotContainKey(lostKey));
        assertThat(answer).contains("Still out, now by your signature instead of its own: node4");
        LabWait.await(today, BYSTANDER, "both versions have one view", () -> mesh.sameView(STAYING));
    }

    @Test
    @Order(2)
    void anEarlierCoordinatorServesTodaysAgent(@TempDir Path folder) throws IOException {
        useCoordinator(before, BYSTANDER, today, FOUNDER, folder.resolve("coordinator"));
    }

    @Test
    @Order(3)
    void todaysCoordinatorServesAnEarlierAgent(@TempDir Path folder) throws IOException {
        useCoordinator(today, FOUNDER, before, BYSTANDER, folder.resolve("coordinator"));
    }

    /** A change of the plane begins with a visit, and goes on with a session. */
    private static void useCoordinator(Lab server, int host, Lab client, int node, Path folder) throws IOException {
        String key = CoordinatorService.prepare(folder, Enrolment.network(state(host)))
                .key();
        Path log = folder.resolveSibling("log");
        ProcessBuilder builder = new ProcessBuilder(
                        server.inNode(host, List.of("weft", "coordinator", "--state-dir", folder.toString())))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().putAll(server.environment());
        Process coordinator = builder.start();
        try {
            LabWait.await(today, host, "the coordinator runs", () -> isReady(log));
            String place = today.node(host).address();
            run(client, node, "weft", "plane", "use", "coordinator", "--coordinator", place, "--key", key);
            assertThat(run(client, node, "weft", "plane")).contains(place);
            run(client, node, "weft", "plane", "use", "gossip");
        } finally {
            coordinator.destroy();
            coordinator.onExit().join();
        }
    }

    private static boolean isReady(Path log) {
        try {
            return Files.readString(log).contains("coordinator.ready");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
