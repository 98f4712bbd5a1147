package dev.weft.controlplane.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Role;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.ledger.event.Event.RoleSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A newcomer fetches the ledger in parts, and falls silent for good if a part makes it believe that it is out. */
class NewcomerRolesTest extends LedgerStory {
    private final Author newcomer = new Author(CRYPTO, random);

    @Test
    void demotionOfAnAncestorWithoutTheLaterPromotionDoesNotExpelIt() {
        Entry annaJoins = joins(anna, founder);
        Entry demotion = founder.write(new RoleSet(anna.id, Role.MEMBER, 1, List.of()));
        Entry promotion = founder.write(new RoleSet(anna.id, Role.ADMIN, 2, List.of()));
        List<Entry> firstPart = List.of(genesis, annaJoins, joins(boris, anna), joins(newcomer, boris), demotion);
        Ledger own = new Ledger(network, CRYPTO, newcomer.id);

        for (Entry entry : firstPart) {
            assertThat(List.of(own.offer(entry), ledger.offer(entry))).containsOnly(Verdict.ACCEPTED);
        }

        assertThat(ledger.overruledBy(newcomer.id)).as("for another member").isPresent();
        assertThat(own.overruledBy(newcomer.id)).isEmpty();

        assertThat(own.offer(promotion)).isEqualTo(Verdict.ACCEPTED);
        assertThat(own.overruledBy(newcomer.id)).isEmpty();
        assertThat(own.record(boris.id)).isPresent();
    }

    private Entry joins(Author invitee, Author inviter) {
        PrivateKey32 key = PrivateKey32.random(random);
        Invite asAdmin = inviter.invite(network, key, true, LATER, 1);
        return invitee.join(asAdmin, key);
    }
}
