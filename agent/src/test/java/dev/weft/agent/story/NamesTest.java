package dev.weft.agent.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.story.Machine.Fault;
import dev.weft.agent.world.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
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

    @Test
    void theMemberThatTookANameLastIsToldToGiveItUp(Stage stage) {
        List<Machine> all = new ArrayList<>(Mesh.of(stage, "owner", "server"));
        all.add(stage.join(stage.machine("newcomer", Kind.PUBLIC).configure("name = \"server\""), all.get(0)));
        all.get(1).weft("restart");
        assertOnlyRenamed(stage, all.get(2), all);

        all.get(2).weft("config", "set", "name", "server-2");
        all.get(0).weft("config", "set", "name", "server");
        assertOnlyRenamed(stage, all.get(0), all);
    }

    private static void assertOnlyRenamed(Stage stage, Machine latest, List<Machine> all) {
        Mesh.settle(stage, all);
        String id = Mesh.status(latest).node().id().substring(0, 8);
        all.forEach(machine -> assertThat(Mesh.says(machine, "status"))
                .containsOnlyOnce("For another name")
                .contains("For another name, run " + (machine.equals(latest) ? "here" : "on server (" + id + ")")));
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
