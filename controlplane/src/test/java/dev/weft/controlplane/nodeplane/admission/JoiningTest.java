package dev.weft.controlplane.nodeplane.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.StandInCrypto;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.ledger.Author;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.event.Event.Incarnation;
import dev.weft.controlplane.nodeplane.delivery.ActiveRole;
import dev.weft.controlplane.nodeplane.delivery.AddressBook;
import dev.weft.controlplane.nodeplane.delivery.GossipQueue;
import dev.weft.controlplane.nodeplane.delivery.LedgerMembership;
import dev.weft.controlplane.nodeplane.delivery.PeerDirectory;
import dev.weft.controlplane.nodeplane.delivery.Transmitter;
import dev.weft.controlplane.nodeplane.delivery.TunnelPaths;
import dev.weft.controlplane.nodeplane.step.CoreClock;
import dev.weft.controlplane.nodeplane.step.CoreConfig;
import dev.weft.controlplane.nodeplane.step.Outbox;
import dev.weft.controlplane.nodeplane.step.Step;
import dev.weft.controlplane.nodeplane.wire.SealedDatagrams;
import dev.weft.controlplane.time.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** How long, and how often, a new node introduces itself. */
class JoiningTest {
    private static final CoreConfig CONFIG = CoreConfig.DEFAULT;

    private final Random random = new Random(7);
    private final Crypto crypto = new StandInCrypto();
    private final Author founder = new Author(crypto, random);
    private final Author self = new Author(crypto, random);
    private final Author contact = new Author(crypto, random);
    private final Entry genesis = founder.found("net", Ipv4Range.DEFAULT);
    private final NetworkId network = NetworkId.of(genesis.wire());
    private final Ledger ledger = new Ledger(network, crypto, self.id);
    private final CoreClock clock = new CoreClock();
    private final Outbox outbox = new Outbox(clock);
    private final Map<NodeId, Contact> contacts = Map.of(
            contact.id, new Contact(contact.id, contact.controlKey(), List.of(Endpoint.parse("198.18.0.1:51821"))));
    private final PeerDirectory directory = new PeerDirectory(ledger, contacts, _ -> Optional.empty());
    private final LedgerMembership members = new LedgerMembership(ledger, self.id);
    private final Transmitter transmitter = new Transmitter(
            self.id,
            CONFIG,
            ledger,
            members,
            new SealedDatagrams(crypto, network, self.id, self.keys.control(), random),
            new AddressBook(directory::endpointsOf, new TunnelPaths(ledger)),
            directory,
            new GossipQueue(),
            outbox,
            random);
    private final Joining joining = new Joining(
            clock, CONFIG, new ActiveRole(clock, members), ledger, members, contacts.keySet(), transmitter, outbox);

    JoiningTest() {
        PrivateKey32 inviteKey = PrivateKey32.random(random);
        Invite invite = founder.invite(network, inviteKey, false, Author.START_MILLIS * 2, 1);
        ledger.offer(self.join(invite, inviteKey));
    }

    @Test
    void anUnansweredNodeTriesAgainSoonAndThenLessOften() {
        clock.set(new Moment(0, Author.START_MILLIS));
        joining.start();
        assertThat(introductionsUntil(4_000)).containsExactly(0L, 125L, 375L, 875L, 1_875L, 2_875L, 3_875L);
    }

    @Test
    void thePortThatDoesNotAnswerIsNamed() {
        clock.set(new Moment(0, Author.START_MILLIS));
        joining.start();
        joining.wake(0);

        assertThat(joining.note())
                .startsWith("joining: no member has answered yet (tried UDP 198.18.0.1:51821)")
                .contains("firewall");
    }

    /** It knows the founder but no address; the member that answered fell silent before it sent more. */
    @Test
    void nodeWithOnlyTheGenesisKeepsIntroducingItself() {
        clock.set(new Moment(0, Author.START_MILLIS));
        joining.start();
        joining.wake(0);
        ledger.offer(genesis);
        assertThat(ledger.isFounded()).isTrue();
        assertThat(introductionsUntil(3_000)).hasSizeGreaterThan(2);
        transmitter.peerIsInSync();
        outbox.take();
        assertThat(introductionsUntil(10_000)).isEmpty();
    }

