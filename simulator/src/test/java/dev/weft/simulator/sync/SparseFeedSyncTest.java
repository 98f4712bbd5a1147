package dev.weft.simulator.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.StandInCrypto;
import dev.weft.controlplane.ledger.Author;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.event.Event.Checkpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A newcomer gets all that a checkpoint keeps, however far it lies apart. */
class SparseFeedSyncTest {
    private static final long SEED = 9;

    private final Random random = new Random(SEED);
    private final StandInCrypto crypto = new StandInCrypto();

    private FeedSet ledgerFeeds() {
        return new Ledger(new NetworkId(1, 2), crypto, new NodeId(1, 2)).feeds();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 30, 300})
    void whatACheckpointKeepsOfALongPast(int apart) {
        Author author = new Author(crypto, random);
        List<Entry> held = new ArrayList<>();
        List<Long> kept = new ArrayList<>();
        held.add(author.write(4_711, new byte[100]));
        for (int i = 0; i < Checkpoint.MAX_KEPT; i++) {
            for (int j = 0; j < apart; j++) {
                author.write(4_711, new byte[100]);
            }
            held.add(author.head());
            kept.add(author.head().sequence());
        }
        held.add(0, author.write(new Checkpoint(kept)));
        SyncStage stage = new SyncStage(random, 5, 0);
        FeedSet full = ledgerFeeds();
        held.forEach(full::restore);
        assertThat(full.counting(author.id)).hasSize(held.size());
        stage.node(full);
        SyncStage.Node newcomer = stage.node(ledgerFeeds());
        long millis = stage.runUntilEqual(20_000, 500);
        System.out.println(apart + " apart: " + millis + " ms, " + newcomer.duplicates + " duplicates");
        assertThat(newcomer.feeds.counting(author.id)).hasSize(held.size());
    }
}
