package dev.weft.agent.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.testing.StoredStates;
import dev.weft.agent.world.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** A phone sends only the ranges in use into its tunnel, so a new route has to be added there. */
@Stories
class PhoneRangesTest {
    @Test
    void aNewRouteNamesThePhonesThatLackIt(WorldStage stage) {
        Machine router = stage.found(stage.machineInLan("router"));
        String early = router.weft("guest", "add", "early", "--output", "-");
        assertThat(early).doesNotContain("192.168.", "10.0.0.0/8", "fc00::/7");

        assertThat(Mesh.says(router, "route", "add", Stage.LAN))
                .contains("early cannot reach " + Stage.LAN, "weft guest renew");
        assertThat(router.weft("guest", "add", "late", "--output", "-")).contains(", " + Stage.LAN);
        router.weft("guest", "set", "late", "--expires", "7d");

        assertThat(Mesh.says(router, "route", "add", "192.168.1.128/25", "--dry-run"))
                .contains("early cannot reach")
                .doesNotContain("late");
        assertThat(Mesh.says(router, "route", "add", "fd00:7::/64", "--dry-run"))
                .contains("early and late cannot reach fd00:7::/64");
        assertThat(Mesh.says(router, "exit", "offer", "--dry-run")).doesNotContain("early");

        router.weft("guest", "renew", "early", "--yes", "--output", "-");
        assertThat(Mesh.says(router, "route", "add", "192.168.1.128/25", "--dry-run"))
                .doesNotContain("early");
    }

    @Test
    void nothingIsClaimedOfAPhoneThatAnEarlierVersionHasAdded(WorldStage stage) throws IOException {
        Machine gateway = stage.machine("node1", Kind.PUBLIC);
        Path state = Files.createDirectories(WorldStage.node(gateway).paths().stateFolder());
        StoredStates.copy("0.6", "weft", state);
        Files.delete(state.resolve("plane.properties"));
        gateway.start();
        stage.pass(Mesh.SOON);

        assertThat(Mesh.says(gateway, "route", "add", "172.20.0.0/24", "--dry-run"))
                .contains("not recorded", "phone")
                .doesNotContain("cannot reach");
    }
}
