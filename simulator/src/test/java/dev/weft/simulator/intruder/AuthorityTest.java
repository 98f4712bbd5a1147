package dev.weft.simulator.intruder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.ledger.event.Event.InviteIssued;
import dev.weft.controlplane.nodeplane.wire.Message.Gossip;
import org.junit.jupiter.api.Test;

class AuthorityTest extends BadInput {
    /** Otherwise the thief of a token could keep it valid. */
    @Test
    void forgedCopyOfAnInviteDoesNotPreventItsWithdrawal() throws MalformedException {
        Invite invite = invite(1).invite();
        Invite widened = new Invite(
                network, invite.inviter(), invite.inviteKey(), true, invite.expiresAtMillis(), 9, invite.signature());
        Invite annas = new Invite(
                network,
                anna.author.publicKey,
                invite.inviteKey(),
                false,
                invite.expiresAtMillis(),
                1,
                invite.signature());
        assertTaken(seal(
                new Gossip(0),
                anna.author.write(new InviteIssued(widened)),
                anna.author.write(new InviteIssued(annas))));
        assertThat(core.ledger().feeds().headSequence(anna.author.id)).isEqualTo(4);
        assertThat(core.sign(new TrustChange.Withdraw(invite.name()), now()).staying())
                .isZero();
        assertThat(core.ledger().withdrawal(invite)).isPresent();
    }
}
