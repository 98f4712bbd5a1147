package dev.weft.lab.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.lab.observe.Observation.Change;
import dev.weft.lab.observe.Observation.Finding;
import dev.weft.lab.observe.Observation.LogLine;
import dev.weft.lab.observe.Observation.MessageReport;
import dev.weft.lab.observe.Observation.ScenarioReport;
import dev.weft.lab.observe.Observation.StepReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Two runs tell the same story, regardless of timing. */
class ObservedStoryTest {
    private static final Map<String, String> NAMES =
            Map.of("aaaaaaaa", "node1", "bbbbbbbb", "node2", "cccccccc", "node3");

    /** In this run node1 finds out, and nobody was wrongly suspected. */
    private static final List<String> FIRST = List.of(
            "node2 12:00:00.4 event=member-suspected member=cccccccc name=node3 cause=aaaaaaaa/5",
            "node1 12:00:00.5 event=member-dead member=cccccccc name=node3 cause=aaaaaaaa/6",
            "node2 12:00:00.6 event=member-dead member=cccccccc name=node3 cause=aaaaaaaa/6",
            "node1 12:00:03.1 event=member-recovered member=cccccccc name=node3 cause=cccccccc/9",
            "node2 12:00:03.2 event=member-recovered member=cccccccc name=node3 cause=cccccccc/9");

    /** In this one node2 does, and suspects node1 for a moment. */
    private static final List<String> SECOND = List.of(
            "node2 12:00:00.8 event=member-dead member=cccccccc name=node3 cause=bbbbbbbb/4",
            "node2 12:00:00.9 event=member-suspected member=aaaaaaaa name=node1 cause=bbbbbbbb/7",
            "node1 12:00:01.2 event=member-dead member=cccccccc name=cccccccc cause=bbbbbbbb/4",
            "node2 12:00:01.5 event=member-recovered member=aaaaaaaa name=node1 cause=aaaaaaaa/8",
            "node2 12:00:07.1 event=member-recovered member=cccccccc name=node3 cause=cccccccc/9",
            "node1 12:00:07.1 event=member-recovered member=cccccccc name=node3 cause=cccccccc/9");

    private static List<LogEntry> log(List<String> lines) {
        return Stream.concat(joined(), lines.stream())
                .map(line -> line.split(" ", 3))
                .map(parts -> LogEntry.parse(
                                parts[0], "ts=2026-12-20T%s00000000Z level=info %s".formatted(parts[1], parts[2]))
                        .orElseThrow())
                .toList();
    }

    private static Stream<String> joined() {
        return Stream.of("aaaaaaaa", "bbbbbbbb", "cccccccc")
                .flatMap(id -> Stream.of("node1", "node2")
                        .map(node -> "%s 11:00:00.0 event=member-joined member=%s name=%s".formatted(node, id, id)));
    }

    private static List<String> withoutTimes(List<String> lines) {
        return MemberChange.in(log(lines), NAMES).stream()
                .map(change -> "%s: %s %s".formatted(change.observer(), change.subject(), change.status()))
                .toList();
    }

    @Test
    void changesAreTheSameWhicheverNodeNoticesFirst() {
        assertThat(withoutTimes(FIRST))
                .contains("node1: node3 dead", "node2: node3 dead")
                .isEqualTo(withoutTimes(SECOND));
    }

    @Test
    void memberShownAsDeadMakesTheStoryDiffer() {
        List<String> third = Stream.concat(
                        SECOND.stream(),
                        Stream.of("node2 12:00:09.1 event=member-dead member=aaaaaaaa name=node1 cause=bbbbbbbb/9"))
                .toList();

        assertThat(withoutTimes(third)).contains("node2: node1 dead").isNotEqualTo(withoutTimes(SECOND));
    }

    @Test
    void stateLearnedAtStartupIsNotAChange() {
        List<LogEntry> entries = log(List.of(
                "node1 12:00:00.1 event=member-dead member=cccccccc name=node3",
                "node1 12:00:00.2 event=starting version=1",
                "node1 12:00:00.3 event=member-recovered member=cccccccc name=node3"));

        assertThat(MemberChange.in(entries, NAMES))
                .filteredOn(change -> change.at().isAfter(Instant.parse("2026-12-20T12:00:00Z")))
                .extracting(MemberChange::status)
                .containsExactly("dead");
    }

