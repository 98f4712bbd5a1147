package dev.weft.controlplane.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.feed.Cut;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Announced;
import dev.weft.controlplane.ledger.event.Event.Checkpoint;
import dev.weft.controlplane.ledger.event.Event.InviteIssued;
import dev.weft.controlplane.ledger.event.Event.Revoked;
import dev.weft.controlplane.ledger.event.EventCodec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Anna, an admin who has invited carl, was revoked; a thief still has her key, and signs entries with numbers that
 * counted. None of them counts, in whatever order they come and whatever was dropped.
 */
@Tag("slow")
class StolenKeyTest extends LedgerStory {
    private static final long MUCH_LATER = Author.START_MILLIS + 3_600_000_000L;

    private final Author carl = new Author(CRYPTO, random);
    private final Author mallory = new Author(CRYPTO, random);
    private final PrivateKey32 stolenInviteKey = PrivateKey32.random(random);
    private final List<Entry> all = new ArrayList<>();
    private final List<Entry> forged = new ArrayList<>();
    private long forgedAt = Author.START_MILLIS;

    /** Anna's entries: admission, announcement, the invite for carl as number 3, three announcements. */
    private void grow() {
        PrivateKey32 key = PrivateKey32.random(random);
        Invite forAnna = founder.invite(network, key, true, LATER, 1);
        add(genesis, founder.announce("founder"), founder.write(new InviteIssued(forAnna)));
        add(anna.join(forAnna, key), anna.announce("anna"));
        PrivateKey32 another = PrivateKey32.random(random);
        Invite forCarl = anna.invite(network, another, false, LATER, 1);
        add(anna.write(new InviteIssued(forCarl)));
        add(carl.join(forCarl, another), carl.announce("carl"));
        for (int i = 4; i < 7; i++) {
            add(anna.announce("anna-" + i));
        }
    }

    private void add(Entry... entries) {
        all.addAll(List.of(entries));
        take(entries);
    }

    /**
     * An invite for mallory and a revocation of carl, at each number that counted, after what was there and after
     * nothing.
     */
    private void forge() {
        Invite stolen = anna.invite(network, stolenInviteKey, true, LATER, 100);
        for (int number = 2; number <= anna.feed.size(); number++) {
            for (byte[] previous : List.of(anna.feed.get(number - 2).hash(), new byte[Entry.HASH_BYTES])) {
                forged.add(sign(number, previous, new InviteIssued(stolen)));
                forged.add(sign(number, previous, new Revoked(carl.id, 1)));
            }
        }
        forged.add(mallory.join(stolen, stolenInviteKey));
    }

    private Revoked revocationUpTo(long last) {
        return Revocation.upTo(ledger, anna.id, last).get(0);
    }

    private Entry sign(long number, byte[] previous, Event event) {
        return Entry.sign(
                CRYPTO,
                anna.keys.signing(),
                anna.publicKey,
                number,
                previous,
                HybridTime.of(forgedAt),
                EventCodec.kind(event),
                EventCodec.encode(event));
    }

    private void assertStolenKeyIsUseless() {
        assertThat(status(anna)).isEqualTo(MemberStatus.REVOKED);
        assertThat(member(anna).forked()).isFalse();
        assertThat(status(carl)).isEqualTo(MemberStatus.ALIVE);
        assertThat(ledger.view().member(mallory.id)).isEmpty();
        List<Entry> shuffled = new ArrayList<>(all);
        shuffled.addAll(forged);
        for (int i = 0; i < 50; i++) {
            Collections.shuffle(shuffled, random);
            Ledger other = Replay.ofHeld(network, CRYPTO, founder.id, shuffled);
            assertThat(other.view()).isEqualTo(ledger.view());
            assertThat(other.digest()).isEqualTo(ledger.digest());
        }
    }

    @Test
    void forgeriesBelowTheCutAreVoid() {
        grow();
        add(founder.write(revocationUpTo(anna.feed.size())));
        forge();
        forged.forEach(entry -> assertThat(ledger.offer(entry)).matches(Verdict::isOverruled, "overruled"));
        assertStolenKeyIsUseless();
    }

    @Test
    void forgeriesAcceptedBeforeTheRevocationBecomeVoid() {
        grow();
        Entry revocation = founder.write(revocationUpTo(anna.feed.size()));
        forge();
        forged.forEach(ledger::offer);
        assertThat(ledger.view().member(carl.id))
                .as("invited by a member that has forked too often")
                .isEmpty();
        add(revocation);
        assertStolenKeyIsUseless();
    }

    @Test
    void forgeriesAcceptedBeforeTheLastGenuineEntryBecomeVoid() {
        grow();
        Entry revocation = founder.write(revocationUpTo(anna.feed.size()));
        forge();
        Ledger late = new Ledger(network, CRYPTO, founder.id);
        all.stream().filter(entry -> !entry.equals(anna.head())).forEach(late::offer);
        late.offer(revocation);
        forged.forEach(late::offer);
        assertThat(late.digest()).isNotEqualTo(ledger.digest());
        add(revocation);
        assertThat(late.offer(anna.head())).matches(Verdict::isTaken);
        assertThat(late.digest()).isEqualTo(ledger.digest());
        assertThat(late.view()).isEqualTo(ledger.view());
        assertStolenKeyIsUseless();
    }

