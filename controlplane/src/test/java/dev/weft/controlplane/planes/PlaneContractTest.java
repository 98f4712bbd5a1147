package dev.weft.controlplane.planes;

import static dev.weft.controlplane.Awaited.await;
import static dev.weft.controlplane.planes.LoopbackMesh.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.controlplane.ControlPlane.Subscription;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.MembershipEvent;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.planes.LoopbackMesh.Machine;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What every control plane promises, whichever leads: docs/5-reference/interface.md says the same in words. */
@Tag("slow")
class PlaneContractTest {
    @TempDir
    private Path folder;

    private LoopbackMesh mesh;
    private Machine first;
    private Machine second;
    private Choices choices;

    @BeforeEach
    void meet() throws IOException {
        choices = new Choices(folder);
        mesh = new LoopbackMesh(folder);
        first = mesh.add("first", PlaneChoice.GOSSIP);
        second = mesh.add("second", PlaneChoice.GOSSIP);
        for (Machine machine : List.of(first, second)) {
            await(machine.planes(), snapshot -> LoopbackMesh.isAnnounced(snapshot, 2));
        }
    }

    /** Puts both machines under that plane. */
    private void begin(PlaneKind kind) throws IOException {
        PlaneChoice choice = choices.of(kind, first);
        first.planes().use(choice);
        second.planes().use(choice);
        for (Machine machine : List.of(first, second)) {
            await(machine.planes(), snapshot -> statusOfOther(snapshot) == Choices.statusOfRunningMachine(kind));
        }
    }

    private static MemberStatus statusOfOther(Snapshot snapshot) {
        return snapshot.view().members().stream()
                .filter(member -> !member.id().equals(snapshot.self()))
                .map(Member::status)
                .findFirst()
                .orElse(MemberStatus.LEFT);
    }

    @AfterEach
    void end() {
        mesh.close();
        choices.close();
    }

    @ParameterizedTest
    @EnumSource(PlaneKind.class)
    void listenersHearEveryChangeOnceAndInOrder(PlaneKind kind) throws IOException {
        begin(kind);
        List<Snapshot> heard = new CopyOnWriteArrayList<>();
        List<List<MembershipEvent>> calls = new CopyOnWriteArrayList<>();
        long versionBefore = first.planes().snapshot().version();
        Subscription subscription = first.planes().subscribe((snapshot, reported) -> {
            heard.add(snapshot);
            calls.add(reported);
        });
        // The other machine may announce itself at any time, so only the first call is certain.
        assertThat(heard.get(0).version())
                .isBetween(versionBefore, first.planes().snapshot().version());
        assertThat(calls.get(0)).isEmpty();
        for (int port = 1; port <= 5; port++) {
            Snapshot announced = get(first.planes().announce(first.facts(new Service("web", port, Map.of()))));
            assertThat(announced.view().member(announced.self()).orElseThrow().services())
                    .extracting(Service::port)
                    .containsExactly(port);
            assertThat(heard).contains(announced);
        }
        for (int i = 1; i < heard.size(); i++) {
            assertThat(heard.get(i).version() - heard.get(i - 1).version()).isBetween(0L, 1L);
        }
        assertThat(calls.stream().flatMap(List::stream))
                .hasSizeGreaterThanOrEqualTo(5)
                .allMatch(event -> event.kind() == MembershipEvent.Kind.UPDATED);
        subscription.close();
        int before = heard.size();
        get(first.planes().announce(first.facts()));
        assertThat(heard).hasSize(before);
    }

    @ParameterizedTest
    @EnumSource(PlaneKind.class)
    void leaveAndRevocationTakeEffectUnderEveryPlane(PlaneKind kind) throws IOException {
        begin(kind);
        Snapshot left = get(second.planes().leave());
        assertThat(left.standing()).isEqualTo(Snapshot.Standing.LEFT);
        await(first.planes(), snapshot -> snapshot.view().count(MemberStatus.LEFT) == 1);
        Snapshot revoked = get(first.planes().revoke(second.planes().snapshot().self(), OptionalLong.empty()));
        assertThat(revoked.view().count(MemberStatus.REVOKED)).isEqualTo(1);
        assertThat(revoked.view().member(revoked.self()).orElseThrow().status()).isEqualTo(MemberStatus.ALIVE);
    }

    @ParameterizedTest
    @EnumSource(PlaneKind.class)
    void adminCommandIsRefusedToOthersWithTheReason(PlaneKind kind) throws IOException {
        begin(kind);
        InviteRequest request = new InviteRequest(Duration.ofHours(1), 1, false);
        assertThat(get(first.planes().invite(request))).startsWith("weft1-");
        assertThatThrownBy(() -> second.planes().invite(request).get(10, TimeUnit.SECONDS))
                .isInstanceOf(ExecutionException.class)
                .hasCauseInstanceOf(ControlPlaneException.class)
                .hasMessageContaining("not an admin");
        assertThat(first.planes().status().kind()).isEqualTo(kind.statusWord());
        assertThat(first.planes().status().note()).isEmpty();
        assertThat(get(first.planes().ledger()).view().members()).hasSize(2);
        first.planes().close();
        assertThatThrownBy(() -> first.planes().invite(request).get(10, TimeUnit.SECONDS))
                .hasMessageContaining("not running");
    }
}
