package dev.weft.simulator.laws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.controlplane.ledger.plan.Limit;
import dev.weft.controlplane.routing.Guest;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The {@link Walk}. {@code -Dlaws.seed} repeats a seed, and {@code -Dlaws.seeds} tries more. */
public class LawsTest {
    private static final int SEEDS = 12;

    @Test
    @Tag("slow")
    void lawsHoldOnHistoriesThatReachEveryLimit() {
        Long only = Long.getLong("laws.seed");
        int seeds = only != null ? 1 : Integer.getInteger("laws.seeds", SEEDS);
        long first = only != null ? only : Long.getLong("simulator.from", 1);
        Map<String, Integer> counts = new TreeMap<>();
        String finding = anyFinding(first, seeds, counts);
        System.out.println("laws: seeds " + first + " to " + (first + seeds - 1));
        counts.forEach((what, count) -> System.out.println("  " + what + ": " + count));
        assertThat(finding).isNull();
        if (seeds >= SEEDS) {
            // The number of guests follows from their addresses, and cannot be drawn small.
            assertThat(counts)
                    .containsKeys(Stream.of(Limit.values())
                            .filter(limit -> limit != Limit.GUESTS)
                            .map(limit -> "limit: " + limit)
                            .toArray(String[]::new));
            assertThat(counts).containsKeys("refused forks", "decisions that had to hold");
            assertThat(counts.getOrDefault(Walk.NOT_JUDGED, 0))
                    .as(Walk.NOT_JUDGED)
                    .isLessThanOrEqualTo(1 + seeds / 20);
        }
    }

    @Test
    void guestsWarnAsTheyNearTheirLimitAndAreRefusedThere() {
        Stage stage = new Stage();
        Machine owner = stage.founder;
        for (int guests = 0; guests < Guest.MAX_GUESTS; guests++) {
            assertThat(Limit.warnings(owner.ledger)).hasSize(guests < Guest.MAX_GUESTS * 4 / 5 ? 0 : 1);
            owner.commit(owner.plan(stage.newGuest(owner, "phone" + guests)));
        }
        assertThatThrownBy(() -> stage.newGuest(owner, "one-more"))
                .hasMessageContaining("at most 254 guests: remove one");
        assertThat(stage.world.checkAgainstReference(owner).facts()).hasSize(Guest.MAX_GUESTS);
    }

    /** The first failure, with the steps that led to it; null if there is none. */
    public static @Nullable String anyFinding(long firstSeed, int seeds) {
        return anyFinding(firstSeed, seeds, new TreeMap<>());
    }

    private static @Nullable String anyFinding(long firstSeed, int seeds, Map<String, Integer> counts) {
        for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
            Walk walk = new Walk(seed, counts);
            try {
                walk.run();
            } catch (AssertionError | RuntimeException e) {
                return "seed " + seed + ": " + e.toString().replaceAll("\\s+", " ") + "\n"
                        + String.join("\n", walk.story());
            }
        }
        return null;
    }
}
