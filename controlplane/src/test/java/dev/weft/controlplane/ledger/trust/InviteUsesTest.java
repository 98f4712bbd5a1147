package dev.weft.controlplane.ledger.trust;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Plain;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.Pruning;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.ledger.Author;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.LedgerStory;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.ledger.Replay;
import dev.weft.controlplane.ledger.Verdict;
import dev.weft.controlplane.ledger.event.Event.InviteWithdrawn;
import dev.weft.controlplane.ledger.inquiry.Explanation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** More machines join with an invite than it has uses. */
class InviteUsesTest extends LedgerStory {
    private final Invite forOne = founder.invite(network, inviteKey, true, LATER, 1);

    private Author invitee(long afterMillis) {
        Author invitee = new Author(CRYPTO, random);
        invitee.at(Author.START_MILLIS + afterMillis).join(forOne, inviteKey);
        return invitee;
    }

    @Test
    void inviteeAfterTheLastUseIsRefused() {
        Author first = invitee(10);
        take(genesis, first.head());
        Author second = invitee(20);
        assertThat(ledger.offer(second.head())).isEqualTo(Verdict.INVITE_USED_UP);
        assertThat(ledger.usedUpBefore(second.head())).contains(first.head());
        assertThat(ledger.feeds().authors()).containsExactlyInAnyOrder(founder.id, first.id);
    }

    @Test
    void surplusInviteeIsVoidWithItsEntriesAndInvitees() {
        take(genesis, founder.announce("founder"));
        Author late = invitee(20);
        take(late.head(), late.announce("late"), late.suspect(life(founder)));
        PrivateKey32 key = PrivateKey32.random(random);
        Author friend = new Author(CRYPTO, random);
        take(friend.join(late.invite(network, key, false, LATER, 1), key));
        assertThat(status(founder)).isEqualTo(MemberStatus.SUSPECT);

        Author early = invitee(10);
        take(early.head());
        assertThat(status(founder)).isEqualTo(MemberStatus.ALIVE);
        assertThat(ledger.records()).extracting(NodeRecord::id).containsExactlyInAnyOrder(founder.id, early.id);
        assertThat(ledger.overruledBy(late.id)).contains(early.head());
        assertThat(ledger.overruledBy(friend.id)).contains(early.head());
        assertThat(ledger.inviteesUpTo(early.head())).containsExactly(early.head());
        assertThat(ledger.offer(late.announce("later"))).isEqualTo(Verdict.AUTHOR_REVOKED);

        LedgerCopy copy = Plain.ledger(founder.id, ledger.view(), ledger.feeds().entries(), ledger.outcasts());
        assertThat(Explanation.ofOutcast(copy, late.id.toString()).orElse(""))
                .contains("joined earlier and took its last use");
    }

    @Test
    void surplusInviteeCountsOnceAnEarlierOneIsVoid() {
        take(genesis);
        Author late = invitee(20);
        Author early = invitee(10);
        take(late.head(), early.head());
        assertThat(ledger.record(late.id)).isEmpty();
        take(founder.write(new InviteWithdrawn(forOne.inviteKey(), 1, 1, List.of(late.id))));
        assertThat(ledger.view().member(late.id)).isPresent();
        assertThat(ledger.view().member(early.id)).isEmpty();
    }

    @Test
    @Tag("slow")
    void theOrderDoesNotMatter() {
        Invite forThree = founder.invite(network, inviteKey, true, LATER, 3);
        List<Entry> all = new ArrayList<>(List.of(genesis));
        for (int i = 0; i < 3 * InviteUses.MAX_SURPLUS; i++) {
            Author invitee = new Author(CRYPTO, random);
            all.add(invitee.at(Author.START_MILLIS + i / 2).join(forThree, inviteKey));
            all.add(invitee.announce("invitee " + i));
            PrivateKey32 key = PrivateKey32.random(random);
            all.add(new Author(CRYPTO, random).join(invitee.invite(network, key, false, LATER, 1), key));
        }
        View view = Replay.view(network, CRYPTO, founder.id, all);
        assertThat(view.members()).hasSize(1 + 2 * 3);
        for (int i = 0; i < 20; i++) {
            Collections.shuffle(all, random);
            assertThat(Replay.view(network, CRYPTO, founder.id, all)).isEqualTo(view);
        }
    }

    @Test
    void heldSurplusInviteesAreBounded() {
        take(genesis);
        List<Author> invitees = new ArrayList<>();
        int tooMany = 5;
        for (int i = 0; i < 1 + InviteUses.MAX_SURPLUS + tooMany; i++) {
            Author invitee = invitee(1_000 - i);
            take(invitee.head());
            invitees.add(invitee);
        }
        List<Author> forgotten = invitees.subList(0, tooMany);
        assertThat(ledger.takeForgotten())
                .containsExactlyElementsOf(forgotten.stream()
                        .map(invitee -> Pruning.all(invitee.id))
                        .toList());
        assertThat(invitees)
                .allSatisfy(invitee ->
                        assertThat(ledger.feeds().holds(invitee.head())).isEqualTo(!forgotten.contains(invitee)));
        assertThat(ledger.offer(invitees.get(0).head())).isEqualTo(Verdict.INVITE_USED_UP);
    }

    @Test
    void surplusNodeNeverForgetsItsOwnAdmission() {
        Author self = invitee(2_000);
        Ledger own = new Ledger(network, CRYPTO, self.id);
        List.of(self.head(), genesis)
                .forEach(entry -> assertThat(own.offer(entry)).isEqualTo(Verdict.ACCEPTED));
        for (int i = 0; i < 3 * InviteUses.MAX_SURPLUS; i++) {
            assertThat(own.offer(invitee(1_000 - i).head())).isEqualTo(Verdict.ACCEPTED);
            assertThat(own.overruledBy(self.id)).isPresent();
        }
    }
}
