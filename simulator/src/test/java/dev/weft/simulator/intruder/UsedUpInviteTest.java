package dev.weft.simulator.intruder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.Pruning;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.ledger.Author;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.controlplane.nodeplane.admission.IntroductionHandler;
import dev.weft.controlplane.nodeplane.step.DropReason;
import dev.weft.controlplane.nodeplane.step.Step;
import dev.weft.controlplane.nodeplane.wire.Message.Gossip;
import dev.weft.controlplane.nodeplane.wire.Message.Refused;
import dev.weft.controlplane.nodeplane.wire.Packet;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A member uses the invite that it joined with to sign admissions for further identities. */
class UsedUpInviteTest extends BadInput {
    private static final int ANSWERS = 8;

    private int puppets = 1;

    private Puppet invitee(InviteToken token, long afterMillis) {
        Puppet invitee = new Puppet(crypto, network, random, ++puppets);
        invitee.author.at(Author.START_MILLIS + afterMillis).join(token.invite(), token.key());
        return invitee;
    }

    @Test
    void inviteeBeyondTheUseLimitIsIgnored() throws MalformedException {
        InviteToken token = invite(1);
        Puppet mallory = invitee(token, 0);
        core.receive(mallory.introduce(self, controlKey), mallory.address, now());

        Puppet second = invitee(token, 100_000);
        core.receive(mallory.seal(self, controlKey, new Gossip(0), second.author.head()), mallory.address, now());
        assertThat(core.ledger().record(second.author.id)).isEmpty();
        core.takeStep();

        Entry accusation = second.author.suspect(
                core.ledger().record(anna.author.id).orElseThrow().incarnation());
        assertDropped(DropReason.UNKNOWN_SENDER, second.seal(self, controlKey, new Gossip(0), accusation));
        assertThat(core.ledgerView().member(anna.author.id).orElseThrow().status())
                .isEqualTo(MemberStatus.ALIVE);
    }

    /** As when both halves of a split network have admitted a node with the invite's last use. */
    @Test
    void inviteeDisplacedByEarlierAdmissionsGetsTheProof() throws MalformedException {
        InviteToken token = invite(3);
        Puppet late = invitee(token, 900);
        core.receive(late.introduce(self, controlKey), late.address, now());
        assertThat(core.ledger().record(late.author.id)).isPresent();
        for (int i = 0; i < 3; i++) {
            core.receive(seal(new Gossip(0), invitee(token, 100 + i).author.head()), anna.address, now());
        }
        assertThat(core.ledger().record(late.author.id)).isEmpty();
        core.takeStep();

        Ledger own = new Ledger(network, crypto, late.author.id);
        assertThat(own.offer(late.author.head()).isTaken()).isTrue();
        for (int i = 0; i < ANSWERS && own.overruledBy(late.author.id).isEmpty(); i++) {
            millis += IntroductionHandler.ANSWER_PERIOD_MILLIS;
            core.receive(late.introduce(self, controlKey), late.address, now());
            for (Step.Send send : core.takeStep().sends()) {
                if (send.address().equals(late.address)) {
                    Packet packet = late.openPacket(send.datagram(), controlKey);
                    assertThat(packet.message()).isEqualTo(new Refused("revoked"));
                    for (byte[] wire : packet.entries()) {
                        own.offer(Entry.decode(wire, LedgerLimits.MAX_ENTRY_BYTES));
                    }
                }
            }
        }
        assertThat(own.overruledBy(late.author.id)).isPresent();
    }

    @Test
    void endlessInviteesOfOneInviteDoNotFillTheStore() throws MalformedException {
        InviteToken token = invite(1);
        List<Pruning> dropped = new ArrayList<>();
        int invitees = 50;
        for (int i = 0; i < invitees; i++) {
            core.receive(seal(new Gossip(0), invitee(token, 1_000 - i).author.head()), anna.address, now());
            dropped.addAll(core.takeStep().prunings());
        }
        assertThat(core.ledger().records()).hasSize(3);
        assertThat(dropped).hasSize(invitees - 1 - 16);
    }
}
