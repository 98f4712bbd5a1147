package dev.weft.agent.story;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.story.Machine.Fault;
import dev.weft.agent.world.Kind;
import dev.weft.agent.world.Place;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The status names the cause of a fault, once, and says "nothing" only if all works. */
@Stories
class CausesTest {
    private static final String NOTHING = "to do nothing";

    private record Tutorial(Machine cloud, Machine home, Machine laptop) {
        static Tutorial on(Stage stage, Kind nat) {
            Machine cloud = stage.found(stage.machine("cloud", Kind.PUBLIC));
            Machine home = stage.join(stage.machine("home", nat), cloud);
            Machine laptop = stage.join(stage.machine("laptop", nat), cloud);
            cloud.weft("guest", "add", "phone", "--json");
            Mesh.awaitPing(stage, laptop, home, ofMinutes(1));
            stage.pass(ofSeconds(35));
            return new Tutorial(cloud, home, laptop);
        }
    }

    /** What a terminal shows. */
    private static String summary(Machine machine) {
        return machine.ask(agent -> agent.text("/v1/text/status?summary=true")).replaceAll("\\s+", " ");
    }

    @Test
    void theLossOfTheOnlyOwnerAndServerLeadsToItsReplacement(WorldStage stage) {
        Tutorial net = Tutorial.on(stage, Kind.EASY);
        net.cloud.set(Fault.POWERLESS, true);
        stage.pass(ofMinutes(1));

        assertThat(List.of(summary(net.home), Mesh.says(net.home, "doctor")))
                .allSatisfy(text -> assertThat(text)
                        .contains("cloud is offline", "phone has no gateway", "weft replace cloud")
                        .doesNotContain(NOTHING, "weft revoke"));
    }

    @Test
    void aMachineWithoutIpv4DoesNotBlameThatForAMemberThatIsOff(WorldStage stage) {
        Machine cloud = stage.found(stage.machine("cloud", Kind.DUAL_STACK));
        Machine home = stage.join(stage.machine("home", Kind.PUBLIC), cloud);
        Machine modern = stage.join(stage.machine("modern", Kind.IPV6_ONLY), cloud);
        Mesh.awaitPing(stage, modern, home, ofMinutes(1));
        home.set(Fault.POWERLESS, true);
        stage.pass(ofMinutes(2));

        assertThat(Mesh.findings(modern)).contains("members-dead").doesNotContain("ipv4-unreachable");
    }

    @Test
    void aMachineThatItsNeighbourRelaysForNamesItsMissingRoute(WorldStage stage) {
        Machine cloud = stage.machine("cloud", Kind.PUBLIC);
        stage.world.name("cloud.example.org", cloud.outerAddress());
        stage.found(cloud.configure("relay = true", "tcpUrl = \"wss://cloud.example.org\""));
        Place home = stage.world.place(Kind.EASY);
        stage.join(stage.machine("server", home).configure("relay = true"), cloud);
        Machine printer = stage.join(stage.machine("printer", home), cloud);
        stage.pass(ofMinutes(1));

        printer.set(Fault.ROUTELESS, true);
        stage.pass(ofMinutes(2));

        assertThat(summary(printer)).contains("machine-offline").doesNotContain("HTTPS_PROXY");
    }

    @Test
    void aDeadRelayIsOneFindingAndNoFirewall(WorldStage stage) {
        Tutorial net = Tutorial.on(stage, Kind.SYMMETRIC);
        net.cloud.set(Fault.POWERLESS, true);

        for (int second = 0; second < 60; second++) {
            WorldStage.node(net.home).ping(WorldStage.node(net.laptop), () -> {});
            stage.pass(ofSeconds(1));
            assertThat(summary(net.home))
                    .as("after %d s", second)
                    .doesNotContain("firewall", "replace laptop")
                    .doesNotContainPattern("(offline|no answer|no tunnel|suspect).*" + NOTHING);
        }
        assertThat(summary(net.home)).containsOnlyOnce("warning").contains("laptop has no relay");
        assertThat(Mesh.says(net.home, "status")).containsOnlyOnce("warning");
        assertThat(Mesh.findings(net.home)).contains("members-dead", "members-unreachable");
    }

    @Test
    void aRelayIsNamedWhileTheAgentsStillHearOfEachOther(WorldStage stage) {
        Tutorial net = Tutorial.on(stage, Kind.SYMMETRIC);
        stage.join(stage.machine("spare", Kind.PUBLIC).configure("relay = false"), net.cloud);
        stage.pass(ofSeconds(35));
        net.cloud.set(Fault.POWERLESS, true);

        for (int second = 0; second < 60; second++) {
            WorldStage.node(net.home).ping(WorldStage.node(net.laptop), () -> {});
            stage.pass(ofSeconds(1));
            assertThat(summary(net.home)).as("after %d s", second).doesNotContain("firewall");
        }
        assertThat(summary(net.home)).containsOnlyOnce("warning").contains("laptop has no relay", "run on spare:");
    }

