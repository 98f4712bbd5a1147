package dev.weft.agent.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.life.Weather;
import dev.weft.agent.story.Machine.Fault;
import dev.weft.agent.truth.ActivityJudge;
import dev.weft.agent.truth.HistoryJudge;
import dev.weft.agent.truth.Site;
import dev.weft.agent.truth.Story;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A user or a machine is wrong about the time. */
@Stories
class WrongTimeTest {
    @Test
    void bootsWithAWrongClockCostNoHistory(WorldStage stage) {
        try (Story story = new Story(Site.ofPublicMachines(stage, 2))) {
            HistoryJudge history = new HistoryJudge(story, 2, List.of(1, 2));
            story.add(history);
            story.add(new ActivityJudge(story));
            story.restart(2, "restart");
            for (int days : List.of(400, 400, -40, 0)) {
                story.begin(2, Fault.POWERLESS);
                history.release();
                Weather.setClock(story, 2, Duration.ofDays(days));
                story.end(2, Fault.POWERLESS);
                story.pass(5_000);
                story.look();
            }
        }
    }

    @Test
    void aCutInTheFutureIsRefused(Stage stage) {
        List<Machine> all = Mesh.of(stage, "owner", "laptop");
        Machine owner = all.get(0);

        assertThat(Mesh.says(owner, "revoke", "laptop", "--since", "in 50m", "--yes"))
                .contains("lies in the future", "time zone");
        assertThat(Mesh.allSee(all, all.get(1), "alive")).isTrue();
    }
}
