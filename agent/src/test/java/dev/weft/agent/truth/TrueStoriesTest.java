package dev.weft.agent.truth;

import static dev.weft.agent.truth.Chronicle.GRACE_MILLIS;
import static dev.weft.agent.truth.Chronicle.HOOK_MILLIS;
import static dev.weft.agent.truth.Chronicle.NOTICE_MILLIS;
import static dev.weft.agent.truth.Chronicle.VERDICT_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.life.Weather;
import dev.weft.agent.os.InMemory;
import dev.weft.agent.story.Machine.Fault;
import dev.weft.agent.story.WorldStage;
import dev.weft.agent.world.Kind;
import dev.weft.controlplane.planes.PlaneKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/** Everyday faults among five members, with the very words that people get. */
@Tag("slow")
@Timeout(120)
class TrueStoriesTest {
    private final WorldStage stage;
    private final Story story;

    TrueStoriesTest(@TempDir(factory = InMemory.class) Path folder) {
        stage = new WorldStage(folder, 1);
        story = new Story(Site.ofPublicMachines(stage, 5));
    }

    @AfterEach
    void close() {
        try (stage;
                story) {
            story.look(1);
        }
    }

    @Test
    void theCoordinatorsVerdictIsDatedWhenItFell() {
        story.use(PlaneKind.COORDINATOR);
        story.pass(10_000);
        long killed = stage.millis();
        story.begin(3, Fault.KILLED);
        story.pass(10_000);

        JsonNode explanation = story.get(1, "/v1/members/node3/explain");
        assertThat(Screens.millis(explanation.required("since"))).isBetween(killed, killed + 4_000);
        assertThat(explanation.required("conclusion").toString())
                .contains("node3 is dead", "coordinator")
                .doesNotContain("about to show");
    }

    /** Times in a feed never go back, so a clock that is far behind repeats the last time that its machine has read. */
    @Test
    void aDateThatStandsStillPutsNoDeathBeforeThisMachinesOwnCrash() {
        story.pass(60_000);
        story.restart(2, "restart");
        story.pass(10_000);
        List.of(2, 4, 5).forEach(node -> Weather.setClock(story, node, Duration.ofDays(-40)));
        story.pass(60_000);
        long crashed = stage.millis();
        story.begin(1, Fault.KILLED);
        story.pass(10_000);
        story.begin(3, Fault.POWERLESS);
        story.pass(30_000);
        story.end(1, Fault.KILLED);
        story.pass(15_000);

        JsonNode member = story.get(1, "/v1/members/node3");
        assertThat(member.required("status").asString()).isEqualTo("dead");
        assertThat(Screens.millis(member.required("since"))).isGreaterThan(crashed);
    }

    @Test
    void aRestoredMachineTakesNoLifeThatHasEndedForAReturn() {
        story.use(PlaneKind.COORDINATOR);
        story.pass(10_000);
        story.begin(3, Fault.POWERLESS);
        story.pass(20_000);
        story.begin(1, Fault.STOPPED);
        story.backUpOrRestore(1);
        story.end(1, Fault.STOPPED);
        story.end(3, Fault.POWERLESS);
        story.pass(20_000);
        story.begin(3, Fault.POWERLESS);
        story.pass(60_000);

        story.begin(Site.COORDINATOR, Fault.KILLED);
        story.begin(1, Fault.POWERLESS);
        story.backUpOrRestore(1);
        story.end(1, Fault.POWERLESS);
        for (int second = 0; second < 40; second++) {
            story.pass(1_000);
            assertThat(story.get(1, "/v1/members/node3").required("status").asString())
                    .as("after %d s", second)
                    .isEqualTo("dead");
        }

        story.end(Site.COORDINATOR, Fault.KILLED);
        story.end(3, Fault.POWERLESS);
        story.awaitNotice();
    }

