package dev.weft.agent.life;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.InMemory;
import dev.weft.agent.testing.Folders;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Walks {@link Life} with a few fixed seeds. {@code ./run walk} tries others, through {@code -Dlife.from}, the first
 * seed, and {@code -Dlife.minutes}, after which it begins no further one. {@code -Dlife.to} names a last seed, and
 * {@code -Dlife.atOnce} says how many lives run side by side.
 */
@Tag("slow")
class LifeWalkTest {
    /** A world keeps one processor busy. The lines of a verbose one do not name their seed. */
    private static final int AT_ONCE = Boolean.getBoolean("world.verbose")
            ? 1
            : Integer.getInteger("life.atOnce", Math.min(4, Runtime.getRuntime().availableProcessors()));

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
        long last = Long.getLong("life.to", Long.MAX_VALUE);
        AtomicLong next = new AtomicLong(from);
        Map<Long, Boolean> isGreen = new ConcurrentSkipListMap<>();
        Runnable walks = () -> {
            for (long seed = next.getAndIncrement();
                    seed == from || (seed <= last && Instant.now().isBefore(end));
                    seed = next.getAndIncrement()) {
                isGreen.put(seed, passes(seed));
            }
        };
        // Threads of one JVM, so that the compiler does its work only once.
        try (ExecutorService pool = Executors.newCachedThreadPool()) {
            IntStream.range(0, AT_ONCE)
                    .mapToObj(any -> CompletableFuture.runAsync(walks, pool))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        List<Long> red =
                isGreen.keySet().stream().filter(seed -> !isGreen.get(seed)).toList();
        System.out.printf("%d walks from seed %d, %d red%n", isGreen.size(), from, red.size());
        assertThat(red).as("red seeds").isEmpty();
    }

    private boolean passes(long seed) {
        try {
            walk(seed);
            return true;
        } catch (RuntimeException | AssertionError e) {
            StringWriter trace = new StringWriter();
            e.printStackTrace(new PrintWriter(trace));
            System.out.println(trace + "seed " + seed + " is red; repeat it with: ./run walk --seed " + seed);
            return false;
        }
    }

    private void walk(long seed) {
        Path own = folder.resolve(Long.toString(seed));
        try (Life life = new Life(own, seed)) {
            try {
                life.live();
            } catch (RuntimeException | AssertionError e) {
                System.out.println("seed " + seed + ":\n" + life.story.truth);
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
