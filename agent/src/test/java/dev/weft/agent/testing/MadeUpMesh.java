package dev.weft.agent.testing;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.Verdict;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** A scripted mesh of any size with a real, signed ledger, seen from its first node. */
public final class MadeUpMesh {
    private static final Crypto CRYPTO = new BouncyCastleCrypto();

    private final class Feed {
        final PrivateKey32 key = PrivateKey32.random(random);
        final PublicKey32 publicKey = CRYPTO.signingPublicKey(key);
        final PublicKey32 wireguardKey = CRYPTO.signingPublicKey(PrivateKey32.random(random));
        byte[] head = Entry.noPrevious();
        long count;
        Event.Incarnation incarnation = new Event.Incarnation(NodeId.of(publicKey), 1, 0);

        Entry write(Event event) {
            count++;
            Entry entry = Entry.sign(
                    CRYPTO,
                    key,
                    publicKey,
                    count,
                    head,
                    HybridTime.of(now.toEpochMilli()),
                    EventCodec.kind(event),
                    EventCodec.encode(event));
            if (ledger.offer(entry) != Verdict.ACCEPTED) {
                throw new IllegalStateException(entry + " is not accepted");
            }
            head = entry.hash();
            if (event instanceof Event.AboutSelf) {
                incarnation = new Event.Incarnation(entry.author(), entry.sequence(), entry.shortHash());
            }
            return entry;
        }
    }

    private final Random random = new Random(7);
    private final List<Feed> feeds = new ArrayList<>();
    private final PrivateKey32 inviteKey = PrivateKey32.random(random);
    private final Invite invite;
    private final Ledger ledger;
    private Instant now;

    /** Creates a mesh that its first node founds at {@code start}. */
    public MadeUpMesh(String network, String founder, Instant start) {
        now = start;
        Feed first = new Feed();
        feeds.add(first);
        Event genesis = new Event.Genesis(
                network, Ipv4Range.DEFAULT, first.wireguardKey, first.wireguardKey, new byte[Event.Genesis.SALT_BYTES]);
        Entry entry = Entry.sign(
                CRYPTO,
                first.key,
                first.publicKey,
                1,
                first.head,
                HybridTime.of(now.toEpochMilli()),
                EventCodec.kind(genesis),
                EventCodec.encode(genesis));
        NetworkId id = NetworkId.of(entry.wire());
        ledger = new Ledger(id, CRYPTO, entry.author());
        first.write(genesis);
        long expiry = start.plus(Duration.ofDays(3_650)).toEpochMilli();
        invite = Invite.sign(CRYPTO, first.key, id, CRYPTO.signingPublicKey(inviteKey), false, expiry, Invite.MAX_USES);
        Entry unusedInvite = first.write(new Event.InviteIssued(invite));
        announce(1, founder);
    }

    public MadeUpMesh after(Duration time) {
        now = now.plus(time);
        return this;
    }

    /** Returns the number of the new member. */
    public int join(String name) {
        Feed feed = new Feed();
        feeds.add(feed);
        byte[] proven = invite.admissionBytes(feed.publicKey, feed.wireguardKey, feed.wireguardKey);
        feed.write(new Event.Admission(invite, feed.wireguardKey, feed.wireguardKey, CRYPTO.sign(inviteKey, proven)));
        announce(feeds.size(), name);
        return feeds.size();
    }

    /** Writes an announcement, which is also how a member comes back. */
    public void announce(int node, String name) {
        announce(node, name, List.of());
    }

    public void announce(int node, String name, List<Service> services) {
        Feed feed = feed(node);
        Endpoint endpoint = Endpoint.parse("198.18." + node / 250 + "." + (1 + node % 250) + ":51820");
        feed.write(new Event.Announced(name, feed.wireguardKey, List.of(endpoint), List.of(), services));
    }

    public Entry suspect(int accuser, int node) {
        return feed(accuser).write(new Event.Suspected(feed(node).incarnation, Event.Evidence.SILENT, 1_500));
    }

    /** One member suspects another and then declares it dead. */
    public void kill(int accuser, int node) {
        Entry suspicion = suspect(accuser, node);
        after(Duration.ofSeconds(4));
        feed(accuser).write(new Event.Dead(feed(node).incarnation, List.of(suspicion.ref())));
    }

    /** Plays the partition {@code 1,2/3} and its end. Returns the time of the last verdict before the heal. */
    public Instant cutOffThirdAndHeal() {
        after(Duration.ofMinutes(5)).kill(1, 3);
        kill(3, 1);
        kill(3, 2);
        Instant split = now;
        after(Duration.ofMinutes(2));
        for (int node : List.of(3, 1, 2)) {
            after(Duration.ofMillis(50)).announce(node, "node" + node);
        }
        return split;
    }

    public void leave(int node) {
        feed(node).write(new Event.Left());
    }

    public PublicKey32 wireguardKey(int node) {
        return feed(node).wireguardKey;
    }

    public Instant now() {
        return now;
    }

    private Feed feed(int node) {
        return feeds.get(node - 1);
    }

    public LedgerCopy copy() {
        return new LedgerCopy(
                NodeId.of(feed(1).publicKey), ledger.view(), ledger.feeds().entries(), ledger.outcasts());
    }
}
