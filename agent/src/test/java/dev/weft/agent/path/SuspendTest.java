package dev.weft.agent.path;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.world.Kind;
import dev.weft.agent.world.Node;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** WireGuard loses its keys when the machine sleeps, and goes on reporting the session. */
class SuspendTest extends PathScenario {
    SuspendTest(@TempDir Path folder) {
        super(folder);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 10, 60})
    void laptopThatHasSleptAndMovedReachesItsHubWithinASecond(int seconds) {
        Node hub = add("hub", Kind.PUBLIC);
        Node laptop = add("laptop", Kind.EASY);
        for (int offlineMillis : List.of(0, 200, 700, 2_000, 6_000)) {
            laptop.sleep();
            world.run(ofSeconds(seconds));
            laptop.wake();
            laptop.unplug(laptop.place());
            world.lostPings(laptop, hub, Duration.ofMillis(offlineMillis));
            laptop.moveTo(world.place(Kind.EASY));
            long start = world.millis();
            assertThat(world.reaches(laptop, hub, ofSeconds(20))).isTrue();
            measured("the hub after a sleep", start);
            assertThat(world.millis() - start).isLessThanOrEqualTo(1_000);
            world.run(ofSeconds(30));
        }
    }

    @Test
    void laptopThatWakesElsewhereAfterMonthsFindsEvenAMachineThatWasRebuilt() {
        add("hub", Kind.PUBLIC, RELAY);
        Node home = add("home", Kind.EASY);
        Node laptop = add("laptop", Kind.EASY);
        laptop.sleep();
        replace(home, home.place());
        world.run(ofSeconds(30));
        world.skip(Duration.ofDays(90));
        world.run(ofSeconds(60));

        laptop.wake();
        laptop.moveTo(world.place(Kind.SYMMETRIC));

        new PathJudge(world, members).pathsAreFound();
    }
}
