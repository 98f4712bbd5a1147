package dev.weft.simulator.sync;

import static dev.weft.simulator.sync.PlainRules.CHECKPOINT;
import static dev.weft.simulator.sync.PlainRules.DURABLE;
import static dev.weft.simulator.sync.PlainRules.TRANSIENT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.StandInCrypto;
import dev.weft.controlplane.ledger.Author;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Checkpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A newcomer gets all entries that a checkpoint keeps, however far apart they are. */
class SparseFeedSyncTest {
    private static final long SEED = 9;

    /** As many full lists of forgotten members as 25,000 of them make. */
    private static final int LISTS = 550;

    private final Random random = new Random(SEED);
    private final StandInCrypto crypto = new StandInCrypto();

    private FeedSet ledgerFeeds() {
        return new Ledger(new NetworkId(1, 2), crypto, new NodeId(1, 2)).feeds();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 30, 300})
    void newcomerGetsAllSparseEntriesThatACheckpointKeeps(int apart) {
        Author author = new Author(crypto, random);
        List<Entry> held = new ArrayList<>();
        List<Long> kept = new ArrayList<>();
        held.add(author.write(TRANSIENT, new byte[100]));
        for (int i = 0; i < Event.OldCheckpoint.MAX_KEPT; i++) {
            for (int j = 0; j < apart; j++) {
                author.write(TRANSIENT, new byte[100]);
            }
            held.add(author.head());
            kept.add(author.head().sequence());
        }
        held.add(0, author.write(new Checkpoint(kept, 0, 0)));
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

    @ParameterizedTest(name = "{0} lists missing from number {1} on, loss {2}")
    @CsvSource({"550, 0, 0, 2000", "8, 0, 0, 2000", "8, 300, 0, 2000", "1, 549, 0, 2000", "550, 0, 0.05, 5000"})
    void aGapAmongManyLastingEntriesIsFilledSoon(int missing, int from, double loss, long limitMillis) {
        Author author = new Author(crypto, random);
        Entry first = author.write(TRANSIENT, new byte[100]);
        List<Entry> lists = new ArrayList<>();
        for (int i = 0; i < LISTS; i++) {
            author.write(TRANSIENT, new byte[100]);
            lists.add(author.write(DURABLE, new byte[850]));
        }
        Entry checkpoint = author.write(CHECKPOINT, new byte[100]);
        FeedSet full = new FeedSet(new PlainRules());
        FeedSet partial = new FeedSet(new PlainRules());
        List.of(first, checkpoint).forEach(full::restore);
        lists.forEach(full::restore);
        if (missing < LISTS) {
            lists.subList(from, from + missing).clear();
            List.of(first, checkpoint).forEach(partial::restore);
            lists.forEach(partial::restore);
        }
        SyncStage stage = new SyncStage(random, 5, loss);
        stage.node(full);
        stage.node(partial);

        long millis = stage.runUntilEqual(60_000, 100);

        System.out.println("measured " + missing + " missing: " + millis + " ms, " + stage.datagrams + " datagrams");
        assertThat(partial.counting(author.id)).hasSize(LISTS + 2);
        assertThat(millis).isLessThanOrEqualTo(limitMillis);
    }
}