    @Test
    void aRestartJustAfterLeavingTheCoordinatorRevivesNobody() {
        story.use(PlaneKind.COORDINATOR);
        story.pass(10_000);
        story.begin(3, Fault.POWERLESS);
        story.pass(60_000);
        JsonNode since = story.get(1, "/v1/members/node3").required("since");

        story.use(PlaneKind.GOSSIP);
        story.restart(1, "restart");
        for (int look = 0; look < 80; look++) {
            assertThat(story.get(1, "/v1/members/node3").required("status").asString())
                    .isNotEqualTo("alive");
            story.pass(500);
        }
        assertThat(story.get(1, "/v1/members/node3").required("since")).isEqualTo(since);
    }

    @Test
    void aSwitchOfPlanesAmidAHealTakesOverNoVerdictOfTheOtherSide() {
        JsonNode since = story.get(1, "/v1/members/node2").required("since");
        story.split(Set.of(4, 5));
        story.pass(20_000);
        story.split(Set.of());
        while (!story.get(1, "/v1/members/node4").required("status").asString().equals("alive")) {
            story.pass(1);
        }

        // So that it has not refuted the other side's verdict yet.
        story.begin(2, Fault.PAUSED);
        story.use(PlaneKind.COORDINATOR, List.of(1));
        story.end(2, Fault.PAUSED);
        story.use(PlaneKind.COORDINATOR);
        story.pass(20_000);

        assertThat(story.get(1, "/v1/members/node2").required("since")).isEqualTo(since);
    }

    @Test
    void whatHasWaitedForAStalledAgentRevivesNobody() {
        story.pass(35_000);
        story.begin(3, Fault.KILLED);
        story.pass(HOOK_MILLIS);
        story.begin(2, Fault.PAUSED);
        story.pass(8_000);
        story.end(3, Fault.KILLED);
        story.pass(2_500);
        story.begin(3, Fault.KILLED);
        story.pass(60_000);
        story.end(2, Fault.PAUSED);

        for (int look = 0; look < 50; look++) {
            story.pass(20);
            assertThat(story.get(2, "/v1/members/node3").required("status").asString())
                    .isNotEqualTo("alive");
        }
        story.awaitNotice();
    }

    @Test
    void whatTheCoordinatorSaidDuringAStallDoubtsNobody() {
        story.use(PlaneKind.COORDINATOR);
        story.pass(10_000);
        story.begin(3, Fault.KILLED);
        // The coordinator tells node2 of the suspicion, and has given node2 up before it can take that back.
        story.pass(1_000);
        story.begin(2, Fault.PAUSED);
        story.pass(15_000);
        story.end(3, Fault.KILLED);
        story.pass(60_000);
        story.end(2, Fault.PAUSED);

        for (int look = 0; look < 50; look++) {
            assertThat(story.get(2, "/v1/members/node3").required("status").asString())
                    .isEqualTo("alive");
            story.pass(1);
        }
        story.awaitNotice();
    }

    @Test
    void aStopWhoseNoticeIsDatedAheadIsNotPutTooEarlyAfterACrash() {
        story.pass(120_000);
        Weather.setClock(story, 3, Duration.ofMinutes(4));
        story.use(PlaneKind.COORDINATOR, List.of(1, 2, 4, 5, 3));
        story.pass(120_000);
        long stopped = stage.millis();
        story.begin(3, Fault.STOPPED);
        story.pass(500);
        story.begin(2, Fault.KILLED);
        story.end(2, Fault.KILLED);
        story.pass(10_000);

        assertThat(Screens.millis(story.get(2, "/v1/members/node3").required("since")))
                .isBetween(stopped, stopped + 5_000);
    }

    @Test
    void whatWireGuardHeardWhileTheAgentStalledIsNoAnswerOfNow() {
        story.pass(35_000);
        story.begin(3, Fault.UNPLUGGED);
        story.pass(HOOK_MILLIS);
        story.begin(2, Fault.PAUSED);
        story.end(3, Fault.UNPLUGGED);
        story.pass(8_000);
        story.site.machine(3).pings(story.site.machine(2));
        story.begin(3, Fault.UNPLUGGED);
        story.pass(60_000);
        story.end(2, Fault.PAUSED);

        for (int look = 0; look < 30; look++) {
            story.pass(1_000);
            assertThat(story.get(2, "/v1/members/node3").at("/tunnel/cause").asString())
                    .isIn("untested", "offline");
        }
    }

