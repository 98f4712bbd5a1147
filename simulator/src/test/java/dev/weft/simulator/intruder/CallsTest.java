package dev.weft.simulator.intruder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.controlplane.nodeplane.admission.Calling;
import dev.weft.controlplane.nodeplane.admission.MissedMembers;
import dev.weft.controlplane.nodeplane.step.DropReason;
import dev.weft.controlplane.nodeplane.step.Step;
import dev.weft.controlplane.nodeplane.wire.Calls;
import dev.weft.controlplane.nodeplane.wire.Introduction;
import dev.weft.controlplane.nodeplane.wire.Message;
import dev.weft.controlplane.nodeplane.wire.SealedDatagrams;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Whom a node answers when it is called, and whom it believes to have joined while it was away. */
class CallsTest extends BadInput {
    private static final long DAY_MILLIS = 86_400_000;

    private final Calls calls = new Calls(crypto, network);
    private final Puppet bert = new Puppet(crypto, network, random, 2);
    private long number;

    @Test
    void memberGetsOneAnswerThatIsShorterThanItsCall() {
        byte[] call = call(anna, 0);

        assertThat(answersTo(call)).singleElement().satisfies(answer -> {
            assertThat(answer.address()).isEqualTo(bert.address);
            assertThat(answer.datagram()).hasSizeLessThan(call.length).startsWith(1, SealedDatagrams.INTRODUCTION);
        });
        assertIgnored(call);
        byte[] longest = new Introduction(new byte[LedgerLimits.MAX_ENTRY_BYTES], Long.MAX_VALUE).encode();
        assertThat(anna.introduce(self, controlKey, longest)).hasSizeLessThanOrEqualTo(Calls.BYTES);
    }

    @Test
    void strangersTheRevokedAndOldCallsGetNoAnswer() {
        Calls.Call annas = new Calls.Call(anna.author.head().authorKey(), now().wallMillis(), 0);
        assertIgnored(call(bert, 0));
        assertIgnored(calls.write(annas, bert.author.keys.signing()));
        assertIgnored(new Calls(crypto, new NetworkId(1, 2)).write(annas, anna.author.keys.signing()));
        assertIgnored(calls.write(new Calls.Call(genesis.authorKey(), now().wallMillis(), 0), keys.signing()));
        assertIgnored(call(anna, -Calling.MAX_AGE_MILLIS - 1));
        assertIgnored(call(anna, Calling.MAX_AGE_MILLIS + 1));
        assertThat(answersTo(Arrays.copyOf(call(anna, 0), Calls.BYTES - 1))).isEmpty();

        sign(new TrustChange.Revoke(anna.author.id, OptionalLong.empty(), Readmissions.NONE));
        assertIgnored(call(anna, 0));
    }

    @Test
    void checksOfSignaturesAreLimited() {
        for (int i = 0; i < Calling.MAX_CHECKS_PER_SECOND; i++) {
            assertThat(answersTo(call(anna, 0))).hasSize(1);
        }
        assertIgnored(call(anna, 0));
        millis += 1_000;
        assertThat(answersTo(call(anna, 0))).hasSize(1);
    }

    @Test
    void missedEntryMakesAContactForAMinute() throws MalformedException {
        joinYesterday(invite(1));

        assertThat(isHeardAfter(bert, anna.author.announce("later"))).isTrue();
        assertThat(core.ledger().record(bert.author.id)).isEmpty();
        millis += MissedMembers.CONTACT_MILLIS;
        assertThat(isHeard(bert)).isFalse();
    }

    @Test
    void expiredTokenGainsNothingWithoutAMissedEntry() throws MalformedException {
        joinYesterday(invite(1));
        Entry held = anna.author.head();
        Entry missed = anna.author.announce("later");
        byte[] forged = missed.wire().clone();
        forged[forged.length - 1]++;

        assertThat(isHeardAfter(bert, held)).isFalse();
        assertThat(isHeardAfter(bert, Entry.decode(forged, forged.length))).isFalse();
        assertThat(isHeardAfter(bert, bert.author.next(missed.kind(), missed.body())))
                .isFalse();
        assertThat(isHeardAfter(bert, anna.author.next(EventCodec.REVOKED, missed.body())))
                .as("refusals show this kind")
                .isFalse();
        assertTaken(seal(new Message.Gossip(0)));
        assertThat(isHeardAfter(bert, missed)).as("its author is within reach").isFalse();
    }

