package dev.weft.simulator.intruder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.controlplane.nodeplane.admission.Calling;
import dev.weft.controlplane.nodeplane.admission.MissedMembers;
import dev.weft.controlplane.nodeplane.wire.Calls;
import dev.weft.controlplane.nodeplane.wire.Introduction;
import dev.weft.controlplane.nodeplane.wire.Message;
import dev.weft.controlplane.nodeplane.wire.SealedDatagrams;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Whom a node answers when it is called, and whom it believes to have joined while it was away. */
class CallsTest extends Callers {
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
    void confirmationMakesAContactForAMinute() throws MalformedException {
        joinYesterday(invite(1));

        assertThat(isHeardAfter(bert, confirmation(anna, bert))).isTrue();
        assertThat(core.ledger().record(bert.author.id)).isEmpty();
        millis += MissedMembers.CONTACT_MILLIS;
        assertThat(isHeard(bert)).isFalse();
    }

    @Test
    void forgedOrHeldConfirmationGainsNothing() throws MalformedException {
        joinYesterday(invite(1));
        Entry confirmation = confirmation(anna, bert);
        byte[] forged = confirmation.wire().clone();
        forged[forged.length - 1]++;

        assertThat(isHeardAfter(bert, Entry.decode(forged, forged.length))).isFalse();
        assertTaken(seal(new Message.Gossip(0), confirmation));
        assertThat(isHeardAfter(bert, confirmation)).isFalse();
    }

    @Test
    void entriesThatWerePrunedOrAreOfTheRevokedWereNotMissed() throws MalformedException {
        Entry released = confirmation(anna, bert);
        assertTaken(seal(new Message.Gossip(0), anna.author.write(new Event.Checkpoint(List.of(2L), 0, 0))));
        joinYesterday(invite(1));
        assertThat(core.ledger().feeds().base(anna.author.id)).isGreaterThan(released.sequence());
        assertThat(core.ledger().feeds().holds(released)).isFalse();
        assertThat(isHeardAfter(bert, released)).isFalse();

        sign(new TrustChange.Revoke(anna.author.id, OptionalLong.empty(), Readmissions.NONE));
        assertThat(isHeardAfter(bert, confirmation(anna, bert))).isFalse();
    }

    @Test
    void confirmationGainsNothingWithoutAnInvite() throws MalformedException {
        InviteToken withdrawn = invite(1);
        Invite open = invite(1).invite();
        sign(new TrustChange.Withdraw(withdrawn.invite().name()));
        joinYesterday(withdrawn);
        Entry missed = confirmation(anna, bert);
        assertThat(isHeardAfter(bert, missed)).isFalse();

        PrivateKey32 key = PrivateKey32.random(random);
        for (Invite invite : List.of(open, bert.author.invite(network, key, false, open.expiresAtMillis(), 1))) {
            Puppet stranger = new Puppet(crypto, network, random, 3);
            stranger.author.join(invite, key);
            assertThat(isHeardAfter(stranger, confirmation(anna, stranger))).isFalse();
        }
    }

    @Test
    void unknownInviterCountsOnceItIsConfirmedItself() throws MalformedException {
        joinYesterday(invite(1));
        Puppet carl = invitedBy(bert);
        Entry bertsWord = confirmation(bert, carl);

        vouch(carl, bert);
        assertThat(isHeardAfter(carl, bertsWord))
                .as("both may come from one expired token")
                .isFalse();
        assertThat(isHeardAfter(carl, confirmation(anna, bert))).isFalse();
        assertThat(isHeardAfter(carl, bertsWord)).isTrue();

        millis += MissedMembers.CONTACT_MILLIS;
        sign(new TrustChange.Revoke(anna.author.id, OptionalLong.empty(), Readmissions.NONE));
        assertThat(isHeardAfter(carl, bertsWord)).isFalse();
    }

    @Test
    void refusalDrawsCredentialsOnlyToAnAddressThatWasCalled() {
        byte[] refusal = recordedRefusal();
        assertThat(drawsCredentials(refusal, bert.address)).isFalse();

        core.callAt(List.of(Endpoint.of(bert.address)), now());
        assertThat(drawsCredentials(refusal, bert.address)).isTrue();
        millis += 1_000;
        assertThat(drawsCredentials(refusal, bert.address)).isFalse();
    }

    @Test
    void capturedCallAndRecordedRefusalDrawOnlyOneIntroduction() {
        byte[] refusal = recordedRefusal();

        assertThat(answersTo(call(anna, 0))).hasSize(1);
        assertThat(drawsCredentials(refusal, bert.address)).isFalse();
    }

    @Test
    void expiredTokenGainsNothingWithNewerEntries() throws MalformedException {
        joinYesterday(invite(1));

        assertThat(isHeardAfter(bert, anna.author.announce("later"))).isFalse();
        assertThat(isHeardAfter(bert, confirmation(anna, anna)))
                .as("it names another")
                .isFalse();
        assertThat(isHeardAfter(bert, confirmation(bert, bert)))
                .as("its own word")
                .isFalse();
    }
}