    @Test
    void forgeriesInAPrunedPastAreVoid() {
        grow();
        add(anna.write(new Checkpoint(List.of(3L, 6L), 0, 0)), anna.announce("anna"));
        Ledger whole = Replay.ofHeld(network, CRYPTO, founder.id, all);
        assertThat(ledger.prune(MUCH_LATER, 1)).isNotEmpty();
        Entry revocation = founder.write(revocationUpTo(anna.feed.size()));
        assertThat(whole.offer(revocation)).isEqualTo(Verdict.ACCEPTED);
        add(revocation);
        assertThat(whole.digest()).isEqualTo(ledger.digest());
        assertThat(whole.view()).isEqualTo(ledger.view());
        forge();
        forged.forEach(ledger::offer);
        forged.forEach(whole::offer);
        assertThat(whole.digest()).isEqualTo(ledger.digest());
        assertStolenKeyIsUseless();
    }

    @Test
    void cutInAPrunedPastMovesToThePrecedingHeldEntry() {
        grow();
        add(anna.write(new Checkpoint(List.of(3L, 6L), 0, 0)), anna.announce("anna"));
        assertThat(ledger.prune(MUCH_LATER, 1)).isNotEmpty();
        Revoked revoked = revocationUpTo(5);
        assertThat(revoked.cut()).isEqualTo(3);
        add(founder.write(revoked));
        forge();
        forged.forEach(ledger::offer);
        assertStolenKeyIsUseless();
    }

    @Test
    void cutOfOneLeavesOnlyTheAdmission() {
        grow();
        add(founder.write(revocationUpTo(1)));
        forge();
        forged.forEach(ledger::offer);
        assertThat(ledger.feeds().counting(anna.id)).containsExactly(anna.feed.get(0));
        assertThat(ledger.view().member(carl.id)).isEmpty();
        assertThat(ledger.view().member(mallory.id)).isEmpty();
    }

    @Test
    void revocationOfAForkedFeedKeepsTheEarlierBranch() {
        grow();
        forgedAt = Author.START_MILLIS + 10_000;
        forged.add(sign(7, anna.head().hash(), new Revoked(carl.id, 1)));
        add(anna.announce("anna"));
        assertThat(ledger.offer(forged.get(0))).isEqualTo(Verdict.FORK);
        assertThat(status(carl)).isEqualTo(MemberStatus.REVOKED);
        add(founder.write(revocationUpTo(7)));
        forge();
        assertStolenKeyIsUseless();
    }

    @Test
    void endlessForksByARevokedKeyExpelNoInvitee() {
        grow();
        add(founder.write(revocationUpTo(anna.feed.size())));
        for (int i = 0; i <= FeedSet.MAX_BRANCHES; i++) {
            Announced event = new Announced("m" + i, anna.wireguardKey(), List.of(), List.of(), List.of());
            forged.add(sign(3, anna.feed.get(1).hash(), event));
        }
        forged.forEach(ledger::offer);
        assertStolenKeyIsUseless();
    }

    @Test
    void exactRevocationWinsOverAPlainOneWithTheSameCut() {
        grow();
        add(founder.write(new Revoked(anna.id, anna.feed.size())));
        add(founder.write(revocationUpTo(anna.feed.size())));
        forge();
        forged.forEach(ledger::offer);
        assertStolenKeyIsUseless();
    }

    /** Each ledger receives a subset of the entries in its own order, some prune, and then they all sync. */
    @Test
    void ledgersWithAnySubsetOfEntriesConverge() {
        grow();
        add(anna.write(new Checkpoint(List.of(3L, 6L), 0, 0)), anna.announce("anna"));
        Entry revocation = founder.write(revocationUpTo(7 + random.nextInt(2)));
        forge();
        for (int round = 0; round < 100; round++) {
            List<Ledger> ledgers = new ArrayList<>(List.of(Replay.ofHeld(network, CRYPTO, founder.id, all)));
            assertThat(ledgers.get(0).offer(revocation)).isEqualTo(Verdict.ACCEPTED);
            for (int i = 0; i < 3; i++) {
                List<Entry> some = new ArrayList<>(all);
                some.addAll(forged);
                some.add(revocation);
                some.removeIf(entry -> random.nextInt(3) == 0);
                Collections.shuffle(some, random);
                ledgers.add(Replay.ofHeld(network, CRYPTO, founder.id, some));
                if (random.nextBoolean()) {
                    ledgers.get(i).prune(MUCH_LATER, 1);
                }
            }
            for (int i = 0; i < 10; i++) {
                ledgers.forEach(from -> ledgers.forEach(to -> copyEntries(from, to)));
            }
            for (Ledger each : ledgers) {
                assertThat(each.digest())
                        .as("round %s", round)
                        .isEqualTo(ledgers.get(0).digest());
                assertThat(each.view())
                        .as("round %s", round)
                        .isEqualTo(ledgers.get(0).view());
                assertThat(each.view().member(mallory.id)).isEmpty();
                assertThat(each.view().member(carl.id).orElseThrow().status()).isEqualTo(MemberStatus.ALIVE);
            }
        }
    }

    private static void copyEntries(Ledger from, Ledger to) {
        List.copyOf(from.feeds().authors()).stream()
                .flatMap(author -> from.feeds().after(author, 0, 10_000).stream())
                .forEach(to::offer);
    }

    @Test
    void theLargestRevocationFitsIntoAnEntry() {
        grow();
        List<Long> older = LongStream.range(0, Cut.MAX_OLDER).boxed().toList();
        Cut end = new Cut(Long.MAX_VALUE - 1, -1, Long.MAX_VALUE - 1, older);
        Revoked largest = new Revoked(anna.id, end, Cut.MAX_PARTS, Cut.MAX_PARTS);
        Entry entry = founder.write(largest);
        assertThat(ledger.offer(entry)).isEqualTo(Verdict.ACCEPTED);
        assertThat(EventCodec.decode(entry)).isEqualTo(largest);
    }
}
