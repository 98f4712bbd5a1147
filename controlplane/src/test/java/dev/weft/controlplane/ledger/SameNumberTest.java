package dev.weft.controlplane.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Announced;
import dev.weft.controlplane.ledger.event.Event.Checkpoint;
import dev.weft.controlplane.ledger.event.Event.Evidence;
import dev.weft.controlplane.ledger.event.Event.Left;
import dev.weft.controlplane.ledger.event.Event.Suspected;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * After a checkpoint an entry need not follow a held one. So a malicious member can sign many with one number, each
 * with a different predecessor. All nodes reach the same state, whatever they received first.
 */
@Tag("slow")
class SameNumberTest extends LedgerStory {
    private static final int SOME_KIND = 4_711;
    private static final int SEEDS = 100;

    /** Another node's. */
    private Ledger other;

    private Entry beforeCheckpoint = genesis;
    private Entry checkpoint = genesis;

    @BeforeEach
    void annaWritesACheckpoint() {
        foundWithTwoMembers();
        for (int i = 0; i < 8; i++) {
            beforeCheckpoint = take(anna.announce("anna-" + i));
        }
        other = copy();
        checkpoint = anna.write(new Checkpoint(List.of(3L, 4L), 0, 0));
    }

    private Ledger copy() {
        Ledger copy = new Ledger(network, CRYPTO, boris.id);
        copyEntries(ledger, copy);
        // Again, for those whose inviter came after them.
        copyEntries(ledger, copy);
        assertThat(copy.digest()).isEqualTo(ledger.digest());
        return copy;
    }

    private static void copyEntries(Ledger from, Ledger to) {
        List.copyOf(from.feeds().authors()).stream()
                .flatMap(author -> from.feeds().after(author, 0, 10_000).stream())
                .forEach(to::offer);
    }

    private void assertAgreement() {
        Ledger newcomer = new Ledger(network, CRYPTO, boris.id);
        for (int round = 0; round < 4; round++) {
            copyEntries(ledger, other);
            copyEntries(other, ledger);
            copyEntries(other, newcomer);
        }
        for (Ledger each : List.of(other, newcomer)) {
            assertThat(each.digest()).isEqualTo(ledger.digest());
            assertThat(each.view()).isEqualTo(ledger.view());
        }
        for (Ledger each : List.of(ledger, other)) {
            List<Entry> held = each.feeds().entries();
            assertThat(Replay.view(network, CRYPTO, founder.id, held)).isEqualTo(each.view());
        }
    }

    private Entry sign(long sequence, byte[] previous, long millis, Event event) {
        return sign(sequence, previous, millis, EventCodec.kind(event), EventCodec.encode(event));
    }

    private Entry sign(long sequence, byte[] previous, long millis, int kind, byte[] body) {
        long time = HybridTime.of(Author.START_MILLIS + millis);
        return Entry.sign(CRYPTO, anna.keys.signing(), anna.publicKey, sequence, previous, time, kind, body);
    }

