package dev.weft.agent.story;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.story.Machine.Fault;
import dev.weft.agent.world.Printed;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** One of three changes its WireGuard key, and is killed at any moment of it. */
@Stories
class KeyRotationTest {
    @Test
    void anAgentThatIsKilledDuringARotationReturnsWithOneKeyEverywhere(WorldStage stage) {
        List<Machine> all = Mesh.of(stage, "rotating", "server", "laptop");
        Machine rotating = all.get(0);
        Set<Boolean> changed = new HashSet<>();
        for (int afterMillis : List.of(0, 1, 2, 5, 10, 20, 40, 80)) {
            PublicKey32 before = Mesh.key(rotating);
            Future<Printed> command = rotating.begin(List.of("rotate-key"));
            stage.pass(ofMillis(afterMillis));
            rotating.set(Fault.KILLED, true);
            stage.await("the command ends", Mesh.SOON, command::isDone);
            rotating.start();
            awaitOneKey(stage, all);
            changed.add(!Mesh.key(rotating).equals(before));
        }
        assertThat(changed)
                .as("some kills came before the change, and some after")
                .hasSize(2);
    }

    @Test
    void anAgentThatIsKilledBetweenTheStepsFinishesTheRotation(WorldStage stage) throws IOException {
        List<Machine> all = Mesh.of(stage, "rotating", "server", "laptop");
        Machine rotating = all.get(0);
        Path file = WorldStage.node(rotating).paths().stateFolder().resolve("keys/wireguard.key");
        String old = Files.readString(file);
        PublicKey32 before = Mesh.key(rotating);
        rotating.weft("rotate-key");
        stage.await(
                "the interface has another",
                Mesh.SOON,
                () -> !Mesh.key(rotating).equals(before));
        String renewed = Files.readString(file);

        // The file has a key that neither ledger nor interface know.
        rotating.set(Fault.KILLED, true);
        Files.writeString(file, old);
        rotating.start();
        awaitOneKey(stage, all);
        assertThat(Mesh.key(rotating)).isEqualTo(before);

        // File and ledger have the new key, and the interface an old one.
        rotating.weft("rotate-key");
        awaitOneKey(stage, all);
        PublicKey32 latest = Mesh.key(rotating);
        rotating.set(Fault.KILLED, true);
        WorldStage.node(rotating)
                .kernel()
                .setPrivateKey("wg0", PrivateKey32.fromBytes(Base64.getDecoder().decode(renewed.strip())));
        assertThat(Mesh.key(rotating)).isNotEqualTo(latest);
        rotating.start();
        awaitOneKey(stage, all);
        assertThat(Mesh.key(rotating)).isEqualTo(latest);
    }

    private static void awaitOneKey(Stage stage, List<Machine> all) {
        Mesh.settle(stage, all);
        stage.await(
                "all know the key that the interface has",
                Mesh.SOON,
                () -> all.stream()
                        .map(observer ->
                                Mesh.member(observer, all.get(0)).orElseThrow().wireguardKey())
                        .allMatch(Mesh.key(all.get(0)).toString()::equals));
        Mesh.awaitAllPings(stage, all, ofSeconds(10));
    }
}
