package dev.weft.controlplane.planes;

import static dev.weft.controlplane.Awaited.await;
import static dev.weft.controlplane.planes.LoopbackMesh.isAnnounced;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Governance;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.coordinator.CoordinatorAddress;
import dev.weft.controlplane.coordinator.service.CoordinatorService;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.RecoveryPhrase;
import dev.weft.controlplane.planes.LoopbackMesh.Machine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes of the control plane while it runs. */
@Tag("slow")
class PlaneSwitchTest {
    @TempDir
    private Path folder;

    @AutoClose
    private LoopbackMesh mesh;

    private Machine first;
    private Machine second;

    @BeforeEach
    void begin() throws IOException {
        mesh = new LoopbackMesh(folder);
        first = mesh.add("first", PlaneChoice.GOSSIP);
        second = mesh.add("second", PlaneChoice.GOSSIP);
        for (Machine machine : List.of(first, second)) {
            await(machine.planes(), snapshot -> isAnnounced(snapshot, 2));
        }
    }

    /** What WireGuard's interface is made of. */
    private static List<String> identities(Snapshot snapshot) {
        return snapshot.view().members().stream()
                .filter(member -> member.status().isPresent())
                .map(member ->
                        member.id() + " " + member.wireguardKey() + " " + member.meshIp4() + " " + member.meshIp6())
                .collect(Collectors.toList());
    }

    @Test
    void noMemberGoesMissingDuringASwitch() throws IOException {
        List<Snapshot> heard = new CopyOnWriteArrayList<>();
        first.planes().subscribe((snapshot, events) -> heard.add(snapshot));
        List<String> before = identities(first.planes().snapshot());
        PlaneChoice file = PlaneChoice.ofFile(LoopbackMesh.export(second, folder.resolve("members")));
        for (int round = 0; round < 3; round++) {
            assertThat(first.planes().use(file).changes()).isEmpty();
            assertThat(first.planes().snapshot().view().count(MemberStatus.UNKNOWN))
                    .isEqualTo(1);
            assertThat(first.planes().state().freshness().trouble()).isEmpty();
            assertThat(first.planes().state().freshness().asOf()).isNotNull();
            assertThat(first.planes().use(PlaneChoice.GOSSIP).changes()).isEmpty();
        }
        await(first.planes(), snapshot -> snapshot.view().count(MemberStatus.ALIVE) == 2);
        assertThat(heard)
                .allSatisfy(snapshot -> assertThat(identities(snapshot)).isEqualTo(before));
        for (int i = 1; i < heard.size(); i++) {
            assertThat(heard.get(i).version() - heard.get(i - 1).version()).isBetween(0L, 1L);
        }
        assertThat(second.planes().snapshot().view().members())
                .extracting(Member::status)
                .containsOnly(MemberStatus.ALIVE);
    }

    @Test
    void aCoordinatorComesAndGoesWhileEverybodyIsSeenAlive() throws IOException {
        List<Snapshot> heard = new CopyOnWriteArrayList<>();
        for (Machine machine : List.of(first, second)) {
            machine.planes().subscribe((snapshot, events) -> heard.add(snapshot));
        }
        try (Choices choices = new Choices(folder)) {
            CoordinatorService service = choices.serve(first, 0);
            PlaneChoice coordinator = PlaneChoice.ofCoordinator(Choices.address(service));
            first.planes().use(coordinator);
            // One reports to it, and the other does not.
            LockSupport.parkNanos(Duration.ofSeconds(4).toNanos());
            second.planes().use(coordinator);
            assertThat(second.planes().state().freshness().asOf()).isNotNull();
            first.planes().use(PlaneChoice.GOSSIP);
            LockSupport.parkNanos(Duration.ofSeconds(4).toNanos());
            first.planes().use(coordinator);

            service.close();
            LockSupport.parkNanos(Duration.ofSeconds(4).toNanos());
            assertThat(first.planes().state().freshness().trouble()).contains("away");
            assertThatThrownBy(() -> first.planes().check(coordinator)).isInstanceOf(ControlPlaneException.class);
            first.planes().use(PlaneChoice.GOSSIP);
            second.planes().use(PlaneChoice.GOSSIP);
        }
        assertThat(heard)
                .allSatisfy(snapshot ->
                        assertThat(snapshot.view().count(MemberStatus.ALIVE)).isEqualTo(2));
        refuses(
                PlaneChoice.ofCoordinator(new CoordinatorAddress("127.0.0.1", 9, "sha256//" + "A".repeat(43) + "=")),
                "127.0.0.1:9");
    }