    @Test
    void aRefusedTcpConnectionFollowsFromTheKilledAgent(WorldStage stage) {
        Machine cloud = stage.machine("cloud", Kind.PUBLIC);
        stage.found(cloud.configure(
                "relay = true", "tcpUrl = \"wss://" + cloud.outerAddress().getHostAddress() + "\""));
        Machine laptop = stage.join(stage.machine("laptop", Kind.SYMMETRIC), cloud);
        Mesh.awaitPing(stage, laptop, cloud, ofMinutes(1));
        stage.pass(ofSeconds(35));
        cloud.set(Fault.KILLED, true);
        stage.pass(ofMinutes(1));

        assertThat(Mesh.findings(laptop)).contains("agent-down", "tcp-failed");
        assertThat(summary(laptop)).contains("[agent-down]").doesNotContain("[tcp-failed]");
    }

    @Test
    void aFailedTcpConnectionFollowsFromTheHubThatIsOffline(WorldStage stage) {
        Machine cloud = stage.machine("cloud", Kind.PUBLIC);
        stage.found(cloud.configure(
                "relay = true", "tcpUrl = \"wss://" + cloud.outerAddress().getHostAddress() + "\""));
        Machine spare = stage.join(stage.machine("spare", Kind.PUBLIC), cloud);
        Machine laptop = stage.join(stage.machine("laptop", Kind.SYMMETRIC), cloud);
        Mesh.awaitPing(stage, laptop, spare, ofMinutes(1));
        stage.pass(ofSeconds(35));
        cloud.set(Fault.UNPLUGGED, true);
        stage.pass(ofSeconds(80));

        assertThat(Mesh.findings(laptop)).contains("members-dead", "tcp-failed");
        assertThat(summary(laptop)).contains("cloud").doesNotContain("[tcp-failed]");
    }

    @Test
    void aLaptopThatIsOffIsNoTroubleAndKnowsWhenItIsUnplugged(WorldStage stage) {
        Tutorial net = Tutorial.on(stage, Kind.SYMMETRIC);
        net.laptop.set(Fault.UNPLUGGED, true);
        stage.pass(ofMinutes(1));

        assertThat(summary(net.home)).contains(NOTHING, "run on cloud:").doesNotContain("warning");
        assertThat(summary(net.laptop))
                .containsOnlyOnce("warning")
                .contains("[machine-offline]")
                .doesNotContain("replace", "firewall");
    }

    @Test
    void anUnpluggedRouterHasOneWarning(WorldStage stage) {
        Machine router = stage.found(stage.machineInLan("router"));
        stage.join(stage.machine("laptop", Kind.PUBLIC), router);
        router.weft("route", "add", Stage.LAN);
        router.weft("route", "approve", "router", Stage.LAN);
        router.set(Fault.UNPLUGGED, true);
        stage.pass(ofMinutes(1));

        assertThat(Mesh.findings(router)).contains("network-unreachable");
        assertThat(summary(router)).containsOnlyOnce("warning").contains("[machine-offline]");
    }

    @Test
    void lossIsNoFirewall(WorldStage stage) {
        List<Machine> all = Mesh.of(stage, "one", "two", "three", "four");
        Mesh.awaitAllPings(stage, all, Mesh.SOON);
        stage.world.lose(30);

        for (int look = 0; look < 150; look++) {
            stage.pass(ofSeconds(4));
            all.forEach(machine -> assertThat(Mesh.findings(machine))
                    .as(() -> summary(machine))
                    .doesNotContain("tunnel-silent", "relay-silent", "tunnel-unanswered"));
        }
    }

    @Test
    void aWrongClockIsInTheStatusUntilItIsSet(WorldStage stage) {
        List<Machine> all = Mesh.of(stage, "right", "wrong");
        Machine wrong = all.get(1);
        WorldStage.node(wrong).setClock(ofHours(-3));
        stage.pass(ofSeconds(15));
        assertThat(summary(wrong)).contains("[clock-wrong]").doesNotContain(NOTHING);
        assertThat(Mesh.says(wrong, "doctor")).containsOnlyOnce("[clock-wrong]");

        WorldStage.node(wrong).setClock(ofHours(3));
        wrong.weft("restart");
        stage.pass(ofSeconds(15));
        assertThat(summary(all.get(0))).contains("[clock-wrong]", "run on wrong:");

        WorldStage.node(wrong).setClock(Duration.ZERO);
        // It corrects its entries' times after two checks, a minute apart.
        stage.pass(ofSeconds(130));
        all.forEach(machine -> assertThat(summary(machine)).contains(NOTHING));
    }

    @Test
    void aRouterThatCannotForwardIsNamedByItsUsers(WorldStage stage) {
        Machine router = stage.found(stage.machineInLan("router"));
        Machine laptop = stage.join(stage.machine("laptop", Kind.PUBLIC), router);
        router.weft("route", "add", Stage.LAN);
        router.weft("route", "approve", "router", Stage.LAN);
        stage.pass(ofSeconds(10));
        assertThat(summary(laptop)).contains(NOTHING);

        WorldStage.node(router).kernel().setCarrier("eth1", false);
        stage.pass(ofSeconds(30));
        assertThat(summary(laptop)).contains("[route-unusable]", Stage.LAN).doesNotContain(NOTHING);
    }
}
