package dev.weft.controlplane.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.ledger.event.Event.Admission;
import dev.weft.controlplane.ledger.event.Event.InviteIssued;
import dev.weft.controlplane.ledger.event.Event.InviteWithdrawn;
import dev.weft.controlplane.ledger.event.Event.Revoked;
import dev.weft.controlplane.ledger.event.EventCodec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;

/** No honest machine signs two admissions: its key is made for one. A node that does is expelled and gains nothing. */
class SecondAdmissionTest extends LedgerStory {
    private final PrivateKey32 annasKey = PrivateKey32.random(random);
    private final PrivateKey32 herOwnKey = PrivateKey32.random(random);
    private final PrivateKey32 plainKey = PrivateKey32.random(random);
    private final Author carl = new Author(CRYPTO, random);
    private final List<Entry> all = new ArrayList<>();
    private Invite herOwn = invite;

    /** The founder invited anna, an admin, who invited carl. */
    private void grow() {
        Invite forAnna = founder.invite(network, annasKey, true, LATER, 1);
        add(genesis, founder.announce("founder"), founder.write(new InviteIssued(forAnna)));
        add(anna.join(forAnna, annasKey), anna.announce("anna"));
        herOwn = anna.invite(network, herOwnKey, true, LATER, 5);
        add(anna.write(new InviteIssued(herOwn)), carl.join(herOwn, herOwnKey), carl.announce("carl"));
    }

    private void add(Entry... entries) {
        all.addAll(List.of(entries));
        take(entries);
    }

    /** One that comes before the first one in the order of hashes. */
    private Entry again(Author author, Invite with, PrivateKey32 key) {
        byte[] proven = with.admissionBytes(author.publicKey, author.controlKey(), author.wireguardKey());
        Admission event = new Admission(with, author.controlKey(), author.wireguardKey(), CRYPTO.sign(key, proven));
        long time = HybridTime.of(Author.START_MILLIS);
        Entry second;
        do {
            second = Entry.sign(
                    CRYPTO,
                    author.keys.signing(),
                    author.publicKey,
                    1,
                    Entry.noPrevious(),
                    time++,
                    EventCodec.ADMISSION,
                    EventCodec.encode(event));
        } while (Long.compareUnsigned(second.shortHash(), author.feed.get(0).shortHash()) > 0);
        return second;
    }

    private void assertAllAgree() {
        for (int i = 0; i < 40; i++) {
            Collections.shuffle(all, random);
            if (i % 2 == 0) {
                // The founder's revocations and withdrawals arrive before any admission.
                all.sort(Comparator.comparing(entry -> !entry.author().equals(founder.id)));
                all.subList(0, founder.feed.size()).sort(Comparator.comparingLong(Entry::sequence));
            }
            Ledger other = new Ledger(network, CRYPTO, founder.id);
            for (int round = 0; round < all.size(); round++) {
                all.forEach(other::offer);
            }
            assertThat(other.view()).isEqualTo(ledger.view());
            assertThat(other.digest()).isEqualTo(ledger.digest());
        }
    }

    @Test
    void memberThatReadmitsItselfIsExpelled() {
        grow();
        Entry second = again(anna, herOwn, herOwnKey);
        all.add(second);
        assertThat(ledger.offer(second)).isEqualTo(Verdict.FORK);
        assertThat(status(anna)).isEqualTo(MemberStatus.REVOKED);
        assertThat(ledger.view().member(carl.id)).isEmpty();
        assertAllAgree();
    }

    @Test
    void aRevokedAdminDoesNotComeBackByItsOwnInvite() {
        grow();
        add(founder.write(new Revoked(anna.id, anna.feed.size())));
        Entry second = again(anna, herOwn, herOwnKey);
        all.add(second);
        assertThat(ledger.offer(second)).isEqualTo(Verdict.FORK);
        assertThat(status(anna)).isEqualTo(MemberStatus.REVOKED);
        assertAllAgree();
    }

    @Test
    void ledgersAgreeOnAdmissionsWithConflictingRoles() {
        grow();
        Entry second = again(anna, founder.invite(network, plainKey, false, LATER, 1), plainKey);
        all.add(second);
        assertThat(ledger.offer(second)).isEqualTo(Verdict.FORK);
        assertAllAgree();
    }

    /** In the order in which they are on the disk; an entry that is "not allowed" there would be a damaged store. */
    @Test
    void secondAdmissionDoesNotMakeTheStoreLookDamaged() {
        grow();
        all.add(again(anna, founder.invite(network, plainKey, false, LATER, 1), plainKey));
        all.sort(Comparator.comparing(Entry::author).thenComparingLong(Entry::sequence));
        for (int i = 0; i < 40; i++) {
            assertThat(new Ledger(network, CRYPTO, founder.id).load(all).values())
                    .doesNotContain(Verdict.INVITER_NOT_ADMIN);
            Collections.shuffle(all, random);
        }
    }

    @Test
    void ledgersAgreeWhenOneOrBothInvitesAreWithdrawn() {
        grow();
        Invite plain = founder.invite(network, plainKey, false, LATER, 1);
        Entry second = again(anna, plain, plainKey);
        all.add(second);
        assertThat(ledger.offer(second)).isEqualTo(Verdict.FORK);
        add(founder.write(new InviteWithdrawn(plain.inviteKey(), 1, 1, List.of())));
        assertThat(status(anna)).isEqualTo(MemberStatus.REVOKED);
        assertAllAgree();
        add(founder.write(new InviteWithdrawn(
                ((Admission) EventCodec.decode(anna.feed.get(0))).invite().inviteKey(), 1, 1, List.of())));
        assertThat(ledger.overruledBy(anna.id)).isPresent();
        assertAllAgree();
    }

    @Test
    void theFounderHasNoAdmission() {
        grow();
        assertThat(ledger.offer(again(founder, herOwn, herOwnKey))).isEqualTo(Verdict.NO_ADMISSION);
        assertThat(status(founder)).isEqualTo(MemberStatus.ALIVE);
    }
}
