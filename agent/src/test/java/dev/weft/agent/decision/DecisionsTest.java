package dev.weft.agent.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.agent.testing.FakeClock;
import dev.weft.agent.testing.FakeControlPlane;
import dev.weft.agent.testing.MadeUpMesh;
import dev.weft.agent.testing.SampleLedger;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.surroundings.Surroundings;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class DecisionsTest {
    private final MadeUpMesh mesh = new MadeUpMesh("lab", "node1", SampleLedger.START);
    private final int laptop = mesh.join("laptop");
    private final FakeControlPlane plane = new FakeControlPlane();
    private final FakeClock clock = FakeClock.at(SampleLedger.START);
    private final Decisions decisions =
            new Decisions(plane, clock, new ConsoleFiles(name -> Optional.empty()), (view, rules) -> Set.of());

    DecisionsTest() {
        plane.follow(mesh);
    }

    private Decision guestForAMinute(long from) {
        Guest guest =
                new Guest("phone", Samples.key(9), 7, mesh.id(1), Instant.ofEpochSecond(from + 60), List.of(), false);
        return Decision.of(
                new TrustChange.State<>(Guest.TOPIC, "phone", guest),
                view -> Guest.in(view).get(0).value().expires());
    }

    private Decisions.Terms asShown() {
        return new Decisions.Terms(
                Digest.parse(decisions.preview(this::guestForAMinute, null).digest()), false, null);
    }

    @Test
    void expiryThatWasShownIsSigned() {
        Decisions.Terms terms = asShown();
        clock.nowMillis += 30_000;

        assertThat(decisions.sign(this::guestForAMinute, terms)).isEqualTo(SampleLedger.START.plusSeconds(60));
    }

    @Test
    void guestThatHasExpiredSinceItsPreviewIsNotSigned() {
        Decisions.Terms terms = asShown();
        clock.nowMillis += 61_000;

        assertThatThrownBy(() -> decisions.sign(this::guestForAMinute, terms))
                .isInstanceOf(Decisions.OutdatedException.class);
        assertThat(Guest.in(mesh.view())).isEmpty();
    }

    @Test
    void requestThatWasAdmittedBeforeItsDeviceWasRevokedSignsNothing() {
        Decisions.Terms terms = new Decisions.Terms(null, false, new Origins.Device(mesh.id(laptop), "laptop"));
        mesh.sign(new TrustChange.Revoke(mesh.id(laptop)));
        plane.follow(mesh);

        assertThatThrownBy(() -> decisions.sign(this::guestForAMinute, terms))
                .hasMessageContaining("laptop has been removed");
        assertThat(Guest.in(mesh.view())).isEmpty();
    }

    @Test
    void oneDeviceCannotFillTheQueue() throws InterruptedException {
        Origins.Device device = new Origins.Device(mesh.id(laptop), "laptop");
        CompletableFuture<Void> released = new CompletableFuture<>();
        BlockingQueue<String> results = new LinkedBlockingQueue<>();
        Consumer<Origins.@Nullable Device> ask = asker -> CompletableFuture.supplyAsync(
                        () -> decisions.preview(
                                from -> released.thenApply(_ -> guestForAMinute(from))
                                        .join(),
                                asker),
                        Surroundings.current().threads("request"))
                .whenComplete((preview, failure) -> results.add(failure == null ? "shown" : failure.toString()));

        ask.accept(null);
        for (int request = 0; request <= Decisions.MAX_QUEUED_OF_DEVICE; request++) {
            ask.accept(device);
        }
        assertThat(results.take()).contains("busy with other decisions");
        released.complete(null);

        assertThat(results.take()).isEqualTo("shown");
        for (int request = 0; request < Decisions.MAX_QUEUED_OF_DEVICE; request++) {
            assertThat(results.take()).isEqualTo("shown");
        }
    }
}
