package dev.weft.agent.access;

import static org.assertj.core.api.Assertions.fail;

import dev.weft.agent.os.InMemory;
import dev.weft.agent.story.WorldStage;
import dev.weft.controlplane.LongForm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The {@link Walk} alone. The walk of a life takes two episodes; here nine pile up, and a walk that fails is shortened.
 * {@code -Daccess.seed} lists the first seeds, {@code -Daccess.seeds} is the number of seeds from each,
 * {@code -Daccess.sizes} names the networks, and {@code -Daccess.replays} is the most walks that are spent on
 * shortening.
 */
@Tag("slow")
@LongForm
class AccessWalkTest {
    static final int MAX_NEWCOMERS = 8;

    private final Path folder;

    AccessWalkTest(@TempDir(factory = InMemory.class) Path folder) {
        this.folder = folder;
    }

    static Stream<Arguments> walks() {
        return Stream.of(System.getProperty("access.seed", "1").split(",", -1))
                .mapToLong(Long::parseLong)
                .flatMap(first -> LongStream.range(first, first + Long.getLong("access.seeds", 1)))
                .boxed()
                .flatMap(seed -> Stream.of(
                                System.getProperty("access.sizes", seed % 4 == 1 ? "ONE,TWO,OFFICE" : "OFFICE")
                                        .split(",", -1))
                        .map(size -> Arguments.of(seed, Walk.Size.valueOf(size))));
    }

    @ParameterizedTest(name = "seed {0}, {1}")
    @MethodSource("walks")
    void accessComesAndGoesOnlyAsOwnersWereShown(long seed, Walk.Size size) throws IOException {
        Walk walk = walk(seed, size, begun -> {
            Wanderer wanderer = new Wanderer(begun, seed, MAX_NEWCOMERS);
            for (int left = Wanderer.EPISODES; left > 0 && begun.faults().isEmpty(); left--) {
                wanderer.episode();
            }
        });
        System.out.println("seed " + seed + ", " + size + ": " + walk.summary());
        if (!walk.faults().isEmpty()) {
            Walk shortest = shortened(walk, seed);
            System.out.println(shortest.network.transcript() + shortest.story() + "\nFAULT " + shortest.faults());
            fail(
                    "-Daccess.seed=%d -Daccess.seeds=1 -Daccess.sizes=%s: %s%n%s",
                    seed, size, shortest.faults().get(0), shortest.story());
        }
    }

    private Walk walk(long seed, Walk.Size size, Consumer<Walk> steps) throws IOException {
        try (Network network = new Network(new Machines(new WorldStage(Files.createTempDirectory(folder, ""), seed)))) {
            Walk walk = new Walk(network, size);
            steps.accept(walk);
            return walk;
        }
    }

    /** Leaves out ever smaller runs of steps, as long as the same fault comes first. */
    private Walk shortened(Walk failed, long seed) throws IOException {
        Walk.Fault fault = failed.faults().get(0);
        Walk shortest = failed;
        List<String> steps = failed.steps().subList(0, fault.step());
        int replays = Integer.getInteger("access.replays", 20);
        for (int run = steps.size() / 2; run > 0; run /= 2) {
            for (int from = 0; from + run < steps.size() && replays > 0; replays--) {
                List<String> fewer = new ArrayList<>(steps);
                fewer.subList(from, from + run).clear();
                Walk replay = walk(seed, failed.size, begun -> fewer.forEach(begun::take));
                if (!replay.faults().isEmpty()
                        && replay.faults().get(0).subject().equals(fault.subject())) {
                    shortest = replay;
                    steps = fewer.subList(0, replay.faults().get(0).step());
                } else {
                    from += run;
                }
            }
        }
        return shortest;
    }
}