    /** All that it knows may come from a member that hides the others from it. */
    @Test
    void contactUnknownToTheLedgerIsRetriedPeriodically() {
        hasJoined();
        assertThat(introductionsUntil(3 * Joining.STRANGERS_MILLIS)).hasSize(2);
        admitContact();
        assertThat(introductionsUntil(6 * Joining.STRANGERS_MILLIS)).isEmpty();
    }

    @Test
    void isolatedNodeRetriesItsContacts() {
        hasJoined();
        admitContact();
        ledger.offer(contact.suspect(Author.lifeOf(genesis)));
        ledger.offer(contact.declareDead(Author.lifeOf(genesis), contact.head()));
        ledger.offer(self.suspect(lifeOfContact()));
        ledger.offer(self.declareDead(lifeOfContact(), self.head()));
        members.changed();
        assertThat(members.present()).isEmpty();
        assertThat(introductionsUntil(20_000)).hasSizeBetween(10, 20);
        ledger.offer(founder.announce("founder"));
        members.changed();
        assertThat(introductionsUntil(40_000)).isEmpty();
        joining.stop();
        assertThat(joining.nextWakeMillis()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void joiningSleepsUntilAContactMustBeRetried() {
        hasJoined();
        admitContact();
        assertThat(joining.nextWakeMillis()).isGreaterThan(Joining.STRANGERS_MILLIS - 1_000);
        clock.set(new Moment(10_300, Author.START_MILLIS));
        ledger.offer(contact.suspect(Author.lifeOf(genesis)));
        ledger.offer(contact.declareDead(Author.lifeOf(genesis), contact.head()));
        ledger.offer(self.suspect(lifeOfContact()));
        ledger.offer(self.declareDead(lifeOfContact(), self.head()));
        members.changed();
        // As if it had checked every second until then.
        assertThat(introductionsUntil(13_000)).startsWith(11_000L, 12_000L);
    }

    private void hasJoined() {
        clock.set(new Moment(0, Author.START_MILLIS));
        ledger.offer(genesis);
        members.changed();
        joining.start();
        assertThat(introductionsUntil(3_000)).isNotEmpty();
        transmitter.peerIsInSync();
        outbox.take();
    }

    private Incarnation lifeOfContact() {
        return ledger.record(contact.id).orElseThrow().incarnation();
    }

    private void admitContact() {
        PrivateKey32 inviteKey = PrivateKey32.random(random);
        ledger.offer(contact.join(founder.invite(network, inviteKey, false, Author.START_MILLIS * 2, 1), inviteKey));
        members.changed();
        assertThat(ledger.record(contact.id)).isPresent();
    }

    /** The ones it invited would find nobody but each other. */
    @Test
    void nodeWithOnlyTheGenesisHasNotJoined() {
        ledger.offer(genesis);
        assertThat(members.hasJoined()).isFalse();
        assertThat(new LedgerMembership(ledger, founder.id).hasJoined()).isTrue();
        ledger.offer(founder.announce("founder"));
        assertThat(members.hasJoined()).isTrue();
    }

    @Test
    void nodeThatStartsWithOnlyTheGenesisAsksForTheRestAtOnce() {
        ledger.offer(genesis);
        clock.set(new Moment(0, Author.START_MILLIS));
        joining.start();
        assertThat(introductionsUntil(2_500)).containsExactly(0L, 1_000L, 2_000L);
    }

    private List<Long> introductionsUntil(long end) {
        List<Long> at = new ArrayList<>();
        for (long now = joining.nextWakeMillis(); now < end; now = joining.nextWakeMillis()) {
            joining.wake(now);
            for (Step.Send ignored : outbox.take().sends()) {
                at.add(now);
            }
        }
        return at;
    }
}
