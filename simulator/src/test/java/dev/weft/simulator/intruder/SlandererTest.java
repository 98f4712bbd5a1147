package dev.weft.simulator.intruder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.StandInCrypto;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.ledger.Author;
import dev.weft.controlplane.ledger.event.Event.Checkpoint;
import dev.weft.controlplane.ledger.event.Event.Incarnation;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.controlplane.nodeplane.core.Phase;
import dev.weft.controlplane.nodeplane.wire.Message.Gossip;
import dev.weft.controlplane.nodeplane.wire.Message.Ping;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member that accuses every incarnation of another. */
class SlandererTest extends BadInput {
    @Override
    Crypto crypto() {
        return new StandInCrypto();
    }

    @Test
    @Tag("slow")
    void endlesslyAccusedNodeStaysAlive() {
        // Its own time runs as fast as it likes.
        for (int i = 0; i < LedgerLimits.MAX_ENTRIES_PER_HOUR + 500; i++) {
            millis += 10;
            Incarnation life = core.ledger().record(self).orElseThrow().incarnation();
            anna.author.at(Author.START_MILLIS + millis + 1_000L * i);
            core.receive(seal(new Gossip(0), anna.author.suspect(life)), anna.address, now());
            if (i % 1_000 == 0) {
                // Otherwise its further accusations would be refused.
                Entry checkpoint = anna.author.write(new Checkpoint(List.of(), 0, 0));
                core.receive(seal(new Gossip(0), checkpoint), anna.address, now());
            }
            if (core.nextWakeMillis() <= millis) {
                core.wake(now());
            }
            core.takeStep();
        }
        assertThat(core.phase()).isEqualTo(Phase.RUNNING);
        millis += 1_000;
        core.wake(now());
        assertThat(core.ledgerView().member(self).orElseThrow().status()).isEqualTo(MemberStatus.ALIVE);
    }

    @Test
    void aVerdictThatArrivesWithACheckpointIsCheckedLikeAnyOther() throws MalformedException {
        Puppet boris = new Puppet(crypto, network, random, 2);
        InviteToken token = invite(1);
        boris.author.join(token.invite(), token.key());
        core.receive(boris.introduce(self, controlKey), boris.address, now());
        Entry announced = boris.author.announce("boris");
        core.receive(boris.seal(self, controlKey, new Gossip(0), announced), boris.address, now());
        core.takeStep();
        anna.author.announce("never heard");
        Entry suspicion = anna.author.suspect(Author.lifeOf(announced));
        Entry verdict = anna.author.declareDead(Author.lifeOf(announced), suspicion);
        Entry checkpoint =
                anna.author.write(new Checkpoint(List.of(2L, suspicion.sequence(), verdict.sequence()), 0, 0));

        core.receive(seal(new Gossip(0), checkpoint, suspicion, verdict), anna.address, now());
        core.wake(now());

        assertThat(core.ledgerView().member(boris.author.id).orElseThrow().status())
                .isEqualTo(MemberStatus.DEAD);
        assertThat(core.shownView().member(boris.author.id).orElseThrow().status())
                .isNotEqualTo(MemberStatus.DEAD);
        assertThat(core.takeStep().sends())
                .filteredOn(send -> send.address().equals(boris.address))
                .anyMatch(send -> boris.open(send.datagram(), controlKey) instanceof Ping);
    }
}