    @Test
    void entriesThatWerePrunedOrAreOfTheRevokedWereNotMissed() throws MalformedException {
        Entry released = anna.author.announce("earlier");
        assertTaken(seal(new Message.Gossip(0), anna.author.write(new Event.Checkpoint(List.of(2L)))));
        joinYesterday(invite(1));
        assertThat(core.ledger().feeds().base(anna.author.id)).isGreaterThan(released.sequence());
        assertThat(core.ledger().feeds().holds(released)).isFalse();
        assertThat(isHeardAfter(bert, released)).isFalse();

        sign(new TrustChange.Revoke(anna.author.id, OptionalLong.empty(), Readmissions.NONE));
        assertThat(isHeardAfter(bert, anna.author.announce("later"))).isFalse();
    }

    @Test
    void missedEntryGainsNothingWithoutAnInvite() throws MalformedException {
        InviteToken withdrawn = invite(1);
        Invite open = invite(1).invite();
        sign(new TrustChange.Withdraw(withdrawn.invite().name()));
        joinYesterday(withdrawn);
        Entry missed = anna.author.announce("later");
        assertThat(isHeardAfter(bert, missed)).isFalse();

        PrivateKey32 key = PrivateKey32.random(random);
        for (Invite invite : List.of(open, bert.author.invite(network, key, false, open.expiresAtMillis(), 1))) {
            Puppet stranger = new Puppet(crypto, network, random, 3);
            stranger.author.join(invite, key);
            assertThat(isHeardAfter(stranger, missed)).isFalse();
        }
    }

    @Test
    void unknownInviterCountsOnceItsAdmissionWasShown() throws MalformedException {
        InviteToken token = invite(1);
        joinYesterday(token);
        Puppet carl = new Puppet(crypto, network, random, 3);
        PrivateKey32 key = PrivateKey32.random(random);
        Entry admission = carl.author.join(
                bert.author.invite(network, key, false, token.invite().expiresAtMillis(), 1), key);
        Entry missed = anna.author.announce("later");
        assertThat(isHeardAfter(carl, missed)).isFalse();

        answersTo(carl.introduce(
                self,
                controlKey,
                new Introduction(admission.wire(), 1, bert.author.head().wire()).encode()));

        assertThat(isHeardAfter(carl, missed)).isTrue();
    }

    @Test
    void replayedRefusalDrawsNoCredentialsToAnotherAddress() {
        byte[] refusal = seal(new Message.Refused("invite-expired"));
        anna.restart(100);
        assertTaken(seal(new Message.Gossip(0)));

        assertThat(answersTo(refusal)).noneMatch(send -> send.datagram()[1] == SealedDatagrams.INTRODUCTION);
        core.receive(refusal, anna.address, now());
        assertThat(core.takeStep().sends()).anyMatch(send -> send.datagram()[1] == SealedDatagrams.INTRODUCTION);
    }

    private void sign(TrustChange change) {
        core.sign(change, now());
        core.takeStep();
    }

    private void joinYesterday(InviteToken token) {
        bert.author.join(token.invite(), token.key());
        millis += DAY_MILLIS;
    }

    private boolean isHeardAfter(Puppet puppet, Entry news) {
        answersTo(puppet.introduce(
                self,
                controlKey,
                new Introduction(puppet.author.head().wire(), 1)
                        .withNews(news.wire())
                        .encode()));
        return isHeard(puppet);
    }

    private boolean isHeard(Puppet puppet) {
        return !answersTo(puppet.seal(self, controlKey, new Message.Ping(number++, 0)))
                .isEmpty();
    }

    private byte[] call(Puppet caller, long aheadMillis) {
        PrivateKey32 key = caller.author.keys.signing();
        return calls.write(
                new Calls.Call(crypto.signingPublicKey(key), now().wallMillis() + aheadMillis, number++), key);
    }

    private void assertIgnored(byte[] call) {
        assertThat(answersTo(call)).isEmpty();
        assertDropped(DropReason.CALL_IGNORED, call);
    }

    private List<Step.Send> answersTo(byte[] datagram) {
        core.receive(datagram, bert.address, now());
        return core.takeStep().sends();
    }
}
