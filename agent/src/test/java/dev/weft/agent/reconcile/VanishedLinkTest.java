package dev.weft.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.story.Machine;
import dev.weft.agent.story.Machine.Fault;
import dev.weft.agent.story.Stage;
import dev.weft.agent.story.WorldStage;
import dev.weft.agent.world.Kind;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class VanishedLinkTest {
    @Test
    void anUnpluggedAdapterIsNoDrift(@TempDir Path folder) {
        try (WorldStage stage = new WorldStage(folder, 1)) {
            Machine router = stage.found(stage.machineInLan("router"));
            stage.join(stage.machine("laptop", Kind.PUBLIC), router);
            router.weft("route", "add", Stage.LAN);
            router.weft("route", "approve", "router", Stage.LAN);
            stage.pass(Duration.ofSeconds(5));
            assertThat(WorldStage.node(router)
                            .kernel()
                            .ipv4Settings()
                            .get("eth1")
                            .forwards())
                    .isTrue();

            router.set(Fault.UNPLUGGED, true);
            stage.pass(Duration.ofSeconds(5));

            assertThat(stage.world.takeFaults()).isEmpty();
        }
    }
}
