package dev.weft.controlplane.ledger;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.MeshAddresses.Claim;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.event.EntryTimes;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.AboutSelf;
import dev.weft.controlplane.ledger.event.Event.Accusation;
import dev.weft.controlplane.ledger.event.Event.Admission;
import dev.weft.controlplane.ledger.event.Event.Genesis;
import dev.weft.controlplane.ledger.event.Event.InviteIssued;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.trust.Trust;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The members and their state, derived from the entries that count. Updated entry by entry, or rebuilt in full. */
final class Records {
    private static final int MAX_ACCUSED_STRANGERS = 1_000;

    private final FeedSet feeds;
    private final Trust trust;
    private final NavigableMap<NodeId, NodeRecord> byId = new TreeMap<>();
    /** How many members joined with each invite. */
    private final Map<PublicKey32, Integer> usesByInvite = new HashMap<>();
    /** Nodes accused before they were known here; their accusations are looked up once they are. */
    private final Set<NodeId> accusedStrangers = new HashSet<>();

    private final Seniority seniority = new Seniority();
    private final EntryTimes times = new EntryTimes();
    private final Outages outages;
    private @Nullable Genesis genesis;
    private @Nullable NodeId founder;

    Records(NodeId self, FeedSet feeds, Trust trust) {
        this.outages = new Outages(self, byId);
        this.feeds = feeds;
        this.trust = trust;
    }

    /** Rebuilds the records from all entries that count. */
    void rebuild() {
        byId.clear();
        usesByInvite.clear();
        seniority.clear();
        times.clear();
        accusedStrangers.clear();
        outages.clear();
        for (NodeId author : feeds.authors()) {
            feeds.first(author).ifPresent(first -> admit(first, EventCodec.decode(first)));
        }
        for (NodeId author : feeds.authors()) {
            for (Entry entry : feeds.counting(author)) {
                if (entry.sequence() > 1 && entry.kind() != EventCodec.OUTAGE) {
                    apply(entry, EventCodec.decode(entry));
                }
            }
        }
        feeds.authors().forEach(this::readOutages);
        outages.apply();
    }

    /** Called when a checkpoint may have changed which of the author's outages count. */
    void rereadOutages(NodeId author) {
        boolean hadAny = outages.forget(author);
        if (readOutages(author) || hadAny) {
            outages.apply();
        }
    }

    /** Returns whether the author has any. */
    private boolean readOutages(NodeId author) {
        boolean hasAny = false;
        for (Entry entry : feeds.counting(author)) {
            if (entry.kind() == EventCodec.OUTAGE && EventCodec.decode(entry) instanceof Event.Outage outage) {
                outages.add(entry, outage);
                hasAny = true;
            }
        }
        return hasAny;
    }

    Outages outages() {
        return outages;
    }

    /** Applies one entry, which must not retract anything. */
    void apply(Entry entry, Event event) {
        if (entry.sequence() == 1) {
            admit(entry, event);
        } else if (event instanceof AboutSelf && !(event instanceof Genesis) && !(event instanceof Admission)) {
            of(entry.author()).ifPresent(record -> {
                record.applySelf(entry, event);
                outages.renewed(record);
            });
        } else if (event instanceof Event.Outage outage) {
            outages.add(entry, outage);
            outages.apply();
        } else if (event instanceof Accusation accusation) {
            accuse(entry, accusation);
        } else if (event instanceof InviteIssued issued) {
            seniority.issued(entry, issued);
        } else if (times.add(entry)) {
            byId.values().forEach(NodeRecord::redated);
        }
    }

    /**
     * Rereads an author's accusations and invites after a change in which of its entries count.
     *
     * @param accused the nodes that the changed entries are about
     */
    void reread(NodeId author, Set<NodeId> accused) {
        accused.forEach(node -> of(node).ifPresent(record -> record.forgetAccusationsBy(author)));
        feeds.first(author).map(Entry::authorKey).ifPresent(seniority::forget);
        for (Entry entry : feeds.counting(author)) {
            Event event = EventCodec.decode(entry);
            if (event instanceof InviteIssued
                    || (event instanceof Accusation accusation
                            && accused.contains(accusation.target().node()))) {
                apply(entry, event);
            }
        }
    }

    private void admit(Entry entry, Event event) {
        if (event instanceof Event.RecoveryBegun) {
            return; // the recovery key has a feed, but is no member
        }
        NodeRecord record;
        if (event instanceof Genesis founding) {
            genesis = founding;
            founder = entry.author();
            record = new NodeRecord(entry, founding.controlKey(), founding.wireguardKey(), null);
        } else if (event instanceof Admission admission) {
            Invite invite = admission.invite();
            record = new NodeRecord(entry, admission.controlKey(), admission.wireguardKey(), invite);
            usesByInvite.merge(invite.inviteKey(), 1, Integer::sum);
        } else {
            throw new IllegalStateException("inspected as an admission");
        }
        trust.rights().role(entry.author()).ifPresent(record::setRole);
        Entry revocation = trust.fate(entry.author()).cause();
        if (revocation != null) {
            record.revoke(revocation);
        }
        byId.put(entry.author(), record);
        if (accusedStrangers.remove(entry.author()) || accusedStrangers.size() >= MAX_ACCUSED_STRANGERS) {
            findAccusations(record);
        }
    }

    private void findAccusations(NodeRecord record) {
        for (NodeId author : feeds.authors()) {
            for (Entry entry : feeds.counting(author)) {
                if (EventCodec.decode(entry) instanceof Accusation accusation
                        && accusation.target().node().equals(record.id())) {
                    record.applyAccusation(entry, accusation);
                }
            }
        }
    }

    private void accuse(Entry entry, Accusation accusation) {
        NodeId target = accusation.target().node();
        NodeRecord record = byId.get(target);
        if (record != null) {
            record.applyAccusation(entry, accusation);
        } else if (accusedStrangers.size() < MAX_ACCUSED_STRANGERS) {
            accusedStrangers.add(target);
        }
    }

    /** Empty until the founder's first entry has arrived. */
    Optional<Genesis> genesis() {
        return Optional.ofNullable(genesis);
    }

    Optional<NodeId> founder() {
        return Optional.ofNullable(founder);
    }

    Optional<NodeRecord> of(NodeId node) {
        return Optional.ofNullable(byId.get(node));
    }

    EntryTimes times() {
        return times;
    }

    /** In the order of ids. */
    Collection<NodeRecord> all() {
        return Collections.unmodifiableCollection(byId.values());
    }

    int size() {
        return byId.size();
    }

    Claim claimOf(NodeRecord member) {
        return seniority.claimOf(member, byId);
    }

    int usesOf(Invite invite) {
        return usesByInvite.getOrDefault(invite.inviteKey(), 0);
    }
}