    private static Observation observation(long millis, String status, String log) {
        StepReport step = new StepReport(
                "node2 is killed",
                "killed",
                List.of("node2"),
                millis,
                List.of(new Change("node1", "node2", status, millis)),
                Map.of("node1", Map.of("node2", status), "node2", Map.of("node1", "alive")),
                List.of());
        ScenarioReport scenario = new ScenarioReport(
                "A kill",
                "One is killed.",
                List.of(step),
                List.of(new MessageReport("node1", "node2", 0, "queued", "delivered")),
                List.of(new Finding("It is noticed", "after " + Words.seconds(millis), true)),
                List.of(new LogLine(millis, "node1", log)));
        return new Observation("./run observe", "1." + millis, millis + " processors", millis, List.of(scenario));
    }

    @Test
    void pagesDifferInTimesAndLogsOnly() {
        String first = ObservedPage.of(observation(1_230, "dead", "member-dead member=node2"));
        String second = ObservedPage.of(observation(870, "dead", "member-suspected member=node2"));

        assertThat(first).isNotEqualTo(second).contains("node2 dead after 1.23 s", "`./run observe` wrote this page");
        assertThat(ObservedPage.story(first))
                .isEqualTo(ObservedPage.story(second))
                .contains("node2 dead after … s", "node1-xnode2: message")
                .isNotEqualTo(ObservedPage.story(ObservedPage.of(observation(870, "left", ""))));
    }

    @Test
    void deviationFromAPromiseIsMarked() {
        Finding broken = new Finding("It is noticed", "never:\n a | b", false);
        Observation observation = new Observation(
                "./run observe",
                "1",
                "",
                1,
                List.of(new ScenarioReport("A kill", "", List.of(), List.of(), List.of(broken), List.of())));

        assertThat(observation.differences()).containsExactly(broken);
        assertThat(ObservedPage.of(observation))
                .contains("**1 of 1 comparisons differ**", "| \"It is noticed\" | **differs:** never: a \\| b |");
    }

    @Test
    void findingCommonToAllFailuresIsReportedOnce() {
        Finding always = new Finding("Nothing is lost", "all has arrived", true);
        Finding once = new Finding("It is noticed", "after 1.00 s", true);
        Observation observation = new Observation(
                "./run observe",
                "1",
                "",
                1,
                List.of(
                        new ScenarioReport("A kill", "", List.of(), List.of(), List.of(once, always), List.of()),
                        new ScenarioReport("A cut", "", List.of(), List.of(), List.of(always), List.of())));

        String[] parts = ObservedPage.of(observation).split("\n## ", -1);

        assertThat(parts).hasSize(4);
        assertThat(parts[1]).startsWith("In each of the failures").contains("all has arrived");
        assertThat(parts[2]).startsWith("A kill").contains("after 1.00 s").doesNotContain("all has arrived");
        assertThat(parts[3]).startsWith("A cut").doesNotContain("promised");
    }

    @Test
    void theTimelineJoinsOnlyWhatDifferentNodesLoggedTogether() {
        String timeline = Timeline.of(List.of(
                new LogLine(100, "node2", "dead"),
                new LogLine(110, "node3", "starting"),
                new LogLine(120, "node1", "dead"),
                new LogLine(130, "node1", "dead"),
                new LogLine(900, "node2", "starting")));
        assertThat(timeline.lines().map(line -> line.strip().replaceAll(" +", " ")))
                .containsExactly(
                        "0.100–0.120 node2,node1 dead",
                        "0.110 node3 starting",
                        "0.130 node1 dead",
                        "0.900 node2 starting");
    }

    @Test
    void promisesMatchTheManual() throws IOException {
        String manual = Files.readString(Path.of("../docs/1-decide/guarantees.md"))
                .replaceAll("\\]\\([^)]*\\)|[\\[`*]", "")
                .replaceAll("\\s+", " ");

        assertThat(Promise.values()).allSatisfy(promise -> assertThat(manual).contains(promise.words()));
    }

    /** Whoever commits a page with a difference should also mend Weft or the promise. */
    @Test
    void committedPageReportsNoDifference() throws IOException {
        assertThat(Files.readString(Path.of("../docs/6-understand/observed.md")))
                .contains("## An agent is killed", "comparisons agree")
                .doesNotContain("**differs:**");
    }
}
