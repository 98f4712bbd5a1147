package dev.weft.agent.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.story.Machine.Fault;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What members write into their hosts files. */
@Stories
class NamesTest {
    @Test
    void aNameThatTwoMembersHaveLeadsToNeither(WorldStage stage) {
        List<Machine> all = Mesh.of(stage, "owner", "server", "laptop");
        Machine owner = all.get(0);
        stage.await("the name is known", Mesh.SOON, () -> hosts(owner).contains(" server.weft "));

        restart(all.get(2), "name = \"server\"");
        stage.await(
                "both get their short ids",
                Mesh.SOON,
                () -> !hosts(owner).contains(" server.weft")
                        && hosts(owner)
                                        .lines()
                                        .filter(line -> line.contains(" server-"))
                                        .count()
                                == 4);
        assertThat(owner.weft("status")).contains("warning    2 members are called 'server'", ".weft and server-");

        restart(all.get(2), "");
        stage.await("it has its name back", Mesh.SOON, () -> hosts(owner).contains(" server.weft "));
    }

    private static void restart(Machine machine, String settings) {
        machine.set(Fault.STOPPED, true);
        machine.configure(settings).start();
    }

    private static String hosts(Machine machine) {
        try {
            return Files.readString(WorldStage.node(machine).disk.root.resolve("etc/hosts"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
