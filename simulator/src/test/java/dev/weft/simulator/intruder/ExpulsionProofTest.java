package dev.weft.simulator.intruder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.Verdict;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.controlplane.nodeplane.admission.ExpulsionProof;
import dev.weft.controlplane.nodeplane.admission.IntroductionHandler;
import dev.weft.controlplane.nodeplane.step.Step;
import dev.weft.controlplane.nodeplane.wire.Message.Refused;
import dev.weft.controlplane.nodeplane.wire.Packet;
import dev.weft.controlplane.nodeplane.wire.SealedDatagrams;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A node was revoked before it had synced. It does not know its chain of inviters, so the founder's entry alone would
 * not convince it (seed 940950 of the simulator).
 */
class ExpulsionProofTest extends BadInput {
    private static final int ANSWERS = 8;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 6})
    void revokedNodeWithAnEmptyLedgerGetsTheWholeProof(int between) throws MalformedException {
        Puppet last = newcomersAfter(between).get(between);
        core.sign(new TrustChange.Revoke(last.author.id), now());
        assertLearnsOfItsRemoval(last);
    }

    /** None of its chain of inviters counts, and all of them may be gone (seed 1721393). */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 6})
    void inviteeOfARevokedMemberGetsTheProofToo(int between) throws MalformedException {
        List<Puppet> chain = newcomersAfter(between);
        core.sign(new TrustChange.Revoke(chain.get(0).author.id, OptionalLong.of(1), Readmissions.NONE), now());
        assertThat(core.ledger().record(chain.get(between).author.id)).isEmpty();
        assertLearnsOfItsRemoval(chain.get(between));
    }

    private void assertLearnsOfItsRemoval(Puppet last) throws MalformedException {
        core.takeStep();
        Ledger ignorant = new Ledger(network, crypto, last.author.id);
        Entry admission = last.author.feed.get(0);
        ignorant.offer(admission);
        boolean sees = false;
        for (int i = 0; i < ANSWERS && !sees; i++) {
            millis += IntroductionHandler.ANSWER_PERIOD_MILLIS;
            core.receive(last.introduce(self, controlKey), last.address, now());
            List<Step.Send> answers = core.takeStep().sends().stream()
                    .filter(send -> send.address().equals(last.address))
                    .toList();
            assertThat(answers).hasSize(1);
            byte[] datagram = answers.get(0).datagram();
            assertThat(datagram.length).isLessThanOrEqualTo(SealedDatagrams.MAX_DATAGRAM_BYTES);
            Packet packet = last.openPacket(datagram, controlKey);
            assertThat(packet.message()).isInstanceOf(Refused.class);
            for (byte[] wire : packet.entries()) {
                Entry entry = Entry.decode(wire, LedgerLimits.MAX_ENTRY_BYTES);
                Verdict verdict = ignorant.offer(entry);
                sees |= verdict.isEarly() && ignorant.isRevocationOf(last.author.id, entry, List.of());
                sees |= ignorant.overruledBy(last.author.id).isPresent();
            }
        }
        assertThat(sees).isTrue();
    }

    /** An isolated node tries one dead member per second, and may need many tries to find one that runs. */
    @Test
    void refusedMemberAsksTheSamePeerForTheNextPart() {
        core.receive(seal(new Refused("revoked")), anna.address, now());
        assertThat(introductions()).isZero();
        for (int i = 0; i < 3; i++) {
            millis += ExpulsionProof.PART_MILLIS;
            core.wake(now());
            assertThat(introductions()).isEqualTo(i == 0 ? 1 : 0);
        }
    }

    private long introductions() {
        return core.takeStep().sends().stream()
                .filter(send -> send.address().equals(anna.address))
                .filter(send -> send.datagram()[1] == SealedDatagrams.INTRODUCTION)
                .count();
    }

    /** The founder invites one, who invites another one, and so on. */
    private List<Puppet> newcomersAfter(int between) throws MalformedException {
        InviteToken token =
                InviteToken.parse(core.invite(new InviteRequest(Duration.ofHours(1), 1, true), now()), crypto);
        Invite invite = token.invite();
        PrivateKey32 key = token.key();
        List<Puppet> chain = new ArrayList<>();
        for (int i = 0; i <= between; i++) {
            Puppet next = new Puppet(crypto, network, random, 10 + i);
            next.author.join(invite, key);
            core.receive(next.introduce(self, controlKey), next.address, now());
            assertThat(core.ledger().record(next.author.id)).isPresent();
            key = PrivateKey32.random(random);
            invite = next.author.invite(network, key, true, token.invite().expiresAtMillis(), 1);
            chain.add(next);
        }
        core.takeStep();
        return chain;
    }
}
