package dev.weft.controlplane.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A ledger's limits: on one author's entries without a checkpoint, and on the number of authors. */
@Tag("slow")
class LedgerLimitsTest extends LedgerStory {
    private static final int SOME_KIND = 4_711;

    private final Crypto quick = QuickCrypto.make();

    private final Author chief = new Author(quick, random);
    private final Entry start = chief.found("net", Ipv4Range.DEFAULT);
    private final Ledger full = new Ledger(NetworkId.of(start.wire()), quick, chief.id);

    private Invite inviteForMany(int number) {
        return chief.invite(
                NetworkId.of(start.wire()),
                PrivateKey32.fromBytes(
                        ByteBuffer.allocate(PrivateKey32.BYTES).putInt(number).array()),
                false,
                LATER,
                Invite.MAX_USES);
    }

    @Test
    void entriesSinceACheckpointAreBoundedWithOrWithoutThePast() {
        Ledger other = new Ledger(NetworkId.of(start.wire()), quick, chief.id);
        Author invitee = invitee(other);
        for (int i = 0; i < LedgerLimits.MAX_ENTRIES_SINCE_CHECKPOINT; i++) {
            assertThat(full.offer(invitee.write(SOME_KIND, new byte[0]))).isEqualTo(Verdict.ACCEPTED);
        }
        invitee.at(LATER);
        assertThat(full.offer(invitee.next(SOME_KIND, new byte[0]))).isEqualTo(Verdict.TOO_MANY_ENTRIES);
        assertBothTake(invitee, other, invitee.write(new Event.Checkpoint(List.of(), 0, 0)));
        for (int i = 1; i < LedgerLimits.MAX_ENTRIES_SINCE_CHECKPOINT; i++) {
            Entry entry = invitee.write(SOME_KIND, new byte[0]);
            assertThat(full.offer(entry)).isEqualTo(Verdict.ACCEPTED);
            assertThat(other.offer(entry)).isEqualTo(Verdict.ACCEPTED);
        }
        Entry tooMuch = invitee.write(SOME_KIND, new byte[0]);
        assertThat(full.offer(tooMuch)).isEqualTo(Verdict.TOO_MANY_ENTRIES);
        assertThat(other.offer(tooMuch)).isEqualTo(Verdict.TOO_MANY_ENTRIES);
        // Its next checkpoint comes without the entry before it.
        Entry checkpoint = invitee.write(new Event.Checkpoint(List.of(), 0, 0));
        assertThat(full.offer(checkpoint)).isEqualTo(Verdict.JUMPED);
        assertThat(other.offer(checkpoint)).isEqualTo(Verdict.JUMPED);
        assertThat(full.offer(invitee.announce("later still"))).isEqualTo(Verdict.ACCEPTED);
        assertThat(other.offer(invitee.head())).isEqualTo(Verdict.ACCEPTED);
        assertThat(full.digest()).isEqualTo(other.digest());
    }

    /** A revocation may take back the checkpoint that named an entry far after the one before. */
    @Test
    void ledgersAgreeOnAnEntryTooFarFromARestoredCheckpoint() {
        Ledger other = new Ledger(NetworkId.of(start.wire()), quick, chief.id);
        Author invitee = invitee(other);
        for (int i = 0; i < LedgerLimits.MAX_ENTRIES_SINCE_CHECKPOINT + 10; i++) {
            full.offer(invitee.write(SOME_KIND, new byte[0]));
        }
        Entry named = invitee.announce("far");
        long cut = named.sequence();
        assertThat(full.offer(invitee.write(new Event.Checkpoint(List.of(cut), 0, 0))))
                .isEqualTo(Verdict.JUMPED);
        assertThat(full.offer(named)).isEqualTo(Verdict.ACCEPTED);
        Entry revocation = chief.write(new Event.Revoked(invitee.id, cut));
        assertThat(full.offer(revocation)).isEqualTo(Verdict.ACCEPTED);
        assertThat(other.offer(revocation)).isEqualTo(Verdict.ACCEPTED);
        invitee.feed.forEach(other::offer);
        assertThat(other.digest()).isEqualTo(full.digest());
        assertThat(other.view()).isEqualTo(full.view());
    }