    @Test
    void coordinatorThatDiesDuringASwitchLeavesTheOldPlaneInPlace() throws IOException {
        Machine third = mesh.add("third", PlaneChoice.GOSSIP, Duration.ofSeconds(2));
        await(third.planes(), snapshot -> isAnnounced(snapshot, 3));
        List<Snapshot> heard = new CopyOnWriteArrayList<>();
        third.planes().subscribe((snapshot, events) -> heard.add(snapshot));
        try (Choices choices = new Choices(folder);
                DyingCoordinator dying = new DyingCoordinator(choices.serve(first, 0))) {
            PlaneChoice choice = PlaneChoice.ofCoordinator(dying.address());
            assertThatThrownBy(() -> third.planes().use(choice))
                    .isInstanceOf(ControlPlaneException.class)
                    .hasMessageContainingAll("did not catch up with this machine", choice.toString());
            assertThat(dying.isDead()).isTrue();
        }
        assertThat(third.planes().state().choice()).isEqualTo(PlaneChoice.GOSSIP);
        assertThat(heard)
                .allSatisfy(snapshot ->
                        assertThat(snapshot.view().count(MemberStatus.ALIVE)).isEqualTo(3));
        second.planes().close();
        await(third.planes(), snapshot -> snapshot.view().count(MemberStatus.DEAD) == 1);
    }

    @Test
    void deathReportedByTheCoordinatorSurvivesASwitch() throws IOException {
        try (Choices choices = new Choices(folder)) {
            PlaneChoice coordinator = choices.of(PlaneKind.COORDINATOR, first);
            first.planes().use(coordinator);
            second.planes().use(coordinator);
            await(first.planes(), snapshot -> snapshot.view().count(MemberStatus.ALIVE) == 2);
            second.planes().close();
            await(first.planes(), snapshot -> snapshot.view().count(MemberStatus.DEAD) == 1);
            assertThat(first.planes().status().counters()).doesNotContainKey("suspicions.written");

            List<Snapshot> heard = new CopyOnWriteArrayList<>();
            first.planes().subscribe((snapshot, events) -> heard.add(snapshot));
            List<Runnable> timersOfTheFirstSwitch = List.copyOf(first.timers().getQueue());
            assertThat(timersOfTheFirstSwitch).isNotEmpty();
            first.planes().use(PlaneChoice.GOSSIP);
            timersOfTheFirstSwitch.forEach(Runnable::run);
            await(first.node(), snapshot -> snapshot.view().count(MemberStatus.DEAD) == 1);
            assertThat(heard)
                    .as("a switch of planes does not bring it back to life")
                    .allSatisfy(snapshot ->
                            assertThat(snapshot.view().count(MemberStatus.DEAD)).isEqualTo(1));
        }
    }

    @Test
    void aCoordinatorLearnsOfARecoveryFromAMachineThatItTakesToBeRevoked() throws IOException {
        RecoveryPhrase phrase = RecoveryPhrase.random(new Random(1));
        NodeId founder = first.planes().snapshot().self();
        try (Choices choices = new Choices(folder)) {
            PlaneChoice coordinator = choices.of(PlaneKind.COORDINATOR, first);
            first.planes().use(coordinator);
            second.planes().use(coordinator);
            LoopbackMesh.get(first.planes()
                    .governance()
                    .sign(new TrustChange.SetRecoveryKey(new BouncyCastleCrypto().signingPublicKey(phrase.key()))));
            await(second.planes(), snapshot -> snapshot.view().owners().isRecoverable());
            long genuine = LoopbackMesh.get(second.planes().ledger()).entries().stream()
                    .filter(entry -> entry.author().equals(founder))
                    .count();
            LoopbackMesh.get(first.planes().revoke(second.planes().snapshot().self(), OptionalLong.empty()));
            await(second.planes(), snapshot -> snapshot.standing() == Snapshot.Standing.REVOKED);
            first.planes().close();
            assertThatThrownBy(() -> second.planes().check(coordinator)).hasMessageContaining("refuses");

            LoopbackMesh.get(second.planes()
                    .governance()
                    .sign(new TrustChange.Recover(phrase, List.of(new Governance.Loss(founder, genuine, null)))));

            long deadline = System.nanoTime() + Duration.ofSeconds(60).toNanos();
            while (catchThrowable(() -> second.planes().check(coordinator)) != null && System.nanoTime() < deadline) {
                LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
            }
            assertThat(second.planes().check(coordinator).changes()).isEmpty();
        }
    }

