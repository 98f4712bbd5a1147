package dev.weft.simulator.intruder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.StandInCrypto;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.ledger.event.Invitees;
import dev.weft.controlplane.nodeplane.admission.Calling;
import dev.weft.controlplane.nodeplane.admission.Credentials;
import dev.weft.controlplane.nodeplane.admission.MissedMembers;
import dev.weft.controlplane.nodeplane.wire.Introduction;
import dev.weft.controlplane.nodeplane.wire.Message;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Fills what a node remembers of calls and of members that it has missed. */
class CallLimitsTest extends Callers {
    @Override
    Crypto crypto() {
        return new StandInCrypto();
    }

    @Test
    void onlyTheOldestAnsweredCallIsForgotten() {
        List<byte[]> all = Stream.generate(() -> call(anna, 0))
                .limit(Calling.MAX_REMEMBERED + 1)
                .toList();
        for (byte[] call : all) {
            assertThat(answersTo(call)).hasSize(1);
            millis += 20;
        }

        assertIgnored(all.get(1));
        assertThat(answersTo(all.get(0))).hasSize(1);
    }

    @Test
    void onlyTheOldestCalledAddressIsForgotten() {
        byte[] refusal = recordedRefusal();
        List<Endpoint> all = IntStream.rangeClosed(1, Credentials.MAX_PEERS + 1)
                .mapToObj(port -> new Endpoint(bert.address.getAddress(), port))
                .toList();
        core.callAt(all, now());

        assertThat(drawsCredentials(refusal, all.get(0).toSocketAddress())).isFalse();
        assertThat(drawsCredentials(refusal, all.get(1).toSocketAddress())).isTrue();
    }

    @Test
    void moreMembersThanAreRememberedAllGetTheirAnswers() throws MalformedException {
        List<Puppet> all = holdersOfOneToken(Credentials.MAX_PEERS + 1);
        for (Puppet member : all) {
            millis += 20;
            answersTo(member.introduce(self, controlKey));
            assertThat(answersTo(call(member, 0))).hasSize(1);
        }

        assertThat(all).allMatch(this::isShownCredentials);
        assertThat(isShownCredentials(all.get(1))).as("within its pause").isFalse();
        assertThat(isShownCredentials(all.get(0))).isTrue();
    }

    @Test
    void oldestContactGivesWayAndCanReturn() throws MalformedException {
        List<Puppet> all = holdersOfOneToken(MissedMembers.MAX_CONTACTS + 1);
        millis += DAY_MILLIS;
        assertThat(all).allMatch(member -> isHeardAfter(member, confirmation(anna, member)));

        assertThat(all).filteredOn(member -> !isHeard(member)).containsExactly(all.get(0));
        assertThat(isHeardAfter(all.get(0), confirmation(anna, all.get(0)))).isTrue();
    }

    @Test
    void oldestUnknownInviterGivesWay() throws MalformedException {
        List<Puppet> all = holdersOfOneToken(MissedMembers.MAX_INVITERS + 1);
        joinYesterday(invite(1));
        for (Puppet inviter : all) {
            millis += 100;
            vouch(bert, inviter);
            assertThat(isHeardAfter(bert, confirmation(anna, inviter))).isFalse();
        }

        Puppet first = invitedBy(all.get(0));
        Puppet second = invitedBy(all.get(1));
        assertThat(isHeardAfter(first, confirmation(all.get(0), first))).isFalse();
        assertThat(isHeardAfter(second, confirmation(all.get(1), second))).isTrue();
    }

    @Test
    void fullListFitsBesideTheLongestAdmission() throws MalformedException {
        InviteToken token = invite(Invite.MAX_USES);
        List<String> tags =
                IntStream.range(0, 8).mapToObj(tag -> "longtag" + tag).toList();
        Entry admission = bert.author.join(
                token.invite().signedWith(new JoinTerms(tags, 86_400), crypto, keys.signing()), token.key());
        Entry list = confirmation(
                anna, Collections.nCopies(Invitees.MAX_PER_STATEMENT, bert).toArray(Puppet[]::new));

        assertThat(new Introduction(admission.wire(), Long.MAX_VALUE)
                        .withNews(list.wire())
                        .fits())
                .isTrue();
    }

    private boolean isShownCredentials(Puppet member) {
        core.callAt(List.of(Endpoint.of(member.address)), now());
        return drawsCredentials(member.seal(self, controlKey, new Message.Refused("invite-expired")), member.address);
    }

    private List<Puppet> holdersOfOneToken(int count) throws MalformedException {
        InviteToken token = invite(count);
        List<Puppet> holders = IntStream.range(0, count)
                .mapToObj(at -> new Puppet(crypto, network, random, 4 + at))
                .toList();
        holders.forEach(holder -> holder.author.join(token.invite(), token.key()));
        return holders;
    }
}
