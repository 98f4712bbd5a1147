package dev.weft.agent.story;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.weft.agent.decision.json.GuestsJson;
import dev.weft.agent.story.Machine.Fault;
import dev.weft.agent.wireguard.WireGuardState;
import dev.weft.agent.world.Kind;
import dev.weft.agent.world.Printed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** A gateway for phones. If it cannot be one, it stays a member, and nobody is told otherwise. */
@Stories
class GatewayTest {
    private static final int GUEST_PORT = 51_826;

    private List<Machine> both;
    private Machine owner;
    private Machine gateway;

    private void build(Stage stage) {
        both = Mesh.of(stage, "owner", "gateway");
        owner = both.get(0);
        gateway = both.get(1);
    }

    private String addGuest(String name) {
        return owner.weft("guest", "add", name, "--via", "gateway", "--output", "-");
    }

    @Test
    void theOwnerSeesWhichPhoneIsConnected(Stage stage) {
        build(stage);
        String configuration = addGuest("used");
        addGuest("unused");
        Mesh.settle(stage, both);
        String statements = "/v1/ledger?kind=stated&topic=phones";
        JsonNode before = owner.get(statements);

        stage.machine("phone", Kind.EASY).useConfiguration(configuration);

        stage.await(
                "it shows the phone as connected",
                Mesh.SOON,
                () -> owner.weft("members").matches("(?s).*\nused [^\n]* 20\\d\\d-[^\n]* yes\n.*"));
        assertThat(owner.weft("guest")).containsPattern("\nunused .* never .* no\n");
        assertThat(owner.get(statements)).isEqualTo(before);
    }

    @Test
    void aGatewayWithADamagedKeyBecomesReady(WorldStage stage) throws IOException {
        build(stage);
        addGuest("phone");
        Mesh.settle(stage, both);
        gateway.set(Fault.POWERLESS, true);
        Path key = WorldStage.node(gateway).paths().stateFolder().resolve("keys/guests.key");
        assertThat(key).exists();
        Files.writeString(key, "damaged\n");

        gateway.set(Fault.POWERLESS, false);

        stage.await(
                "it names the fault", Mesh.SOON, () -> Mesh.findings(gateway).contains("routing-failed"));
        Mesh.awaitAllPings(stage, both, Mesh.SOON);
        assertThat(Mesh.status(gateway).interfaceProblem()).isEmpty();
        assertThatCode(() -> gateway.ask(agent -> agent.text("/readyz"))).doesNotThrowAnyException();
        assertThat(key).as("a damaged key is never replaced").hasContent("damaged");
    }

    @Test
    void aNewGuestGetsTheGatewaysChangedPort(WorldStage stage) {
        receiveAGuestOnce(stage);
        gateway.set(Fault.STOPPED, true);
        gateway.configure("guestPort = 51999").start();
        Mesh.settle(stage, both);

        assertThat(addGuest("phone"))
                .contains("Endpoint = " + gateway.outerAddress().getHostAddress() + ":51999");
    }

    @Test
    void aNewGuestIsRefusedWhileTheGatewaysPortIsTaken(WorldStage stage) {
        receiveAGuestOnce(stage);
        WorldStage.node(gateway).kernel().takenPorts.add(GUEST_PORT);

        Printed refusal = owner.attempt("", List.of("guest", "add", "phone", "--via", "gateway", "--output", "-"));

        assertThat(refusal.succeeded()).as(refusal::all).isFalse();
        assertThat(refusal.err()).contains("gateway");
        assertThat(owner.ask(agent -> agent.get("/v1/guests", GuestsJson.class)).guests())
                .isEmpty();
    }

    private void receiveAGuestOnce(Stage stage) {
        build(stage);
        assertThat(addGuest("former")).contains(":" + GUEST_PORT);
        Supplier<Optional<WireGuardState>> guests =
                () -> WorldStage.node(gateway).kernel().readWireGuard("wg0-guests");
        stage.await(
                "it has the guest",
                Mesh.SOON,
                () -> guests.get().filter(state -> state.peers().size() == 1).isPresent());
        owner.weft("guest", "remove", "former");
        stage.await("the port is free", Mesh.SOON, () -> guests.get().isEmpty());
        Mesh.settle(stage, both);
    }
}
