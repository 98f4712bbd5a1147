package dev.weft.agent.truth;

import static dev.weft.agent.truth.Chronicle.GRACE_MILLIS;
import static dev.weft.agent.truth.Chronicle.HOOK_MILLIS;
import static dev.weft.agent.truth.Chronicle.NOTICE_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.life.Weather;
import dev.weft.agent.os.InMemory;
import dev.weft.agent.story.Machine;
import dev.weft.agent.story.Machine.Fault;
import dev.weft.agent.story.WorldStage;
import dev.weft.controlplane.identity.SecretFiles;
import dev.weft.controlplane.planes.PlaneKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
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
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** What node1 has told of node3 stays as it was told, and each alert gets to its hook. */
@Tag("slow")
@Timeout(300)
class PastStoriesTest {
    private final WorldStage stage;
    private final Story story;

    PastStoriesTest(@TempDir(factory = InMemory.class) Path folder) {
        stage = new WorldStage(folder, 1);
        story = new Story(Site.ofPublicMachines(stage, 4));
        story.add(new ActivityJudge(story));
    }

    @AfterEach
    void close() {
        try (stage;
                story) {
            story.pass(NOTICE_MILLIS + 1_000);
            story.look(1);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"STOPPED", "POWERLESS"})
    void aCrashIsPagedAlthoughTheObserverEnds(Fault end) {
        story.begin(3, Fault.KILLED);
        story.await("node3 is dead", () -> explain().contains("node3 is dead"));
        story.begin(1, end);
        assertThat(story.pages(1)).isEmpty();
        story.end(3, Fault.KILLED);
        story.end(1, end);
        story.pass(2 * HOOK_MILLIS);

        assertThat(String.join(", ", story.pages(1))).isEqualTo("node3 is dead, node3 is alive again");
    }

    @Test
    void aFailingProgramIsRunAgainUntilItSucceeds() {
        Machine observer = story.site.machine(1);
        List<Long> runs = new ArrayList<>();
        WorldStage.node(observer).install(observer.installHook(), (command, input) -> {
            runs.add(stage.millis());
            throw new IllegalStateException("no network");
        });
        story.begin(3, Fault.KILLED);
        story.pass(40_000);
        assertThat(runs).map(millis -> (millis - runs.get(0)) / 1_000).containsExactly(0L, 10L, 30L);
        observer.installHook();
        story.end(3, Fault.KILLED);
        story.pass(HOOK_MILLIS);
        story.restart(1, "restart");
        story.pass(HOOK_MILLIS);

        assertThat(story.pages(1)).containsExactly("node3 is dead, node3 is alive again");
    }

    @Test
    void theGraceOfAStopOutlastsARestartOfTheObserver() {
        story.begin(3, Fault.STOPPED);
        long end = stage.millis() + GRACE_MILLIS;
        story.pass(40_000);
        story.restart(1, "restart");
        story.pass(end - stage.millis());
        assertThat(story.pages(1)).isEmpty();
        story.pass(5_000);

        assertThat(story.pages(1)).containsExactly("node3 was shut down");
    }

    @Test
    void theReturnAfterAPulledCableIsTold() {
        away(Fault.UNPLUGGED);

        assertThat(activity()).containsExactly("node3 became unreachable", "node3 was heard from again");
    }

    @Test
    void aCutIsNotRetoldAsAStop() {
        story.split(Set.of(3, 4));
        story.pass(20_000);
        long stopped = stage.millis();
        story.begin(3, Fault.STOPPED);
        story.pass(20_000);
        story.split(Set.of());
        story.pass(20_000);

        assertThat(explain()).doesNotContain("had stopped").contains("node3 is stopped");
        assertThat(Screens.millis(story.get(1, "/v1/members/node3").required("since")))
                .isGreaterThanOrEqualTo(stopped);
        assertThat(activity()).containsSubsequence("node3 became unreachable", "node3 had shut its agent down");
    }

