package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.walk.Walk;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The {@link Walk} on simulated cores. {@code -Dproduct.seed} repeats a seed, and {@code -Dproduct.seeds} tries more.
 */
public class ProductWalkTest {
    private static final int ROUNDS = 2;

    @Test
    @Tag("slow")
    void coresAgreeWithTheModelOfTheManual() {
        Long seed = Long.getLong("product.seed");
        assertThat(seed != null ? anyFinding(seed, 1) : anyFinding(1, Integer.getInteger("product.seeds", 3)))
                .isNull();
    }

    @Test
    @Tag("slow")
    void removedGuestCanBeRestoredAlthoughTheThiefAlsoDemotedItsAuthor() {
        assertThat(anyFinding(71, 1)).isNull();
    }

    /** The first failure, with the steps that led to it; null if there is none. */
    public static @Nullable String anyFinding(long firstSeed, int seeds) {
        for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
            List<String> story = new ArrayList<>();
            try {
                story.add(new Walk(new SimulatedProduct(seed), seed, story::add).run(ROUNDS));
            } catch (AssertionError | RuntimeException e) {
                return "seed " + seed + ": " + e.toString().strip().replace('\n', ' ') + "\n"
                        + String.join("\n", story);
            }
        }
        return null;
    }
}
