package dev.weft.controlplane.nodeplane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.StandInCrypto;
import dev.weft.controlplane.ledger.Author;
import dev.weft.controlplane.ledger.Checkpoints;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.Verdict;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.controlplane.nodeplane.core.NodeCore;
import dev.weft.controlplane.nodeplane.core.Phase;
import dev.weft.controlplane.nodeplane.step.CoreConfig;
import dev.weft.controlplane.time.Moment;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An agent whose feed was written when nobody had to write checkpoints. */
@Tag("slow")
class EarlierBuildTest {
    private static final long SEED = 12;
    private static final int SOME_KIND = 4_711;

    private final Random random = new Random(SEED);
    private final StandInCrypto crypto = new StandInCrypto();
    private final Author author = new Author(crypto, random);

    @ParameterizedTest
    @ValueSource(
            ints = {
                LedgerLimits.MAX_ENTRIES_SINCE_CHECKPOINT - 1,
                LedgerLimits.MAX_ENTRIES_SINCE_CHECKPOINT,
                LedgerLimits.MAX_ENTRIES_SINCE_CHECKPOINT + 1,
                LedgerLimits.MAX_ENTRIES_PER_AUTHOR + 1_000
            })
    void nodeWithAnOverlongFeedStartsWithACheckpoint(int entries) {
        Entry genesis = author.found("net", Ipv4Range.DEFAULT);
        while (author.feed.size() < entries) {
            author.announce("founder");
        }
        Entry mattering = author.write(SOME_KIND, new byte[0]);
        Ledger ledger = new Ledger(NetworkId.of(genesis.wire()), crypto, author.id);
        assertThat(StoredEntries.fill(ledger, author.feed)).isEmpty();
        NodeCore core = new NodeCore(CoreConfig.DEFAULT, crypto, author.keys, ledger, List.of(), random);
        Moment now = new Moment(10_000, Author.START_MILLIS + 100_000);
        core.start(new LocalFacts("renamed", author.wireguardKey(), List.of(), List.of(), List.of()), now);
        core.wake(now);
        assertThat(core.phase()).isEqualTo(Phase.RUNNING);
        assertThat(ledger.view().member(author.id).orElseThrow().name()).isEqualTo("renamed");
        assertThat(Checkpoints.newest(ledger.feeds(), author.id)).isGreaterThan(entries);
        assertThat(ledger.feeds().counting(author.id)).contains(mattering);
        assertThat(ledger.feeds().entryCount()).isLessThan(LedgerLimits.MAX_PAST_ENTRIES_PER_AUTHOR);
    }

    @Test
    void fullAndPartialLedgersAgreeBeforeAndAfterTheCheckpoint() {
        Entry genesis = author.found("net", Ipv4Range.DEFAULT);
        for (int i = 0; i < LedgerLimits.MAX_ENTRIES_SINCE_CHECKPOINT + 100; i++) {
            author.announce("name" + i);
        }
        Ledger whole = new Ledger(NetworkId.of(genesis.wire()), crypto, author.id);
        assertThat(StoredEntries.fill(whole, author.feed)).isEmpty();
        Ledger newcomer = new Ledger(NetworkId.of(genesis.wire()), crypto, author.id);
        author.feed.forEach(newcomer::offer);
        assertThat(newcomer.feeds().entryCount()).isLessThan(whole.feeds().entryCount());
        assertThat(newcomer.digest()).isEqualTo(whole.digest());
        assertThat(newcomer.view()).isEqualTo(whole.view());
        Entry last = author.head();
        Entry checkpoint = author.write(new Event.OldCheckpoint(List.of(last.sequence())));
        for (Ledger each : List.of(whole, newcomer)) {
            assertThat(each.offer(checkpoint)).matches(Verdict::isTaken);
            each.offer(last);
            assertThat(each.view().member(author.id).orElseThrow().name())
                    .isEqualTo("name" + (LedgerLimits.MAX_ENTRIES_SINCE_CHECKPOINT + 99));
        }
        assertThat(newcomer.digest()).isEqualTo(whole.digest());
        assertThat(newcomer.view()).isEqualTo(whole.view());
    }
}
