package dev.weft.controlplane.ledger.inquiry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Plain;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.ledger.Author;
import dev.weft.controlplane.ledger.Checkpoints;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.LedgerStory;
import dev.weft.controlplane.ledger.event.Event.Left;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The view of a partly pruned past: it shows nothing untrue, and says that entries are missing. */
@Tag("slow")
class PastViewTest extends LedgerStory {
    private static final long DAY = 24 * 3_600_000L;

    private long now = Author.START_MILLIS + 1_000;

    private Author next(Author author) {
        now += 1_000;
        return author.at(now);
    }

    private static Instant time(Entry entry) {
        return HybridTime.toInstant(entry.time());
    }

    private static LedgerCopy copy(Ledger ledger) {
        return Plain.ledger(
                ledger.founder().orElseThrow(), ledger.view(), ledger.feeds().entries(), ledger.outcasts());
    }

    private Entry checkpoint(Author author) {
        return take(next(author).write(Checkpoints.next(ledger, author.id, now)));
    }

    /** Anna dies and comes back. */
    private Entry dieAndReturn() {
        Entry suspicion = take(next(founder).suspect(life(anna)));
        Entry verdict = take(next(founder).declareDead(life(anna), suspicion));
        take(next(anna).announce("anna"));
        return verdict;
    }

    /** The ledger of a newcomer, which gets only the entries that count. */
    private Ledger newcomer() {
        List<Entry> sent = new ArrayList<>();
        ledger.feeds().authors().forEach(author -> sent.addAll(ledger.feeds().after(author, 0, 10_000)));
        sent.sort(Comparator.comparingLong(Entry::sequence));
        Ledger newcomer = new Ledger(network, CRYPTO, boris.id);
        for (int i = 0; i < 3; i++) {
            sent.forEach(newcomer::offer);
        }
        assertThat(newcomer.digest()).isEqualTo(ledger.digest());
        return newcomer;
    }

    private void prune() {
        assertThat(ledger.prune(now + 8 * DAY, 7 * DAY)).isNotEmpty();
    }

    @Test
    void prunedDeathIsNotShownAsAlive() {
        foundWithTwoMembers();
        dieAndReturn();
        Entry verdict = dieAndReturn();
        Instant last = time(anna.head());
        checkpoint(anna);
        Instant whole = time(checkpoint(founder));
        assertThat(PastView.at(copy(ledger), time(verdict)).wholeSince())
                .as("released entries are held for a while")
                .isNull();
        Ledger newcomer = newcomer();
        prune();

        for (Ledger lost : List.of(ledger, newcomer)) {
            PastView past = PastView.at(copy(lost), time(verdict));
            assertThat(past.wholeSince()).isEqualTo(whole);
            assertThat(past.unknown()).containsExactly(anna.id);
            assertThat(past.view().members())
                    .as("their lives have gone on since")
                    .extracting(Member::name)
                    .containsExactlyInAnyOrder("founder", "boris");
            assertThat(PastView.at(copy(lost), last).unknown()).isEmpty();
            assertThat(PastView.at(copy(lost), last).wholeSince()).isEqualTo(whole);
            assertThat(PastView.at(copy(lost), whole))
                    .extracting(PastView::view, PastView::unknown, PastView::wholeSince)
                    .containsExactly(lost.view(), List.of(), null);
            assertThat(Explanation.of(copy(lost), anna.id).orElseThrow().wholeSince())
                    .isEqualTo(whole);
            assertThat(Explanation.of(copy(lost), boris.id).orElseThrow().wholeSince())
                    .isNull();
            assertThat(Explanation.of(copy(lost), founder.id).orElseThrow().wholeSince())
                    .as("what it said of others is missing, and nothing that was said of it")
                    .isNull();
        }
    }

    @Test
    void pastIsCompleteBeforeTheFirstMissingEntry() {
        foundWithTwoMembers();
        Instant before = time(founder.head());
        dieAndReturn();
        checkpoint(founder);
        prune();
        assertThat(PastView.at(copy(ledger), before.minusMillis(1)).wholeSince())
                .isNull();
    }

    /** Every member that is shown matches the view of a ledger that has never pruned. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void prunedPastViewAgreesWithTheFullHistory(long seed) {
        Random dice = new Random(seed);
        foundWithTwoMembers();
        Ledger all = new Ledger(network, CRYPTO, founder.id);
        List<Author> authors = List.of(founder, anna, boris);
        for (int i = 0; i < 150; i++) {
            Author author = authors.get(dice.nextInt(authors.size()));
            Author other = authors.get(dice.nextInt(authors.size()));
            if (status(author) == MemberStatus.LEFT) {
                continue;
            }
            switch (dice.nextInt(8)) {
                case 0 -> take(next(author).announce("name" + dice.nextInt(3)));
                case 1 -> checkpoint(author);
                case 2 -> {
                    if (i > 100 && author != founder) {
                        take(next(author).write(new Left()));
                    }
                }
                default -> {
                    Entry own = take(next(author).suspect(life(other)));
                    if (dice.nextBoolean()) {
                        take(next(author).declareDead(life(other), own));
                    }
                }
            }
        }
        ledger.feeds().entries().forEach(all::offer);
        ledger.feeds().entries().forEach(all::offer);
        Ledger newcomer = newcomer();
        prune();
        int shown = 0;
        int unknown = 0;
        for (long at = Author.START_MILLIS; at < now + 1_000; at += 900) {
            PastView truth = PastView.at(copy(all), Instant.ofEpochMilli(at));
            assertThat(truth.wholeSince()).isNull();
            for (Ledger lost : List.of(ledger, newcomer)) {
                PastView past = PastView.at(copy(lost), Instant.ofEpochMilli(at));
                assertThat(truth.view().members())
                        .as("seed %d at %d", seed, at)
                        .containsAll(past.view().members())
                        .hasSize(past.view().members().size() + past.unknown().size());
                assertThat(past.unknown().isEmpty() || past.wholeSince() != null)
                        .isTrue();
                shown += past.view().members().size();
                unknown += past.unknown().size();
            }
        }
        assertThat(shown).as("shown").isPositive();
        assertThat(unknown).as("unknown").isPositive();
    }
}
