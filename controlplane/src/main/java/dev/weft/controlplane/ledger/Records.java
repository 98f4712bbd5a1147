package dev.weft.controlplane.ledger;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.EntryRef;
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
import java.util.List;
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
    private long reads;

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
        read(feeds.authors());
        outages.apply();
    }

    /**
     * Whether {@link #rereadAlone} is enough for this node. It is if the node is revoked or void, because accusations
     * against it no longer matter, and the rest of its record comes from its own feed. Two rare things are left to a
     * rebuild: taking back a correction of its clock, and emptying a full list of strangers.
     */
    boolean canRereadAlone(NodeId node) {
        return trust.overruledBy(node).isPresent()
                && times.aheadMillis(node) == 0
                && accusedStrangers.size() < MAX_ACCUSED_STRANGERS;
    }

    /** Takes back all that these nodes have contributed, and applies what still counts of their feeds. */
    void rereadAlone(Set<NodeId> nodes) {
        for (NodeId node : nodes) {
            NodeRecord record = byId.remove(node);
            Invite invite = record == null ? null : record.invite();
            if (invite != null) {
                usesByInvite.computeIfPresent(invite.inviteKey(), (key, uses) -> uses == 1 ? null : uses - 1);
            }
            outages.forget(node);
        }
        seniority.forget(nodes);
        byId.values().forEach(record -> record.forgetAccusationsBy(nodes));
        nodes.stream().filter(node -> feeds.size(node) == 0).forEach(this::noteStranger);
        read(nodes);
        outages.apply();
    }

    void rereadRole(NodeId node) {
        of(node).ifPresent(record -> record.setRole(trust.rights().role(node)));
    }

    /** Applies these authors' feeds. What they say about themselves comes first, since it outdates most accusations. */
    private void read(Collection<NodeId> authors) {
        List<List<Entry>> all = authors.stream()
                .map(feeds::counting)
                .filter(feed -> !feed.isEmpty())
                .toList();
        all.forEach(this::readSelf);
        for (List<Entry> feed : all) {
            for (Entry entry : feed) {
                if (entry.sequence() > 1 && isAboutOthers(entry)) {
                    apply(entry, EventCodec.decode(entry));
                } else {
                    outages.add(entry);
                }
            }
        }
    }

    /** Applies the first entry, the first leave, and the newest announcement before that. */
    private void readSelf(List<Entry> feed) {
        apply(feed.get(0), EventCodec.decode(feed.get(0)));
        int leave = 1;
        while (leave < feed.size() && !isOfKind(feed.get(leave), EventCodec.LEFT)) {
            leave++;
        }
        int announcement = leave - 1;
        while (announcement > 0 && !isOfKind(feed.get(announcement), EventCodec.ANNOUNCED)) {
            announcement--;
        }
        for (int index : List.of(announcement, leave)) {
            if (index > 0 && index < feed.size()) {
                apply(feed.get(index), EventCodec.decode(feed.get(index)));
            }
        }
    }

    private static boolean isOfKind(Entry entry, int kind) {
        return entry.kind() == kind && !(EventCodec.decode(entry) instanceof Event.Unknown);
    }

    /** Whether it is an invite, a correction of times, or an accusation that may still matter. */
    private boolean isAboutOthers(Entry entry) {
        return entry.kind() == EventCodec.INVITE_ISSUED
                || entry.kind() == EventCodec.CLOCK_WAS_AHEAD
                || isOpenAccusation(entry);
    }

    private boolean isOpenAccusation(Entry entry) {
        EntryRef accused = Accused.in(entry).orElse(null);
        if (accused == null) {
            return false;
        }
        NodeRecord record = byId.get(accused.author());
        return record == null || record.heedsAccusationsOf(accused.sequence());
    }

    /** How many entries have been applied so far. */
    long reads() {
        return reads;
    }

    /** Called when a checkpoint may have changed which of the author's outages count. */
    void rereadOutages(NodeId author) {
        boolean isAffected = outages.forget(author);
        for (Entry entry : feeds.counting(author)) {
            isAffected |= outages.add(entry);
        }
        if (isAffected) {
            outages.apply();
        }
    }

    Outages outages() {
        return outages;
    }

    /** Applies one entry, which must not retract anything. */
    void apply(Entry entry, Event event) {
        reads++;
        if (entry.sequence() == 1) {
            admit(entry, event);
        } else if (event instanceof AboutSelf && !(event instanceof Genesis) && !(event instanceof Admission)) {
            of(entry.author()).ifPresent(record -> {
                record.applySelf(entry, event);
                outages.renewed(record);
            });
        } else if (outages.add(entry)) {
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
        accused.forEach(node -> of(node).ifPresent(record -> record.forgetAccusationsBy(Set.of(author))));
        seniority.forget(Set.of(author));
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
            record = new NodeRecord(entry, founding.controlKey(), founding.wireguardKey(), null);
        } else if (event instanceof Admission admission) {
            Invite invite = admission.invite();
            record = new NodeRecord(entry, admission.controlKey(), admission.wireguardKey(), invite);
            usesByInvite.merge(invite.inviteKey(), 1, Integer::sum);
        } else {
            throw new IllegalStateException("inspected as an admission");
        }
        record.setRole(trust.rights().role(entry.author()));
        Entry revocation = trust.fate(entry.author()).cause();
        record.setRevocation(revocation);
        byId.put(entry.author(), record);
        boolean mayBeAccused =
                accusedStrangers.remove(entry.author()) || accusedStrangers.size() >= MAX_ACCUSED_STRANGERS;
        if (mayBeAccused && revocation == null) {
            findAccusations(record);
        }
    }

    private void findAccusations(NodeRecord record) {
        for (NodeId author : feeds.authors()) {
            for (Entry entry : feeds.counting(author)) {
                if (record.id().equals(Accused.in(entry).map(EntryRef::author).orElse(null))
                        && EventCodec.decode(entry) instanceof Accusation accusation) {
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
        } else {
            noteStranger(target);
        }
    }

    private void noteStranger(NodeId node) {
        if (accusedStrangers.size() < MAX_ACCUSED_STRANGERS) {
            accusedStrangers.add(node);
        }
    }

    /** Empty until the founder's first entry has arrived. */
    Optional<Genesis> genesis() {
        return Optional.ofNullable(genesis);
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