    @Test
    void aSecondFailureLeavesTheFirst() {
        story.pass(NOTICE_MILLIS);
        story.begin(3, Fault.POWERLESS);
        story.await("node3 is dead", () -> explain().contains("node3 is dead"));
        JsonNode first = story.get(1, "/v1/members/node3/explain");
        story.begin(2, Fault.POWERLESS);
        story.begin(4, Fault.POWERLESS);
        story.pass(NOTICE_MILLIS);

        assertThat(story.get(1, "/v1/members/node3/explain").findValuesAsString("text"))
                .containsSubsequence(first.findValuesAsString("text"));
        assertThat(activity()).hasSize(3).startsWith("node3 became unreachable");
    }

    @ParameterizedTest
    @ValueSource(ints = {-3, 3})
    void aWrongClockMovesNoRow(int hours) {
        Weather.setClock(story, 3, Duration.ofHours(hours));
        away(Fault.KILLED);
        assertThat(activity()).containsExactly("node3 went offline", "node3 came back online");
        story.begin(3, Fault.KILLED);
        story.pass(20_000);

        assertThat(activity()).containsExactly("node3 went offline", "node3 came back online", "node3 went offline");
        assertThat(explain()).containsOnlyOnce("it went offline").doesNotContain("came back", "joined");
    }

    @Test
    void aStoppedMemberIsNotAliveWhileTheCoordinatorIsDown() {
        story.use(PlaneKind.COORDINATOR);
        story.pass(10_000);
        story.begin(Site.COORDINATOR, Fault.KILLED);
        story.begin(3, Fault.STOPPED);
        story.pass(10_000);

        assertThat(explain()).contains("node3 is stopped (since ");
        assertThat(activity()).containsExactly("node3 shut its agent down");
    }

    @Test
    void anOutageEndsAlthoughAllItsMembersHaveRestarted() {
        story.split(Set.of(1));
        story.pass(NOTICE_MILLIS);
        story.begin(1, Fault.KILLED);
        List.of(2, 3, 4).forEach(node -> story.restart(node, "restart"));
        story.split(Set.of());
        story.end(1, Fault.KILLED);
        story.pass(NOTICE_MILLIS + 1_000);
        story.look(2);

        assertThat(activity()).containsSubsequence("node3 became unreachable", "node3 was heard from again");
    }

    @Test
    void whatHappenedWhileTheObserverWasOffIsHearsay() {
        story.begin(1, Fault.POWERLESS);
        story.pass(20_000);
        long killed = stage.millis();
        away(Fault.KILLED);
        long back = stage.millis();
        story.end(1, Fault.POWERLESS);
        story.pass(10_000);

        assertThat(story.get(1, "/v1/activity").required("lines"))
                .filteredOn(line -> line.path("text").asString().equals("reported an earlier absence of node3"))
                .singleElement()
                .satisfies(line -> {
                    assertThat(Screens.millis(line.required("signedAt"))).isBetween(killed, killed + 10_000);
                    assertThat(Screens.millis(line.required("time"))).isGreaterThanOrEqualTo(back);
                });
        assertThat(story.pages(1)).isEmpty();
    }

    @Test
    void aDecisionIsToldOnceAndInTheWordsOfItsTime() {
        story.site.machine(1).weft("name", "add", "tv", "192.168.1.5");
        story.pass(500);
        story.begin(2, Fault.KILLED);
        story.end(2, Fault.KILLED);
        JsonNode told = story.get(2, "/v1/activity?about=tv");
        story.begin(2, Fault.POWERLESS);
        story.end(2, Fault.POWERLESS);

        assertThat(story.get(1, "/v1/activity?topic=machines").findValuesAsString("name"))
                .containsOnly("node1", "node2", "node3", "node4");
        assertThat(told.findValuesAsString("text")).containsExactly("gave the name tv to 192.168.1.5");
        assertThat(story.get(2, "/v1/activity?about=tv")).isEqualTo(told);
    }

