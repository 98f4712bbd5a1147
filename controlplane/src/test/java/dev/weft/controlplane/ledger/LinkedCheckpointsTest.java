package dev.weft.controlplane.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Plain;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Revoked;
import dev.weft.controlplane.ledger.inquiry.PastView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Anna runs version 0.8, and has more relevant entries than one checkpoint can name, so each checkpoint links to the
 * previous one.
 */
@Tag("slow")
class LinkedCheckpointsTest extends LedgerStory {
    private static final long MUCH_LATER = Author.START_MILLIS + 3_600_000_000L;
    private static final int PARTS = 4;
    private static final int SOME_KIND = 4_711;

    /** Holds all, and drops nothing. */
    private final Ledger whole = new Ledger(network, CRYPTO, founder.id);

    private final List<Entry> mattering = new ArrayList<>();
    private Instant written = Instant.EPOCH;

    @BeforeEach
    void writeLinkedCheckpoints() {
        foundWithTwoMembers();
        for (int i = 0; i < PARTS * 100; i++) {
            mattering.add(take(anna.write(SOME_KIND, new byte[0])));
            take(anna.suspect(life(boris)));
            take(boris.announce("boris"));
            if (i % 100 == 99) {
                checkpoint();
            }
        }
        ledger.feeds().entries().forEach(whole::offer);
        ledger.feeds().entries().forEach(whole::offer);
        assertThat(whole.digest()).isEqualTo(ledger.digest());
        assertThat(ledger.prune(MUCH_LATER, 1)).isNotEmpty();
        assertThat(whole.digest()).isEqualTo(ledger.digest());
    }

    private void checkpoint() {
        List<Long> kept = mattering.subList(mattering.size() - 100, mattering.size()).stream()
                .map(Entry::sequence)
                .toList();
        long before = Checkpoints.newest(ledger.feeds(), anna.id);
        List<Long> linked = Stream.concat(Stream.of(before).filter(number -> number > 0), kept.stream())
                .toList();
        written = HybridTime.toInstant(
                take(anna.write(new Event.OldCheckpoint(linked))).time());
    }

    private Ledger newcomer() {
        Ledger newcomer = new Ledger(network, CRYPTO, boris.id);
        for (int i = 0; i < 8; i++) {
            copyEntries(ledger, newcomer);
        }
        return newcomer;
    }

    private static void copyEntries(Ledger from, Ledger to) {
        List.copyOf(from.feeds().authors()).stream()
                .flatMap(author -> from.feeds().after(author, 0, 10_000).stream())
                .forEach(to::offer);
    }

    @Test
    void entriesKeptByLinkedCheckpointsCountForANewcomer() {
        Ledger newcomer = newcomer();
        assertThat(newcomer.digest()).isEqualTo(ledger.digest());
        assertThat(newcomer.view()).isEqualTo(ledger.view());
        for (Ledger each : List.of(ledger, whole, newcomer)) {
            assertThat(each.feeds().counting(anna.id)).containsAll(mattering);
        }
        assertThat(ledger.feeds().size(anna.id)).isLessThan(mattering.size() + 20);
    }

    /** The list does not fit into one entry; until all parts arrive, each gives only the position of the cut. */
    @Test
    void revocationSpansSeveralEntriesToNameAllKeptOnes() {
        Entry last = take(anna.announce("anna"));
        assertThat(whole.offer(last)).isEqualTo(Verdict.ACCEPTED);
        List<Entry> revocations = Revocation.upTo(ledger, anna.id, last.sequence()).stream()
                .map(founder::write)
                .toList();
        assertThat(revocations).hasSizeGreaterThanOrEqualTo(PARTS);
        for (Entry revocation : revocations) {
            assertThat(ledger.isCutExactly(anna.id)).isFalse();
            take(revocation);
            assertThat(status(anna)).isEqualTo(MemberStatus.REVOKED);
        }
        assertThat(ledger.isCutExactly(anna.id)).isTrue();

        Entry kept = mattering.get(0);
        Entry forged = Entry.sign(
                CRYPTO,
                anna.keys.signing(),
                anna.publicKey,
                kept.sequence(),
                anna.feed.get((int) kept.sequence() - 2).hash(),
                kept.time(),
                SOME_KIND,
                new byte[] {1});
        assertThat(ledger.offer(forged)).matches(Verdict::isOverruled, "overruled");
        assertThat(whole.offer(forged)).as("the revocation is not there yet").isEqualTo(Verdict.FORK);
        revocations.forEach(revocation -> assertThat(whole.offer(revocation)).matches(Verdict::isTaken));
        Ledger newcomer = newcomer();
        for (Ledger each : List.of(ledger, whole, newcomer)) {
            assertThat(each.digest()).isEqualTo(ledger.digest());
            assertThat(each.view()).isEqualTo(ledger.view());
            assertThat(each.feeds().counting(anna.id)).containsAll(mattering).doesNotContain(forged);
        }
    }

    /** Then the newest checkpoint before it counts again, with those that it names. */
    @Test
    void cutBeforeACheckpointRestoresTheEarlierOnes() {
        Entry revocation = founder.write(new Revoked(anna.id, anna.head().sequence() - 1));
        take(revocation);
        assertThat(whole.offer(revocation)).isEqualTo(Verdict.ACCEPTED);
        copyEntries(whole, ledger);
        assertThat(whole.digest()).isEqualTo(ledger.digest());
        assertThat(whole.feeds().counting(anna.id)).containsAll(mattering);
    }

    @Test
    void pastViewReportsSinceWhenItIsComplete() {
        LedgerCopy copy = Plain.ledger(founder.id, ledger.view(), ledger.feeds().entries(), ledger.outcasts());
        assertThat(PastView.at(copy, written))
                .extracting(PastView::view, PastView::unknown, PastView::wholeSince)
                .containsExactly(ledger.view(), List.of(), null);
        PastView before =
                PastView.at(copy, HybridTime.toInstant(mattering.get(0).time()));
        assertThat(before.wholeSince()).isEqualTo(written);
        assertThat(before.unknown()).contains(boris.id);
    }
}
