package dev.weft.agent.testing;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.Governance;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Observation;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.account.JournalLine;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.identity.RecoveryPhrase;
import dev.weft.controlplane.ledger.Checkpoints;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NonVerifyingCrypto;
import dev.weft.controlplane.ledger.Replay;
import dev.weft.controlplane.ledger.Verdict;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.RulesText;
import dev.weft.controlplane.ledger.plan.FactPlan;
import dev.weft.controlplane.ledger.plan.Planner;
import dev.weft.controlplane.ledger.plan.Rehearsal;
import dev.weft.controlplane.ledger.plan.Upkeep;
import dev.weft.controlplane.ledger.trust.PublishedFacts;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.rules.Applied;
import dev.weft.controlplane.rules.Rulebook;
import dev.weft.controlplane.rules.SignedText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;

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
        boolean hasIpv6;

        Entry write(Event event) {
            List<Long> promotions = ledger.rights().toTakeUp(NodeId.of(publicKey), Long.MAX_VALUE);
            if (!promotions.isEmpty() && !(event instanceof Event.RoleTaken)) {
                write(new Event.RoleTaken(promotions));
            }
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
        return join(name, invite, inviteKey);
    }

    /** The same with an invite of its own, which has these terms. */
    public int join(String name, JoinTerms terms) {
        PrivateKey32 key = PrivateKey32.random(random);
        return join(name, issue(1, key, false, terms), key);
    }

    /** The same for an admin whom this member invites. */
    public int joinThrough(int inviter, String name) {
        PrivateKey32 key = PrivateKey32.random(random);
        return join(name, issue(inviter, key, true, JoinTerms.NONE), key);
    }

    /** Admits a machine that has not announced itself yet. */
    public int admit() {
        return admit(invite, inviteKey);
    }

    private int join(String name, Invite invite, PrivateKey32 inviteKey) {
        int node = admit(invite, inviteKey);
        announce(node, name);
        return node;
    }

    private int admit(Invite invite, PrivateKey32 inviteKey) {
        Feed feed = new Feed();
        feeds.add(feed);
        byte[] proven = invite.admissionBytes(feed.publicKey, feed.wireguardKey, feed.wireguardKey);
        feed.write(new Event.Admission(invite, feed.wireguardKey, feed.wireguardKey, CRYPTO.sign(inviteKey, proven)));
        return feeds.size();
    }

    /** Writes an announcement, which is also how a member comes back. */
    public void announce(int node, String name) {
        announce(node, name, List.of());
    }

    public void announce(int node, String name, List<Service> services) {
        Feed feed = feed(node);
        Endpoint endpoint = Endpoint.parse(
                (feed.hasIpv6 ? "[2001:db8::" + node + "]" : "198.18." + node / 250 + "." + (1 + node % 250))
                        + ":51820");
        feed.write(new Event.Announced(name, feed.wireguardKey, List.of(endpoint), List.of(), services));
    }

    /** It announces an IPv6 endpoint from now on. */
    public void moveToIpv6(int node) {
        feed(node).hasIpv6 = true;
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

    /** The founder's journal of that partition, given the time that {@link #cutOffThirdAndHeal} has returned. */
    public List<JournalLine> journalOfSplit(Instant split) {
        Instant joined = split.minus(Duration.ofMinutes(5));
        return List.of(
                seen(2, MemberStatus.ALIVE, joined),
                seen(3, MemberStatus.ALIVE, joined),
                seen(3, MemberStatus.DEAD, split.minusSeconds(8)),
                seen(3, MemberStatus.ALIVE, now));
    }

    private JournalLine seen(int node, MemberStatus status, Instant time) {
        Observation state = new Observation(status, time, Observation.Reason.NONE, null);
        return new JournalLine(
                0,
                time,
                id(node),
                "node" + node,
                "",
                List.of(),
                true,
                List.of(),
                null,
                null,
                new JournalLine.Seen(2, state, false),
                "");
    }

    /** The founder issues an invite for one machine; returns its name. */
    public String invite(Role role, JoinTerms terms) {
        Invite issued = issue(1, PrivateKey32.random(random), role != Role.MEMBER, terms);
        if (role == Role.OWNER) {
            feed(1).write(new Event.InviteTerms(issued.inviteKey(), true, null));
        }
        return issued.name();
    }

    /** Any member issues an invite, whether or not it has the right; returns its name. */
    public String inviteBy(int node) {
        return issue(node, PrivateKey32.random(random), false, JoinTerms.NONE).name();
    }

    private Invite issue(int node, PrivateKey32 key, boolean admin, JoinTerms terms) {
        Invite issued = Invite.sign(
                        CRYPTO,
                        feed(node).key,
                        ledger.network(),
                        CRYPTO.signingPublicKey(key),
                        admin,
                        invite.expiresAtMillis(),
                        1)
                .signedWith(terms, CRYPTO, feed(node).key);
        feed(node).write(new Event.InviteIssued(issued));
        return issued;
    }

    /** The members announce an agent of this level, which does not say what it has applied. */
    public void run(int level, int... nodes) {
        for (int node : nodes) {
            announceAgent(node, Map.of(FeatureLevel.ATTRIBUTE, String.valueOf(level)));
        }
    }

    /** The members announce an agent of this level, which has applied everything. */
    public void confirm(int level, int... nodes) {
        String applied = new Applied(Applied.digest(view()), Applied.factsDigest(view()), false, false).text();
        for (int node : nodes) {
            announceAgent(node, Map.of(FeatureLevel.ATTRIBUTE, String.valueOf(level), Service.MESH_APPLIED, applied));
        }
    }

    private void announceAgent(int node, Map<String, String> attributes) {
        announce(
                node,
                view().member(id(node)).orElseThrow().name(),
                List.of(new Service(Service.MESH, 51820, attributes)));
    }

    /** A member states a fact, or removes it if the value is null. */
    public <T> void state(int node, Topic<T> topic, String key, @Nullable T value) {
        PublishedFacts.Slot slot = new PublishedFacts.Slot(topic.name(), key, topic.byOwners() ? null : id(node));
        Map<String, String> fields = value == null ? Map.of() : topic.writer().apply(value);
        FactPlan.replacing(slot, fields, ledger.facts().history(slot)).forEach(feed(node)::write);
    }

    /** A member offers a route, and the founder approves it. */
    public void route(int router, Offer offer) {
        state(router, Offer.OFFERED, offer.key(), offer);
        state(1, Offer.APPROVED, offer.approvalKey(id(router)), offer);
    }

    /** The founder adds a guest. */
    public void add(Guest guest) {
        state(1, Guest.TOPIC, guest.name(), guest);
    }

    /** The founder signs rules that are written as a user writes them. */
    public void applyRules(String typed) {
        signRules(SignedText.write(new Rulebook(view(), List.of()).parse(typed, id(1), view()), view()));
    }

    /** The founder signs this very text. */
    public void signRules(String text) {
        signNetworkRules(1, text);
    }

    /** The same for any owner. */
    public void signNetworkRules(int owner, String text) {
        signApart(owner, text, 0).run();
    }

    /** Signs in knowledge of the present rules. The others hear of it when the result is run. */
    public Runnable signApart(int owner, String text, long trialMillis) {
        String placed = ledger.publishedRules().asNetworkRules(id(owner), text, List.of());
        return () -> RulesText.split(placed, trialMillis).forEach(feed(owner)::write);
    }

    /** A member releases what it need not keep, and that is dropped. */
    public void checkpoint(int node) {
        feed(node).write(Checkpoints.next(ledger, id(node), now.toEpochMilli()));
        ledger.prune(now.toEpochMilli() + 1, 0);
    }

    /** The founder gives the network this phrase. */
    public void setRecoveryKey(RecoveryPhrase phrase) {
        planner().recoveryKey(CRYPTO.signingPublicKey(phrase.key())).events().forEach(feed(1)::write);
    }

    /** A member signs this text for itself and for those who joined through it. */
    public void signOwnRules(int node, String text) {
        RulesText.split(text, 0).forEach(feed(node)::write);
    }

    /** Plans the founder's decisions. */
    public Planner planner() {
        return new Planner(ledger, CRYPTO, now.toEpochMilli());
    }

    /** The founder signs this change. */
    public void sign(TrustChange change) {
        planner().plan(change).events().forEach(feed(1)::write);
    }

    /** The same for any member. */
    public void sign(int node, TrustChange change) {
        new Planner(ledgerOf(node), CRYPTO, now.toEpochMilli())
                .plan(change)
                .events()
                .forEach(feed(node)::write);
    }

    public void setRole(NodeId member, Role role) {
        sign(new TrustChange.SetRole(member, role));
    }

    /** The founder signs what its agent would without being asked. */
    public void upkeep() {
        Upkeep upkeep = new Upkeep(ledger);
        for (List<Event> due = upkeep.due(now.toEpochMilli()); !due.isEmpty(); due = upkeep.due(now.toEpochMilli())) {
            due.forEach(feed(1)::write);
        }
    }

    /** What would follow if that member made these changes. */
    public Governance.Preview preview(int node, List<TrustChange> changes) {
        return new Rehearsal(ledgerOf(node), CRYPTO, now.toEpochMilli()).of(changes);
    }

    private Ledger ledgerOf(int node) {
        return Replay.ofHeld(
                ledger.network(),
                NonVerifyingCrypto.CRYPTO,
                id(node),
                ledger.feeds().held());
    }

    public NodeId id(int node) {
        return NodeId.of(feed(node).publicKey);
    }

    public View view() {
        return ledger.view();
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
        return ledger.copy();
    }
}