    @Test
    void oneMachineThatIsCutOffRewritesNobodysHistory() {
        JsonNode since = story.get(1, "/v1/members/node2").required("since");
        cutOff(Set.of(5));

        assertThat(story.pages(1)).containsExactly("node5 is dead", "node5 is alive again");
        assertThat(story.get(1, "/v1/members/node2").required("since")).isEqualTo(since);
        assertThat(activity()).hasSize(2).endsWith("was heard from again");
    }

    @Test
    void theReturnsAfterAnOutageAreDatedAtItsEnd() {
        cutOff(Set.of(1, 2));
        long healed = cutOff(Set.of(1, 2));

        assertThat(activity()).anyMatch(text -> text.contains("with others at once"));
        for (int node = 3; node <= 5; node++) {
            assertThat(Screens.millis(story.get(1, "/v1/members/node" + node).required("since")))
                    .isBetween(healed, healed + VERDICT_MILLIS);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"GOSSIP", "COORDINATOR"})
    void onlyAStopThatLastsPagesAnybody(PlaneKind plane) {
        story.use(plane);
        story.changeSetting(2);
        story.begin(3, Fault.STOPPED);
        story.pass(20_000);
        story.end(3, Fault.STOPPED);
        story.pass(HOOK_MILLIS);
        assertThat(story.pages(1)).isEmpty();
        assertThat(activity()).containsExactly("shut its agent down", "started again");

        story.begin(4, Fault.STOPPED);
        story.pass(GRACE_MILLIS + HOOK_MILLIS);
        assertThat(story.pages(1)).containsExactly("node4 was shut down");
    }

    @Test
    void aMemberThatLeftTheCoordinatorWithoutAGoodbyeReturnsWithoutADeath() {
        story.use(PlaneKind.COORDINATOR);
        story.split(Set.of(Site.COORDINATOR, 1));
        story.use(PlaneKind.GOSSIP, List.of(2));
        story.split(Set.of());
        story.pass(NOTICE_MILLIS);
        story.pages(1).clear();
        story.use(PlaneKind.COORDINATOR);
        story.pass(HOOK_MILLIS);

        assertThat(story.pages(1)).isEmpty();
    }

    @Test
    void aVerdictOnAMemberThatHasSinceLeftTheCoordinatorPagesNobody() {
        story.use(PlaneKind.COORDINATOR);
        story.pass(HOOK_MILLIS);
        story.begin(1, Fault.UNPLUGGED);
        story.split(Set.of(Site.COORDINATOR, 1));
        story.use(PlaneKind.GOSSIP, List.of(2));
        story.split(Set.of());
        story.pass(NOTICE_MILLIS);
        story.begin(2, Fault.UNPLUGGED);
        story.end(1, Fault.UNPLUGGED);
        story.pass(NOTICE_MILLIS);

        assertThat(story.pages(1)).noneMatch(page -> page.contains("node2"));
    }

    @Test
    void aDeadMemberStaysMissedThroughAllPlanes() {
        story.use(PlaneKind.COORDINATOR);
        story.begin(5, Fault.POWERLESS);
        for (PlaneKind plane : List.of(PlaneKind.STATIC, PlaneKind.GOSSIP)) {
            story.pass(HOOK_MILLIS);
            story.use(plane);
        }
        story.pass(HOOK_MILLIS);

        assertThat(story.pages(1)).containsExactly("node5 is dead");
    }

    @Test
    void aMemberThatIsStillAwayAfterAMembersFileIsSuspectedBeforeItIsDead() {
        story.use(PlaneKind.COORDINATOR);
        story.begin(5, Fault.UNPLUGGED);
        story.pass(HOOK_MILLIS);
        story.use(PlaneKind.STATIC);
        story.pass(HOOK_MILLIS);
        story.use(PlaneKind.GOSSIP);

        List<String> states = new ArrayList<>();
        for (int step = 0; step < 50; step++) {
            story.pass(100);
            states.add(story.get(1, "/v1/members/node5").required("status").asString());
        }
        assertThat(states.stream().distinct()).containsExactly("unknown", "suspect", "dead");
    }

