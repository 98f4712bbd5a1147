package dev.weft.agent.life;

import static dev.weft.agent.truth.Chronicle.NOTICE_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.InMemory;
import dev.weft.agent.story.Machine.Fault;
import dev.weft.agent.story.Stage;
import dev.weft.agent.story.WorldStage;
import dev.weft.agent.truth.Site;
import dev.weft.agent.truth.Story;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Each known fault still shows, and is recognised. When one of these fails because its fault is mended, remove both.
 */
@Tag("slow")
@Timeout(300)
class KnownFaultsTest {
    @ParameterizedTest
    @EnumSource
    void stillShows(KnownFault fault, @TempDir(factory = InMemory.class) Path folder) {
        try (Stage stage = new WorldStage(folder, 1)) {
            Story story = new Story(Site.ofPublicMachines(stage, 4));
            Walker walker = new Walker(story, 1, any -> true);
            caseOf(fault).accept(story);
            story.pass(NOTICE_MILLIS + 1_000);
            story.look(1);
            walker.requireTruth();
            assertThat(walker.knownFaults).as(story.truth::toString).contains(fault);
        }
    }

    private static Consumer<Story> caseOf(KnownFault fault) {
        return switch (fault) {
            case ALERT_LOST_IN_A_RESTART ->
                story -> {
                    story.begin(3, Fault.KILLED);
                    story.pass(1_500);
                    story.restart(1, "restart");
                };
            case RETURN_UNTOLD_AFTER_A_LOST_LINK -> story -> away(story, 3, Fault.UNPLUGGED);
            case OUTAGE_NEVER_ENDS ->
                story -> {
                    story.split(Set.of(3));
                    story.pass(20_000);
                    story.begin(3, Fault.KILLED);
                    List.of(1, 2, 4).forEach(node -> story.restart(node, "restart"));
                    story.split(Set.of());
                    story.end(3, Fault.KILLED);
                };
            case HISTORY_FALSIFIED_BY_A_CLOCK_BEHIND ->
                story -> {
                    Weather.setClock(story, 3, Duration.ofHours(-3));
                    away(story, 3, Fault.KILLED);
                };
            case HISTORY_FALSIFIED_BY_A_CLOCK_AHEAD ->
                story -> {
                    Weather.setClock(story, 3, Duration.ofHours(3));
                    away(story, 3, Fault.KILLED);
                    story.begin(3, Fault.KILLED);
                };
        };
    }

    private static void away(Story story, int node, Fault fault) {
        story.begin(node, fault);
        story.pass(20_000);
        story.end(node, fault);
        story.pass(10_000);
    }
}