    /** Entries with one number, each with a different predecessor that nobody holds. */
    private List<Entry> strays(long sequence, int count) {
        List<Entry> strays = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            strays.add(sign(sequence, unknownHash(), 1_000 + i, SOME_KIND, new byte[0]));
        }
        return strays;
    }

    private byte[] unknownHash() {
        byte[] previous = new byte[Entry.HASH_BYTES];
        random.nextBytes(previous);
        return previous;
    }

    private Announced named(String name) {
        return new Announced(name, anna.wireguardKey(), List.of(), List.of(), List.of());
    }

    private static void offer(Ledger to, Entry... entries) {
        for (Entry entry : entries) {
            assertThat(to.offer(entry).isTaken()).as("%s", entry).isTrue();
        }
    }

    private void assertNoMoreAreTaken(long sequence) {
        offer(ledger, checkpoint);
        List<Entry> strays = strays(sequence, 100);
        strays.forEach(ledger::offer);
        assertThat(strays.stream().filter(ledger.feeds()::holds).count()).isBetween(8L, 1L + FeedSet.MAX_BRANCHES);
        assertThat(ledger.offer(strays.get(99))).isEqualTo(Verdict.TOO_MANY_FORKS);
        assertThat(status(anna)).isEqualTo(MemberStatus.REVOKED);
        assertThat(Contradictions.forks(ledger))
                .singleElement()
                .matches(fork -> fork.sequence() == sequence && fork.times().size() == 1 + FeedSet.MAX_BRANCHES);
    }

    /** Its last announcement is released by a later one, which follows its leave and so is not shown. */
    @Test
    void ledgersAgreeOnACheckpointAfterALeave() {
        offer(ledger, checkpoint);
        long next = checkpoint.sequence() + 1;
        Entry shown = sign(next, checkpoint.hash(), 1_000, named("before"));
        Entry left = sign(next + 1, shown.hash(), 1_001, new Event.Left());
        Entry late = sign(next + 2, left.hash(), 1_002, named("after"));
        Entry last = sign(next + 3, late.hash(), 1_003, new Checkpoint(List.of(), 0, 0));
        offer(ledger, shown, left, late, last);
        assertAgreement();
    }

    /** A latecomer holds no checkpoint near these entries, and has no other source for one. */
    @Test
    void expulsionFarIntoAFeedHoldsForLatecomers() {
        long far = 5L * LedgerLimits.MAX_ENTRIES_SINCE_CHECKPOINT;
        checkpoint = sign(far, unknownHash(), 1_000, new Checkpoint(List.of(3L, 4L), 0, 0));
        assertNoMoreAreTaken(far + 1);
        assertAgreement();
    }

    @Test
    void tooManyForksFarIntoAFeedExpelTheAuthor() {
        long far = 5L * LedgerLimits.MAX_ENTRIES_SINCE_CHECKPOINT;
        checkpoint = sign(far, unknownHash(), 1_000, new Checkpoint(List.of(3L, 4L), 0, 0));
        offer(ledger, checkpoint);
        for (int i = 0; i <= FeedSet.MAX_BRANCHES; i++) {
            offer(ledger, sign(far + 1, checkpoint.hash(), 2_000 + i, named("anna")));
        }
        assertThat(status(anna)).isEqualTo(MemberStatus.REVOKED);
        assertAgreement();
    }

    @Test
    void manyEntriesWithOneNumberExpelTheAuthor() {
        assertNoMoreAreTaken(checkpoint.sequence() + 1);
        assertAgreement();
    }

    @Test
    void manyEntriesWithAKeptNumberExpelTheAuthor() {
        assertNoMoreAreTaken(4);
        assertAgreement();
    }

    @Test
    void expulsionHoldsForALedgerWithOtherConflictingEntries() {
        assertNoMoreAreTaken(checkpoint.sequence() + 1);
        offer(other, checkpoint);
        strays(checkpoint.sequence() + 1, 5).forEach(stray -> offer(other, stray));
        assertAgreement();
    }

    @Test
    void expulsionHoldsForALedgerWhoseCheckpointReleasesTheConflict() {
        assertNoMoreAreTaken(checkpoint.sequence() + 1);
        offer(
                other,
                checkpoint,
                anna.announce("anna"),
                anna.write(new Checkpoint(List.of(), 0, 0)),
                anna.announce("anna"));
        assertAgreement();
    }

    @Test
    void ledgersAgreeOnTwoAnnouncementsWithOneNumber() {
        for (int i = 0; i < 4; i++) {
            Entry one = sign(checkpoint.sequence() + 1, checkpoint.hash(), 1_000, named("one-" + i));
            Entry another = sign(checkpoint.sequence() + 1, unknownHash(), 1_000, named("another-" + i));
            Ledger first = copy();
            Ledger second = copy();
            offer(first, checkpoint, one, another);
            offer(second, checkpoint, another, one);
            assertThat(second.digest()).isEqualTo(first.digest());
            assertThat(second.view()).isEqualTo(first.view());
        }
    }

    @Test
    void ledgersAgreeOnAnAnnouncementThatConflictsWithALeave() {
        for (int i = 0; i < 4; i++) {
            Entry leave = sign(checkpoint.sequence() + 1, checkpoint.hash(), 1_000 + i, new Left());
            Entry another = sign(checkpoint.sequence() + 1, unknownHash(), 1_000, named("another-" + i));
            Ledger first = copy();
            Ledger second = copy();
            offer(first, checkpoint, leave, another);
            offer(second, checkpoint, another, leave);
            assertThat(second.digest()).isEqualTo(first.digest());
            assertThat(second.view()).isEqualTo(first.view());
        }
    }

    /** It is void, but as the newest announcement it releases the one before the checkpoint. */
    @Test
    void ledgersAgreeOnAnAnnouncementAfterALeave() {
        Entry leave = sign(checkpoint.sequence() + 1, unknownHash(), 1_000, new Left());
        Entry next = sign(checkpoint.sequence() + 1, checkpoint.hash(), 1_000, new Checkpoint(List.of(), 0, 0));
        Entry announcement = sign(next.sequence() + 1, next.hash(), 1_000, named("back"));
        offer(ledger, checkpoint, leave, next, announcement);
        offer(other, checkpoint, next, announcement, leave);
        assertThat(other.digest()).isEqualTo(ledger.digest());
        assertThat(other.view()).isEqualTo(ledger.view());
    }

    @Test
    void ledgersAgreeOnABackdatedEntryWhosePredecessorMayBeMissing() {
        Entry beside = sign(checkpoint.sequence(), beforeCheckpoint.hash(), 5_000, named("beside"));
        Entry earlier = sign(checkpoint.sequence() + 1, beside.hash(), 2_000, named("earlier"));
        offer(ledger, checkpoint, beside, earlier);
        offer(other, checkpoint, earlier, beside);
        assertThat(other.digest()).isEqualTo(ledger.digest());
        assertThat(other.view()).isEqualTo(ledger.view());
        assertAgreement();
    }

    /** Without their predecessor, the two prove a fork, and are accepted for that reason alone. */
    @Test
    void ledgersAgreeOnTwoBackdatedEntriesWithOneNumber() {
        Entry before = sign(checkpoint.sequence(), beforeCheckpoint.hash(), 5_000, named("before"));
        Entry one = sign(checkpoint.sequence() + 1, before.hash(), 2_000, named("one"));
        Entry another = sign(checkpoint.sequence() + 1, before.hash(), 2_000, named("another"));
        List.of(before, one, another).forEach(ledger::offer);
        List.of(one, another, before).forEach(other::offer);
        assertThat(other.digest()).isEqualTo(ledger.digest());
        assertAgreement();
    }

    @Test
    void ledgersConvergeWhateverAMaliciousMemberSigns() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random dice = new Random(seed);
            List<Entry> all = manyEntries(dice);
            Ledger one = copy();
            Ledger another = copy();
            for (Ledger each : List.of(one, another)) {
                Collections.shuffle(all, dice);
                all.subList(0, dice.nextInt(all.size() + 1)).forEach(each::offer);
                if (dice.nextInt(3) == 0) {
                    each.prune(2 * LATER, 1);
                }
            }
            for (int round = 0; round < 12; round++) {
                copyEntries(one, another);
                copyEntries(another, one);
            }
            assertThat(another.digest()).as("seed %s", seed).isEqualTo(one.digest());
            assertThat(another.view()).as("seed %s", seed).isEqualTo(one.view());
        }
    }

    /** Some follow other entries, and some have unknown predecessors. */
    private List<Entry> manyEntries(Random dice) {
        List<Entry> known = new ArrayList<>(anna.feed);
        int count = 3 + dice.nextInt(40);
        for (int i = 0; i < count; i++) {
            Entry before = known.get(known.size() - 1 - dice.nextInt(5));
            Event event = switch (dice.nextInt(12)) {
                case 0, 1 ->
                    new Checkpoint(
                            LongStream.rangeClosed(2, before.sequence())
                                    .filter(number -> dice.nextInt(4) == 0)
                                    .boxed()
                                    .toList(),
                            0,
                            0);
                case 2 -> new Left();
                case 3, 4, 5, 6 -> named("name-" + i);
                default -> new Suspected(life(boris), Evidence.SILENT);
            };
            byte[] previous = dice.nextInt(3) == 0 ? unknownHash() : before.hash();
            known.add(sign(before.sequence() + 1, previous, 1_000 + dice.nextInt(-50, 50), event));
        }
        return known.subList(anna.feed.size() - 1, known.size());
    }
}