    @Test
    void theAccountsOfVersion07AreTakenOver() throws IOException {
        story.begin(3, Fault.KILLED);
        story.pass(HOOK_MILLIS);
        JsonNode member = story.get(1, "/v1/members/node3");
        long died = Screens.millis(member.required("since"));
        story.begin(1, Fault.STOPPED);
        Path state = WorldStage.node(story.site.machine(1)).paths().stateFolder();
        Files.delete(state.resolve("journal"));
        String accounts =
                "weft accounts 1\n%s 3 false ALIVE,1,NONE,-\n%s 3 false ALIVE,1,NONE,-\n%s %s true ALIVE,1,NONE,- DEAD,%d,REFUSED,-\nend\n"
                        .formatted(
                                story.site.id(2), story.site.id(4), story.site.id(3), member.get("incarnation"), died);
        SecretFiles.write(state.resolve("accounts"), accounts.getBytes(StandardCharsets.UTF_8));
        story.end(1, Fault.STOPPED);
        story.restart(1, "restart");
        story.pass(HOOK_MILLIS);

        assertThat(state.resolve("accounts")).doesNotExist();
        assertThat(story.get(1, "/v1/members/node3").get("since")).isEqualTo(member.get("since"));
        assertThat(activity()).containsExactly("node3 went offline");
        assertThat(story.pages(1)).containsExactly("node3 is dead");
    }

    @Test
    void aReturnThatTheObserverHasMissedIsPagedWithItsOwnTime() {
        story.begin(3, Fault.KILLED);
        story.pass(HOOK_MILLIS);
        story.begin(1, Fault.STOPPED);
        story.end(3, Fault.KILLED);
        story.pass(5_000);
        // Under a members file, nobody notices that it fails again.
        story.use(PlaneKind.STATIC);
        story.pass(2_000);
        long lastRunning = stage.millis();
        story.begin(3, Fault.POWERLESS);
        story.pass(NOTICE_MILLIS + 5_000);
        story.end(1, Fault.STOPPED);
        story.pass(5_000);
        story.use(PlaneKind.GOSSIP);
        story.pass(HOOK_MILLIS);

        assertThat(String.join(", ", story.pages(1))).startsWith("node3 is dead, node3 is alive again");
        assertThat(story.get(1, "/v1/activity?about=node3").required("lines"))
                .filteredOn(line -> line.path("text").asString().equals("came back online"))
                .singleElement()
                .matches(line -> Screens.millis(line.required("signedAt")) < lastRunning);
    }

    @Test
    void eachSideOfASplitTellsWhatItSawThen() {
        story.split(Set.of(3, 4));
        story.pass(NOTICE_MILLIS + 20_000);
        Instant during = Instant.ofEpochMilli(stage.millis());
        story.pass(20_000);
        story.split(Set.of());
        story.pass(HOOK_MILLIS);

        assertThat(past(1, during))
                .containsPattern("node1 +alive")
                .containsPattern("node2 +alive")
                .containsPattern("node3 +dead")
                .containsPattern("node4 +dead")
                .containsPattern("node2 was dead for node[34]")
                .doesNotContain("journal");
        assertThat(past(3, during)).containsPattern("node2 +dead").containsPattern("node4 +alive");
    }

    @ParameterizedTest
    @EnumSource(names = {"STOPPED", "KILLED", "POWERLESS"})
    void aMachineSaysThatItSawNothingWhileItWasOff(Fault fault) {
        story.begin(1, fault);
        story.begin(3, Fault.KILLED);
        story.pass(NOTICE_MILLIS + 20_000);
        Instant during = Instant.ofEpochMilli(stage.millis());
        story.pass(20_000);
        story.end(1, fault);
        story.pass(HOOK_MILLIS);

        assertThat(past(1, during))
                .containsPattern("node3 +dead")
                .contains("journal does not cover that time for node2, node3, node4");
        assertThat(past(2, during)).containsPattern("node3 +dead").doesNotContain("journal", "differently");
    }

    private String past(int node, Instant time) {
        return story.site.machine(node).weft("ledger", "--at", time.toString());
    }

    private void away(Fault fault) {
        story.begin(3, fault);
        story.pass(20_000);
        story.end(3, fault);
        story.pass(10_000);
    }

    private String explain() {
        return story.site.machine(1).weft("explain", "node3");
    }

    /** Without the evidence. */
    private List<String> activity() {
        return story.get(1, "/v1/activity?topic=availability&routine=false")
                .required("lines")
                .valueStream()
                .map(line -> line.path("name").asString() + " "
                        + line.path("text").asString().replaceFirst("[:,].*", ""))
                .toList();
    }
}
