package dev.weft.agent.story;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.plane.PlaneJson;
import dev.weft.agent.plane.PlaneRequestJson;
import dev.weft.agent.story.Machine.Fault;
import dev.weft.agent.world.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The control plane of a whole network is exchanged. */
@Stories
public class PlaneSwapTest {
    @Test
    public void anAbsentMemberFollowsTheSwitchAndADyingCoordinatorBlocksNone(Stage stage) {
        List<Machine> all = Mesh.of(stage, "owner", "server", "absent");
        Machine host = stage.machine("coordinator", Kind.PUBLIC);
        Map<String, String> coordinator = stage.coordinate(host, all.get(0));
        Mesh.awaitAllPings(stage, all, Mesh.SOON);
        swapAroundFaults(stage, all, host, coordinator);
        Mesh.awaitAllPings(stage, all, Duration.ZERO);
    }

    @Test
    void anInviteNamesTheCoordinatorUnlessAskedNotTo(WorldStage stage) {
        List<Machine> all = Mesh.of(stage, "owner", "server");
        Machine owner = all.get(0);
        order(owner, "coordinator", stage.coordinate(stage.machine("coordinator", Kind.PUBLIC), owner));
        awaitLead(stage, all, "coordinator");
        assertThat(owner.weft("invite", "--no-coordinator")).startsWith("weft1-");
        assertThat(owner.weft("invite")).startsWith("weft2-");
        Machine newcomer = stage.join(stage.machine("newcomer", Kind.PUBLIC), owner);
        assertThat(newcomer.get("/v1/plane").path("plane").asString()).isEqualTo("coordinator");
    }

    @Test
    void noSwitchLosesAPacketOrSetsAPeerUpAnew(WorldStage stage) {
        List<Machine> all = Mesh.of(stage, "owner", "server", "absent");
        Machine host = stage.machine("coordinator", Kind.PUBLIC);
        Map<String, String> coordinator = stage.coordinate(host, all.get(0));
        String members = all.get(0).weft("export");
        all.forEach(machine -> machine.weft("config", "set", "membersFile", machine.store("members", members)));
        Mesh.settle(stage, all);
        Mesh.awaitAllPings(stage, all, Mesh.SOON);
        List<String> changes = new ArrayList<>();
        all.forEach(machine -> WorldStage.node(machine).kernel().observer = changes::add);
        Traffic traffic = new Traffic(stage, all);

        for (String plane : List.of("coordinator", "gossip", "coordinator", "static", "gossip")) {
            order(all.get(0), plane, plane.equals("coordinator") ? coordinator : Map.of());
            awaitLead(stage, all, plane);
        }
        swapAroundFaults(stage, all, host, coordinator);

        assertThat(traffic.stopAndCountLosses()).isZero();
        assertThat(changes).noneMatch(change -> change.matches("(?s)wg .* remove.*"));
    }

    private static void swapAroundFaults(Stage stage, List<Machine> all, Machine host, Map<String, String> fields) {
        all.get(2).set(Fault.KILLED, true);
        order(all.get(0), "coordinator", fields);
        awaitLead(stage, all.subList(0, 2), "coordinator");
        all.get(2).start();
        awaitLead(stage, all, "coordinator");

        order(all.get(0), "gossip", Map.of());
        host.set(Fault.KILLED, true);
        awaitLead(stage, all, "gossip");
        Mesh.settle(stage, all);
    }

    private static void order(Machine owner, String plane, Map<String, String> fields) {
        PlaneRequestJson request =
                new PlaneRequestJson(plane, fields.get("coordinator"), fields.get("coordinatorKey"), null, true);
        owner.ask(agent -> agent.post("/v1/plane", request, PlaneJson.class));
    }

    private static void awaitLead(Stage stage, List<Machine> all, String plane) {
        stage.await(
                plane + " leads " + all,
                ofSeconds(40),
                () -> all.stream()
                        .allMatch(machine -> machine.get("/v1/plane")
                                .path("plane")
                                .asString()
                                .equals(plane)));
    }
}