    /** Both lack their predecessor, and are so far ahead that neither would ever be passed on. */
    @Test
    void forkFarBeyondTheHeadIsRefused() {
        foundWithTwoMembers();
        byte[] previous = new byte[Entry.noPrevious().length];
        random.nextBytes(previous);
        long far = 2 * LedgerLimits.MAX_ENTRIES_SINCE_CHECKPOINT;
        for (long cut = 1; cut <= 2; cut++) {
            Event revocation = new Event.Revoked(anna.id, cut);
            Entry entry = Entry.sign(
                    CRYPTO,
                    founder.keys.signing(),
                    founder.publicKey,
                    far,
                    previous,
                    founder.head().time(),
                    EventCodec.REVOKED,
                    EventCodec.encode(revocation));
            assertThat(ledger.offer(entry).isTaken()).isFalse();
        }
        assertThat(status(anna)).isEqualTo(MemberStatus.ALIVE);
        assertThat(ledger.takeProofs()).isEmpty();
    }

    @Test
    void anAuthorsTimeNeverGoesBack() {
        foundWithTwoMembers();
        anna.at(Author.START_MILLIS - 1);
        assertThat(ledger.offer(anna.next(SOME_KIND, new byte[0]))).isEqualTo(Verdict.TIME_WENT_BACK);
        anna.at(LATER);
        take(anna.write(SOME_KIND, new byte[0]));
    }

    @Test
    void membersAreBounded() {
        assertThat(full.offer(start)).isEqualTo(Verdict.ACCEPTED);
        PrivateKey32 key = PrivateKey32.random(random);
        for (int member = 1; member <= LedgerLimits.MAX_MEMBERS; member++) {
            Invite mine = inviteForMany(member / Invite.MAX_USES);
            Verdict expected = member < LedgerLimits.MAX_MEMBERS ? Verdict.ACCEPTED : Verdict.TOO_MANY_MEMBERS;
            assertThat(full.offer(new Author(quick, random).join(mine, key))).isEqualTo(expected);
        }
        assertThat(full.records()).hasSize(LedgerLimits.MAX_MEMBERS);
    }

    /** The first one holds all of a feed, the second one what its checkpoint leaves. */
    private void assertBothTake(Author author, Ledger other, Entry checkpoint) {
        assertThat(full.offer(checkpoint)).isEqualTo(Verdict.ACCEPTED);
        assertThat(other.offer(checkpoint)).isEqualTo(Verdict.JUMPED);
        Entry next = author.announce("later");
        assertThat(full.offer(next)).isEqualTo(Verdict.ACCEPTED);
        assertThat(other.offer(next)).isEqualTo(Verdict.ACCEPTED);
        assertThat(full.digest()).isEqualTo(other.digest());
        assertThat(full.view()).isEqualTo(other.view());
    }

    private Author invitee(Ledger other) {
        Author invitee = new Author(quick, random);
        PrivateKey32 key = PrivateKey32.random(random);
        Entry admission = invitee.join(inviteForMany(1), key);
        for (Ledger each : List.of(full, other)) {
            assertThat(each.offer(start)).isEqualTo(Verdict.ACCEPTED);
            assertThat(each.offer(admission)).isEqualTo(Verdict.ACCEPTED);
        }
        return invitee;
    }

    @Test
    void releasedEntriesDoNotCountTowardsTheLimit() {
        Ledger other = new Ledger(NetworkId.of(start.wire()), quick, chief.id);
        Author invitee = invitee(other);
        while (invitee.feed.size() < LedgerLimits.MAX_ENTRIES_SINCE_CHECKPOINT) {
            assertThat(full.offer(invitee.write(SOME_KIND, new byte[0]))).isEqualTo(Verdict.ACCEPTED);
        }
        assertBothTake(invitee, other, invitee.write(new Event.Checkpoint(List.of(), 0, 0)));
    }

    @Test
    void checkpointMayBeDatedBeforeTheEntriesItReleases() {
        Ledger other = new Ledger(NetworkId.of(start.wire()), quick, chief.id);
        Author invitee = invitee(other).at(LATER);
        assertThat(full.offer(invitee.write(SOME_KIND, new byte[0]))).isEqualTo(Verdict.ACCEPTED);
        invitee.at(Author.START_MILLIS);
        assertBothTake(invitee, other, invitee.write(new Event.Checkpoint(List.of(), 0, 0)));
    }
}
