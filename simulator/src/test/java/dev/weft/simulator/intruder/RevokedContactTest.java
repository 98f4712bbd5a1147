package dev.weft.simulator.intruder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Snapshot.Standing;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Bucket;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.controlplane.nodeplane.step.CoreConfig;
import dev.weft.controlplane.nodeplane.wire.Message;
import dev.weft.controlplane.nodeplane.wire.Message.Gossip;
import dev.weft.controlplane.nodeplane.wire.Message.Head;
import dev.weft.controlplane.nodeplane.wire.Message.Heads;
import dev.weft.controlplane.nodeplane.wire.Message.Introduced;
import dev.weft.controlplane.nodeplane.wire.Message.Kind;
import dev.weft.controlplane.nodeplane.wire.Message.Range;
import dev.weft.controlplane.nodeplane.wire.Message.SyncEntries;
import dev.weft.controlplane.nodeplane.wire.Message.Want;
import dev.weft.controlplane.nodeplane.wire.SealedDatagrams;
import dev.weft.simulator.mesh.SimulatedNode;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A newcomer's token names a member that has been revoked since, and the newcomer already holds the revocation. */
class RevokedContactTest extends BadInput {
    private final IdentityKeys newcomerKeys = IdentityKeys.random(random);
    private final PublicKey32 newcomerKey = crypto.agreementPublicKey(newcomerKeys.control());
    private SimulatedNode newcomer;
    private Entry later;

    @BeforeEach
    void newcomerHearsOfTheRevocation() throws MalformedException {
        InviteToken issued = invite(1);
        PublicKey32 annasKey = crypto.agreementPublicKey(anna.author.keys.control());
        Contact contact = Contact.of(anna.author.id, annasKey, List.of(Endpoint.of(anna.address)), List.of());
        InviteToken token = new InviteToken(issued.invite(), issued.key(), List.of(contact));
        core.sign(new TrustChange.Revoke(anna.author.id), now());
        Entry admission = Enrolment.FirstEntry.admission(crypto, newcomerKeys, token, now().wallMillis());
        newcomer = new SimulatedNode(2, crypto, newcomerKeys, admission, network, token);
        newcomer.boot(CoreConfig.DEFAULT, now(), random);
        millis += 1_000;
        newcomer.core().wake(now());
        send(new Gossip(0), genesis);
        anna.author.feed.forEach(entry -> send(new Gossip(0), entry));
        core.ledger().feeds().counting(self).forEach(entry -> send(new Gossip(0), entry));
        assertThat(ledger().overruledBy(anna.author.id)).isPresent();
        invite(1);
        later = core.ledger().feeds().head(self).orElseThrow();
    }

    @Test
    void contactIsAskedForEntriesButGetsNone() {
        Heads ahead = new Heads(Bucket.ALL.first(), Bucket.ALL.last(), List.of(new Head(self, later.sequence(), 0)));

        assertThat(send(ahead)).contains(Kind.WANT).isSubsetOf(Kind.WANT, Kind.REFUSED);
        assertThat(send(new Want(1, List.of(new Range(self, 0, later.sequence())))))
                .isSubsetOf(Kind.REFUSED);
    }

    @Test
    void itsDigestDoesNotEndTheFirstSync() {
        send(new Gossip(ledger().digest()));
        send(new Introduced(1, ledger().digest()));
        send(new SyncEntries(0, 1, 1, ledger().digest()));

        assertThat(newcomer.core().standing()).isEqualTo(Standing.JOINING);
    }

    @Test
    void itIsIgnoredAfterTheFirstSync() {
        newcomer.core().holdsAllOf(self);

        send(new Gossip(0), later);

        assertThat(ledger().feeds().headSequence(self)).isLessThan(later.sequence());
    }

    private Ledger ledger() {
        return newcomer.core().ledger();
    }

    /** Returns the kinds of the sealed messages that the contact gets in response. */
    private List<Kind> send(Message message, Entry... entries) {
        newcomer.core().receive(anna.seal(newcomer.id, newcomerKey, message, entries), anna.address, now());
        newcomer.core().wake(now());
        return newcomer.core().takeStep().sends().stream()
                .filter(sent -> sent.address().equals(anna.address) && sent.datagram()[1] == SealedDatagrams.SEALED)
                .map(sent -> anna.open(sent.datagram(), newcomerKey).kind())
                .toList();
    }
}
