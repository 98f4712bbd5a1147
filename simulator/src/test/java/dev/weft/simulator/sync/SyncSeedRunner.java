package dev.weft.simulator.sync;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.StandInCrypto;
import dev.weft.controlplane.ledger.Author;
import dev.weft.simulator.engine.ManySeeds;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Checks that nodes holding different parts of many authors' feeds converge. The seed determines the whole run. */
public final class SyncSeedRunner {
    private static final long MAX_MILLIS = 60_000;
    private static final StandInCrypto CRYPTO = new StandInCrypto();

    private SyncSeedRunner() {}

    /** Returns the failure of one failing seed, or null if all pass. */
    public static @Nullable String anyFinding(long firstSeed, int seeds) {
        return ManySeeds.anyFinding(firstSeed, seeds, seed -> {
            try {
                run(seed);
            } catch (AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        });
    }

    private static void run(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        SyncStage stage =
                new SyncStage(random, random.nextLong(1, 60), random.nextBoolean() ? 0 : 0.3 * random.nextDouble());
        int nodes = random.nextInt(2, 5);
        for (int i = 0; i < nodes; i++) {
            stage.node();
        }
        int authors = random.nextInt(1, 400);
        for (int i = 0; i < authors; i++) {
            Author author = new Author(CRYPTO, random);
            for (int j = random.nextInt(1, 8); j > 0; j--) {
                author.write(4_711, new byte[random.nextInt(300)]);
            }
            if (random.nextInt(20) == 0) {
                forked(author, stage, random);
                continue;
            }
            boolean differs = random.nextInt(4) == 0;
            for (SyncStage.Node node : stage.nodes) {
                List<Entry> held =
                        author.feed.subList(0, differs ? random.nextInt(author.feed.size() + 1) : author.feed.size());
                node.holds(held);
            }
        }
        stage.runUntilEqual(MAX_MILLIS, 200);
    }

    /** Simulates a cloned machine: both copies keep writing, and each node holds the feed of one of them. */
    private static void forked(Author author, SyncStage stage, SplittableRandom random) {
        List<Entry> one = List.copyOf(author.feed);
        author.feed
                .subList(random.nextInt(author.feed.size()), author.feed.size())
                .clear();
        for (int j = random.nextInt(1, 8); j > 0; j--) {
            author.write(4_711, new byte[random.nextInt(300)]);
        }
        for (SyncStage.Node node : stage.nodes) {
            node.holds(random.nextBoolean() ? one : author.feed);
        }
    }
}
