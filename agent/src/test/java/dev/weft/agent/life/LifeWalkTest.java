package dev.weft.agent.life;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.InMemory;
import dev.weft.agent.testing.Folders;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Walks {@link Life} with a few fixed seeds. {@code ./run walk} tries others, through {@code -Dlife.from}, the first
 * seed, and {@code -Dlife.minutes}, after which it begins no further one.
 */
@Tag("slow")
class LifeWalkTest {
    private final Path folder;

    LifeWalkTest(@TempDir(factory = InMemory.class) Path folder) {
        this.folder = folder;
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 3})
    @Timeout(900)
    void noJudgeObjects(long seed) {
        walk(seed);
    }

    @Test
    @EnabledIfSystemProperty(named = "life.from", matches = "\\d+")
    @Timeout(value = 7, unit = TimeUnit.DAYS)
    void newSeeds() {
        long from = Long.getLong("life.from");
        Instant end = Instant.now().plus(Duration.ofMinutes(Long.getLong("life.minutes", 0)));
        List<Long> red = new ArrayList<>();
        long seed = from;
        do {
            try {
                walk(seed);
            } catch (RuntimeException | AssertionError e) {
                e.printStackTrace(System.out);
                System.out.println("seed " + seed + " is red; repeat it with: ./run walk --seed " + seed);
                red.add(seed);
            }
            seed++;
        } while (Instant.now().isBefore(end));
        System.out.printf("%d walks from seed %d, %d red%n", seed - from, from, red.size());
        assertThat(red).as("red seeds").isEmpty();
    }

    private void walk(long seed) {
        Path own = folder.resolve(Long.toString(seed));
        try (Life life = new Life(own, seed)) {
            try {
                life.live();

            } catch (RuntimeException | AssertionError e) {
                System.out.println(life.story.truth);
                throw e;
            } finally {
                System.out.printf(
                        "seed %d: %d statements were judged; packets %08x%n",
                        seed, life.story.falsehoods.statements(), life.fingerprint());
            }
        } finally {
            Folders.delete(own);
        }
    }
}
