package dev.weft.simulator.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.StandInCrypto;
import dev.weft.controlplane.ledger.Author;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.LongHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every decision of a {@link LongHistory} that one node holds reaches all. {@code -Dhistory.seeds} tries more. */
class LongHistorySyncTest {
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("dev.weft.controlplane.ledger.LongHistory#seeds")
    void allNodesGetEveryDecision(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        StandInCrypto crypto = new StandInCrypto();
        Author owner = new Author(crypto, random);
        owner.announce("owner");
        LongHistory history = new LongHistory(owner, random);
        SyncStage stage = new SyncStage(random, 5, random.nextBoolean() ? 0 : 0.1);
        List<Entry> decisions = new ArrayList<>();
        for (int nodes = random.nextInt(2, 4); nodes > 0; nodes--) {
            List<Entry> seen = history.anyPart();
            FeedSet feeds = new Ledger(new NetworkId(1, 2), crypto, new NodeId(1, 2)).feeds();
            stage.node(feeds).holds(seen);
            decisions.addAll(LongHistory.decisionsAmong(seen));
        }

        stage.runUntilEqual(120_000, 500);

        assertThat(stage.nodes).allMatch(node -> decisions.stream().allMatch(node.feeds::holds));
    }
}
