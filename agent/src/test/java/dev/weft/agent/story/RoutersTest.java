package dev.weft.agent.story;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.decision.json.RoutesJson;
import dev.weft.agent.story.Machine.Fault;
import dev.weft.agent.world.Kind;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Two members route the network of a NAS. */
@Stories
class RoutersTest {
    private static final Duration FAILOVER = ofSeconds(15);

    private Machine owner;
    private Machine carrier;
    private Machine standby;
    private InetAddress nas;

    private void build(Stage stage) {
        owner = stage.found(stage.machine("owner", Kind.PUBLIC));
        List<Machine> routers = List.of(stage.machineInLan("left"), stage.machineInLan("right"));
        Machine host = stage.machineInLan("nas");
        host.serve(80, 445);
        nas = host.lanAddress();
        for (Machine router : routers) {
            stage.join(router, owner).weft("route", "add", Stage.LAN);
            stage.await("the owner knows", Mesh.SOON, () -> !state(router).isEmpty());
            owner.weft("route", "approve", router.toString(), Stage.LAN);
        }
        Mesh.settle(stage, List.of(owner, routers.get(0), routers.get(1)));
        stage.await("the NAS answers", Mesh.SOON, () -> owner.pings(nas));
        int first = state(routers.get(0)).equals(RoutesJson.CARRYING) ? 0 : 1;
        carrier = routers.get(first);
        standby = routers.get(1 - first);
    }

    @Test
    void aRouterCarriesOnWithoutItsAgentAndIsReplacedWithoutPower(Stage stage) {
        build(stage);
        InetSocketAddress allowed = new InetSocketAddress(nas, 445);
        Mesh.applyRules(owner, "allow owner to " + nas.getHostAddress() + " port 445");
        Mesh.settle(stage, List.of(owner, carrier, standby));
        carrier.set(Fault.STOPPED, true);
        stage.await("it is dead", Mesh.SOON, () -> Mesh.allSee(List.of(owner), carrier, "dead"));
        for (int ping = 0; ping < 20; ping++) {
            assertThat(owner.pings(nas)).isTrue();
            stage.pass(ofMillis(200));
        }
        assertThat(state(carrier)).isEqualTo(RoutesJson.CARRYING);

        carrier.set(Fault.POWERLESS, true);
        stage.await("the other takes over", FAILOVER, () -> owner.pings(nas));
        assertThat(state(standby)).isEqualTo(RoutesJson.CARRYING);
        assertThat(owner.reachable(List.of(allowed, new InetSocketAddress(nas, 80))))
                .as("it enforces the same rules")
                .containsExactly(allowed);
    }

    @Test
    void aRouterWithoutItsCableStandsDownAndSaysWhy(WorldStage stage) {
        build(stage);
        WorldStage.node(carrier).kernel().setCarrier("eth1", false);
        stage.await("the other takes over", FAILOVER, () -> state(standby).equals(RoutesJson.CARRYING));
        stage.await("it says why", Mesh.SOON, () -> Mesh.findings(carrier).contains("network-unreachable"));
        assertThat(owner.pings(nas)).isTrue();
        assertThat(state(carrier)).isEqualTo(RoutesJson.BLOCKED);
        assertThat(routes().notes()).anyMatch(note -> note.contains("not connected"));

        WorldStage.node(carrier).kernel().setCarrier("eth1", true);
        stage.await(
                "it is ready again",
                Mesh.SOON,
                () -> !Mesh.findings(carrier).contains("network-unreachable")
                        && Set.of(RoutesJson.STANDBY, RoutesJson.CARRYING).contains(state(carrier)));
    }

    private RoutesJson routes() {
        return owner.ask(agent -> agent.get("/v1/routes", RoutesJson.class));
    }

    /** Empty while the owner knows of no offer. */
    private String state(Machine router) {
        return routes().routes().stream()
                .filter(route -> route.router().name().equals(router.toString()))
                .map(RoutesJson.RouteJson::state)
                .collect(Collectors.joining());
    }
}
