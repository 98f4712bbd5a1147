package dev.weft.agent.story;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.story.Machine.Fault;
import dev.weft.agent.world.Kind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** A machine gets the same disk at each boot, as with an overlay root, and its link comes up after its agent. */
@Stories
public class ResetDiskTest {
    /** In every fifth boot, the link stays down for so long that the machine gives up on the other member. */
    @Test
    public void aFounderOutlivesMoreBootsThanItMayFork(Stage stage) {
        List<Machine> all = Mesh.of(stage, "pi", "server");
        Machine pi = freeze(stage, all);
        for (int boot = 1; boot <= 10; boot++) {
            bootWithoutLink(stage, pi);
            if (boot % 5 == 0) {
                stage.await("it misses the server", ofMinutes(2), () -> Mesh.allSee(List.of(pi), all.get(1), "dead"));
            }
            connectWithoutFork(stage, all);
        }
    }

    @Test
    void itsAgentMayRestartBeforeAndAfterTheLinkComes(Stage stage) {
        List<Machine> all = Mesh.of(stage, "pi", "server");
        Machine pi = freeze(stage, all);

        bootWithoutLink(stage, pi);
        pi.weft("restart");
        stage.pass(ofSeconds(2));
        connectWithoutFork(stage, all);
        pi.weft("restart");

        connectWithoutFork(stage, all);
    }

    @Test
    void aCoordinatorAloneGivesItsPastBack(Stage stage) {
        List<Machine> all = Mesh.of(stage, "pi", "server");
        Machine host = stage.machine("coordinator", Kind.PUBLIC);
        Map<String, String> request = new HashMap<>(stage.coordinate(host, all.get(0)));
        request.put("plane", "coordinator");
        all.forEach(member -> member.ask(agent -> agent.post("/v1/plane", request, JsonNode.class)));
        Machine pi = freeze(stage, all);
        all.get(1).set(Fault.STOPPED, true);

        for (int boot = 0; boot < 2; boot++) {
            bootWithoutLink(stage, pi);
            stage.split(List.of());
            stage.pass(ofSeconds(30));
        }
        long incarnation = Mesh.member(pi, pi).orElseThrow().incarnation();
        pi.set(Fault.KILLED, true);
        all.get(1).start();
        stage.await(
                "the coordinator passes its last start on",
                Mesh.SOON,
                () -> Mesh.member(all.get(1), pi).orElseThrow().incarnation() == incarnation);
        pi.start();

        connectWithoutFork(stage, all);
    }

    @Test
    void aCommandBeforeTheLinkIsKeptAtThePriceOfAFork(Stage stage) {
        List<Machine> all = Mesh.of(stage, "pi", "server");
        Machine pi = freeze(stage, all);

        bootWithoutLink(stage, pi);
        Mesh.applyRules(pi, "allow all to all port 4711");
        stage.split(List.of());
        Mesh.settle(stage, all);

        assertThat(all.get(1).weft("rules")).contains("4711");
        assertThat(Mesh.member(all.get(1), pi).orElseThrow().forked()).isTrue();
    }

    @Test
    void aSecondMachineWithThatDiskIsStillFound(Stage stage) {
        List<Machine> all = Mesh.of(stage, "pi", "server");
        Machine pi = freeze(stage, all);
        Machine clone = stage.machine("clone", Kind.PUBLIC).configure("name = \"pi\"");

        clone.restoreFrom(pi);
        stage.split(List.of(Set.of(clone)));
        clone.start();
        stage.pass(ofSeconds(3));
        stage.split(List.of());

        stage.await(
                "it is reported", ofSeconds(90), () -> Mesh.findings(all.get(1)).contains("member-cloned"));
    }

    /** Takes the image of the first machine, which then goes on. */
    private static Machine freeze(Stage stage, List<Machine> all) {
        Machine machine = all.get(0);
        machine.set(Fault.STOPPED, true);
        machine.backUp();
        machine.start();
        stage.pass(ofSeconds(3));
        Mesh.settle(stage, all);
        return machine;
    }

    private static void bootWithoutLink(Stage stage, Machine machine) {
        machine.set(Fault.POWERLESS, true);
        machine.restore();
        stage.split(List.of(Set.of(machine)));
        machine.set(Fault.POWERLESS, false);
        stage.pass(ofSeconds(3));
    }

    private static void connectWithoutFork(Stage stage, List<Machine> all) {
        stage.split(List.of());
        Mesh.settle(stage, all);
        Mesh.awaitAllPings(stage, all, Mesh.SOON);
        for (Machine observer : all) {
            assertThat(Mesh.members(observer)).noneMatch(member -> member.forked());
            assertThat(Mesh.findings(observer)).doesNotContain("fork", "cloned", "member-cloned");
        }
    }
}
