package dev.weft.lab;

import static dev.weft.agent.access.Machines.SERVER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.access.Machines;
import dev.weft.agent.access.Network;
import dev.weft.controlplane.EarlierVersion;
import dev.weft.controlplane.LongForm;
import dev.weft.lab.process.Launcher;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A thief decides in the consoles of two owners. One of them, the server, runs version 0.7 until it is upgraded. */
@Tag("lab")
@LongForm
class MixedVersionsTheftLabTest {
    private static final int PORT = Machines.PORTS.get(0);

    @Test
    @Timeout(900)
    void oldOwnerFollowsATakeBackAndTellsItsOwnPartOnceUpgraded(@TempDir Path scratch) {
        Launcher old = new Launcher(EarlierVersion.weft("0.7"));
        LabStage stage = new LabStage("theft", 4, scratch);
        try (Network network = new Network(new Machines(stage))) {
            network.found("anna");
            network.add(SERVER, "anna", "--owner");
            network.add("laptop", "anna", "");
            network.run("anna", "rules apply --yes " + network.file("deny anna to server port " + PORT));
            network.stop(SERVER);
            new Lab(stage.lab.folder(), old)
                    .start(List.of(LabStage.number(network.machines().get(SERVER))));
            assertThat(network.comesToReach("laptop", SERVER, PORT))
                    .as(network::transcript)
                    .isTrue();
            String revoke = "revoke laptop --yes --since " + network.moment();
            network.join(
                    "stranger",
                    "stranger",
                    network.attemptFrom("laptop", "anna", "invite --owner").out());
            network.attemptFrom("laptop", SERVER, "rules apply --yes " + network.file());
            assertThat(List.of("stranger", "anna"))
                    .as(network::transcript)
                    .allMatch(device -> network.comesToReach(device, SERVER, PORT));

            assertThat(network.run("anna", revoke).out()).contains("stranger", "server runs an earlier version");

            assertThat(List.of("stranger", "laptop"))
                    .as(network::transcript)
                    .noneMatch(device -> network.reaches(device, SERVER, PORT));
            assertThat(network.get(SERVER, "/v1/ledger?kind=kind-32").path("entries"))
                    .hasSize(1);
            assertThat(network.machines().ledger(SERVER))
                    .isEqualTo(network.machines().ledger("anna"));

            network.start(SERVER, SERVER);
            assertThat(network.run("anna", revoke).out()).doesNotContain("earlier version");

            assertThat(List.of(
                            network.comesToReach("anna", SERVER, Machines.PORTS.get(1)),
                            network.reaches("anna", SERVER, PORT)))
                    .as(network::transcript)
                    .containsExactly(true, false);
        }
    }
}