    @Test
    void aMemberThatReturnedUnderAMembersFileIsAliveOnceTheCoordinatorSaysSo() {
        story.use(PlaneKind.COORDINATOR);
        story.begin(5, Fault.UNPLUGGED);
        story.pass(HOOK_MILLIS);
        story.use(PlaneKind.STATIC);
        story.end(5, Fault.UNPLUGGED);
        story.pass(HOOK_MILLIS);

        story.use(PlaneKind.COORDINATOR, List.of(1, 5, 2));
        story.pass(5_000);

        for (int node : List.of(1, 2)) {
            assertThat(story.get(node, "/v1/members/node5").required("status").asString())
                    .isEqualTo("alive");
        }
    }

    @Test
    void aVerdictThatAMembersFileHidesConfirmsNoTunnel() {
        story.begin(1, Fault.POWERLESS);
        story.pass(HOOK_MILLIS);
        // That makes node1 a silent peer, whose handshakes are answered and whose packets are dropped.
        assertThat(story.site.machine(2).pings(story.site.machine(1))).isFalse();
        story.pass(HOOK_MILLIS);
        story.begin(2, Fault.PAUSED);
        story.end(1, Fault.POWERLESS);
        story.pass(HOOK_MILLIS);
        story.use(PlaneKind.STATIC, List.of(1));
        story.pass(Chronicle.TUNNEL_MILLIS);

        assertThat(story.site.machine(1).pings(story.site.machine(2))).isFalse();
        assertThat(story.get(1, "/v1/members/node2").at("/tunnel/cause").asString())
                .isEqualTo("no-answer");
    }

    @Test
    void aVerdictOfACoordinatorThatIsAwayKeepsNobodyOnTcp() {
        stage.world.name("hub.example.org", story.site.machine(1).outerAddress());
        story.restart(1, "config", "set", "relay", "true");
        story.restart(1, "config", "set", "tcpUrl", "wss://hub.example.org");
        story.use(PlaneKind.COORDINATOR);
        story.pass(10_000);
        story.begin(1, Fault.UNPLUGGED);
        story.pass(10_000);
        story.begin(Site.COORDINATOR, Fault.KILLED);
        story.end(1, Fault.UNPLUGGED);
        story.pass(90_000);

        for (int second = 0; second < 40; second++) {
            story.pass(1_000);
            assertThat(usesTcp(5)).as("after %d s", second).isFalse();
        }
        story.end(Site.COORDINATOR, Fault.KILLED);
        story.awaitNotice();
    }

    @Test
    void theEndOfAConnectionOverTcpKillsNobody() {
        stage.world.name("hub.example.org", story.site.machine(1).outerAddress());
        story.restart(1, "config", "set", "relay", "true");
        story.restart(1, "config", "set", "tcpUrl", "wss://hub.example.org");
        story.note(
                "node5 goes behind a NAT",
                List.of(5),
                now -> now.with(5, Condition.HIDDEN, true),
                () -> story.site.machine(5).moveTo(Kind.EASY));
        story.pass(NOTICE_MILLIS);
        story.split(Set.of(1, 5));
        story.pass(HOOK_MILLIS);
        story.during("node1 gets a new address", List.of(1), Condition.LOSSY, () -> {
            story.site.machine(1).moveTo(Kind.PUBLIC);
            stage.world.name("hub.example.org", story.site.machine(1).outerAddress());
            // Nobody can tell node5 the new address, so it looks the name up.
            story.await("node5 uses TCP", () -> usesTcp(5));
        });
        story.await("node5 uses UDP", () -> !usesTcp(5));
        story.pass(HOOK_MILLIS);
        assertThat(activity()).noneMatch(text -> text.contains("came back"));
    }

    private boolean usesTcp(int node) {
        return story.get(node, "/v1/status").toString().contains("connected over TCP");
    }

    /** Returns when the split healed. */
    private long cutOff(Set<Integer> side) {
        story.split(side);
        story.pass(30_000);
        story.split(Set.of());
        long healed = stage.millis();
        story.pass(20_000);
        return healed;
    }

    private List<String> activity() {
        return story.get(1, "/v1/activity?topic=availability&routine=false").findValuesAsString("text");
    }
}