    @Test
    void membersFileToleratesOtherEncodingsAndWhitespace() throws IOException {
        String whole = Files.readString(LoopbackMesh.export(first, folder.resolve("members")));
        String windows = "\uFEFF" + whole.replace("\n", "\r\n");
        for (byte[] copy : List.of(
                windows.getBytes(StandardCharsets.UTF_8),
                windows.getBytes(StandardCharsets.UTF_16LE),
                whole.replace("\n", " \t\n").getBytes(StandardCharsets.UTF_8),
                whole.strip().getBytes(StandardCharsets.UTF_8),
                ("\n" + whole.indent(4) + "\n\n").getBytes(StandardCharsets.UTF_8))) {
            Path file = Files.write(folder.resolve("copy"), copy);
            assertThat(second.planes().check(PlaneChoice.ofFile(file)).members())
                    .isEqualTo(2);
        }
        Path half = Files.writeString(folder.resolve("half"), whole.substring(0, whole.length() / 2));
        refuses(half, half + " is not a complete members file: it ends before its signature");
    }

    @Test
    void aFileThatLacksAMemberOrIsDamagedLeavesTheOldPlaneInPlace() throws Exception {
        Path old = LoopbackMesh.export(first, folder.resolve("old"));
        Machine third = mesh.add("third", PlaneChoice.GOSSIP);
        await(first.planes(), snapshot -> isAnnounced(snapshot, 3));
        refuses(old, "lacks members that this machine knows (third)", "weft export");
        assertThat(third.planes().check(PlaneChoice.ofFile(old)).lacks()).containsExactly("third");

        String whole = Files.readString(LoopbackMesh.export(first, folder.resolve("new")));
        refuses(Files.writeString(folder.resolve("changed"), whole.replace("second", "sekond")), "was changed after");
        refuses(
                Files.writeString(folder.resolve("short"), whole.substring(0, whole.length() / 2)),
                "not a complete members file");
        refuses(Files.writeString(folder.resolve("empty"), ""), "not a complete members file");
        refuses(folder.resolve("nowhere"), "there is no members file");
        try (LoopbackMesh other = new LoopbackMesh(Files.createDirectory(folder.resolve("other")))) {
            Machine stranger = other.add("stranger", PlaneChoice.GOSSIP);
            refuses(LoopbackMesh.export(stranger, folder.resolve("foreign")), "belongs to another network");
        }
        assertThat(first.planes().state().choice()).isEqualTo(PlaneChoice.GOSSIP);
        assertThat(first.planes().snapshot().view().count(MemberStatus.ALIVE)).isEqualTo(3);
    }

    private void refuses(Path file, String... reasons) {
        refuses(PlaneChoice.ofFile(file), reasons);
    }

    private void refuses(PlaneChoice choice, String... reasons) {
        assertThatThrownBy(() -> first.planes().use(choice))
                .isInstanceOf(ControlPlaneException.class)
                .hasMessageContainingAll(reasons);
    }

    @Test
    void aNewerFileIsNoticedAndAnOlderOneTakesNothingAway() throws Exception {
        Path file = LoopbackMesh.export(first, folder.resolve("members"));
        String old = Files.readString(file);
        second.planes().use(PlaneChoice.ofFile(file));
        first.planes().use(PlaneChoice.ofFile(file));
        Machine third = mesh.add("third", PlaneChoice.GOSSIP);
        await(third.planes(), snapshot -> isAnnounced(snapshot, 3));
        LoopbackMesh.export(third, file);
        await(second.planes(), snapshot -> isAnnounced(snapshot, 3));
        Files.writeString(file, old);
        Files.writeString(file.resolveSibling("x"), "");
        await(second.planes(), snapshot -> isAnnounced(snapshot, 3));
    }
}
