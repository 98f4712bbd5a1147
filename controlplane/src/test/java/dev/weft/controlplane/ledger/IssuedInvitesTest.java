package dev.weft.controlplane.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Plain;
import dev.weft.controlplane.Uncounted;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.inquiry.Invites;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class IssuedInvitesTest extends LedgerStory {
    /** Scrapes and previews list the invites, and a copy without its entries cannot be replayed. */
    @Test
    void listingTheInvitesNeedsNoReplay() {
        take(genesis, founder.write(new Event.InviteIssued(invite)), anna.join(invite, inviteKey));
        LedgerCopy copy = ledger.copy();
        Instant now = Instant.ofEpochMilli(Author.START_MILLIS);
        List<Invites.Item> replayed =
                Invites.of(Plain.ledger(copy.self(), copy.view(), copy.entries(), copy.outcasts()), now);
        LedgerCopy bare =
                new LedgerCopy(copy.self(), copy.view(), List.of(), copy.outcasts(), Uncounted.NONE, copy.invites());
        assertThat(Invites.of(bare, now)).hasSize(1).isEqualTo(replayed);
    }
}
