package dev.weft.simulator.intruder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.ledger.Author;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Invitees;
import dev.weft.controlplane.nodeplane.step.DropReason;
import dev.weft.controlplane.nodeplane.step.Step;
import dev.weft.controlplane.nodeplane.wire.Calls;
import dev.weft.controlplane.nodeplane.wire.Introduction;
import dev.weft.controlplane.nodeplane.wire.Message;
import dev.weft.controlplane.nodeplane.wire.SealedDatagrams;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

/** Peers that call the node, or claim to have joined while it was away. */
abstract class Callers extends BadInput {
    static final long DAY_MILLIS = 86_400_000;

    final Calls calls = new Calls(crypto, network);
    final Puppet bert = new Puppet(crypto, network, random, 2);
    private long number;

    Puppet invitedBy(Puppet inviter) {
        Puppet invitee = new Puppet(crypto, network, random, 3);
        PrivateKey32 key = PrivateKey32.random(random);
        invitee.author.join(inviter.author.invite(network, key, false, Author.START_MILLIS + 1_000, 1), key);
        return invitee;
    }

    void vouch(Puppet sender, Puppet inviter) {
        answersTo(sender.introduce(
                self,
                controlKey,
                new Introduction(
                                sender.author.feed.get(0).wire(),
                                1,
                                inviter.author.feed.get(0).wire())
                        .encode()));
    }

    /** One of an earlier session, which can be replayed. */
    byte[] recordedRefusal() {
        byte[] refusal = seal(new Message.Refused("invite-expired"));
        anna.restart(100);
        assertTaken(seal(new Message.Gossip(0)));
        return refusal;
    }

    boolean drawsCredentials(byte[] refusal, InetSocketAddress from) {
        core.receive(refusal, from, now());
        return core.takeStep().sends().stream().anyMatch(send -> send.datagram()[1] == SealedDatagrams.INTRODUCTION);
    }

    static Entry confirmation(Puppet author, Puppet... invitees) {
        return author.author.write(new Event.Stated(
                Invitees.TOPIC.name(),
                false,
                "0",
                Event.Stated.VERSION_STEP,
                new TreeMap<>(Invitees.TOPIC
                        .writer()
                        .apply(Arrays.stream(invitees)
                                .map(invitee -> invitee.author.id)
                                .toList()))));
    }

    void sign(TrustChange change) {
        core.sign(change, now());
        core.takeStep();
    }

    void joinYesterday(InviteToken token) {
        bert.author.join(token.invite(), token.key());
        millis += DAY_MILLIS;
    }

    boolean isHeardAfter(Puppet puppet, Entry news) {
        answersTo(puppet.introduce(
                self,
                controlKey,
                new Introduction(puppet.author.feed.get(0).wire(), 1)
                        .withNews(news.wire())
                        .encode()));
        return isHeard(puppet);
    }

    boolean isHeard(Puppet puppet) {
        return !answersTo(puppet.seal(self, controlKey, new Message.Ping(number++, 0)))
                .isEmpty();
    }

    byte[] call(Puppet caller, long aheadMillis) {
        PrivateKey32 key = caller.author.keys.signing();
        return calls.write(
                new Calls.Call(crypto.signingPublicKey(key), now().wallMillis() + aheadMillis, number++), key);
    }

    void assertIgnored(byte[] call) {
        assertThat(answersTo(call)).isEmpty();
        assertDropped(DropReason.CALL_IGNORED, call);
    }

    List<Step.Send> answersTo(byte[] datagram) {
        core.receive(datagram, bert.address, now());
        return core.takeStep().sends();
    }
}
