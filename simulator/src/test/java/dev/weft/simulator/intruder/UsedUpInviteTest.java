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

/** A member signs admissions of further identities with the invite that it came by itself. */
class UsedUpInviteTest extends BadInput {
    private static final int ANSWERS = 8;

    private int puppets = 1;

    private Puppet guest(InviteToken token, long afterMillis) {
        Puppet guest = new Puppet(crypto, network, random, ++puppets);
        guest.author.at(Author.START_MILLIS + afterMillis).join(token.invite(), token.key());
        return guest;
    }

    @Test
    void whoIsBeyondTheUsesOfItsInviteIsNotListenedTo() throws MalformedException {
        InviteToken token = invite(1);
        Puppet mallory = guest(token, 0);
        core.receive(mallory.introduce(self, controlKey), mallory.address, now());

        Puppet second = guest(token, 100_000);
        core.receive(mallory.seal(self, controlKey, new Gossip(0), second.author.head()), mallory.address, now());
        assertThat(core.ledger().record(second.author.id)).isEmpty();
        core.takeStep();

        Entry accusation = second.author.suspect(
                core.ledger().record(anna.author.id).orElseThrow().incarnation());
        assertDropped(DropReason.UNKNOWN_SENDER, second.seal(self, controlKey, new Gossip(0), accusation));
        assertThat(core.ledgerView().member(anna.author.id).orElseThrow().status())
                .isEqualTo(MemberStatus.ALIVE);
    }

    /** As when two halves of a network have let in somebody each with the last use. */
    @Test
    void whoIsPutOutByAnEarlierAdmissionIsToldUntilItSeesThat() throws MalformedException {
        InviteToken token = invite(3);
        Puppet late = guest(token, 900);
        core.receive(late.introduce(self, controlKey), late.address, now());
        assertThat(core.ledger().record(late.author.id)).isPresent();
        for (int i = 0; i < 3; i++) {
            core.receive(seal(new Gossip(0), guest(token, 100 + i).author.head()), anna.address, now());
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
    void whoeverMakesGuestsWithoutEndDoesNotFillTheStore() throws MalformedException {
        InviteToken token = invite(1);
        List<Pruning> dropped = new ArrayList<>();
        int guests = 50;
        for (int i = 0; i < guests; i++) {
            core.receive(seal(new Gossip(0), guest(token, 1_000 - i).author.head()), anna.address, now());
            dropped.addAll(core.takeStep().prunings());
        }
        assertThat(core.ledger().records()).hasSize(3);
        assertThat(dropped).hasSize(guests - 1 - 16);
    }
}
