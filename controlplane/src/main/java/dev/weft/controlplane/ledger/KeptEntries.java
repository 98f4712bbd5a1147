package dev.weft.controlplane.ledger;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Accusation;
import dev.weft.controlplane.ledger.event.Event.Announced;
import dev.weft.controlplane.ledger.event.Event.InviteIssued;
import dev.weft.controlplane.ledger.event.Event.Left;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.ForgettingCodec;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the entries of an author that still matter: its newest announcement; accusations that determine a member's
 * state; the newest outage of each slot; invites that are valid, recently expired or used; revocations and withdrawals;
 * access rules and facts in force; the latest replaced rules; from which devices these came; and entries unknown to
 * this version.
 */
final class KeptEntries {
    /** The order in which entries get a place in a checkpoint. */
    enum Rank {
        RULES,
        FACT,
        OTHER_DECISION,
        UNUSED_INVITE,
        /** It must not push out a decision. */
        ORIGIN,
        /** It counts even if no checkpoint names it, or the failure detector finds it out again. */
        OPTIONAL,
        /** It matters only if an edit that did not know of it is still to arrive. */
        IDLE_REMOVAL,
        /** It is only there to be looked up, merged with or brought back. */
        REPLACED_RULES,
        /** It counts unnamed too, and a network can have far more of these than of anything else. */
        WITHDRAWAL;

        static Rank of(int kind) {
            return switch (kind) {
                case EventCodec.ACCESS_RULES -> RULES;
                case EventCodec.STATED, EventCodec.SUPERSEDING -> FACT;
                case EventCodec.ANNOUNCED,
                        EventCodec.LEFT,
                        EventCodec.SUSPECTED,
                        EventCodec.DEAD,
                        EventCodec.OUTAGE,
                        EventCodec.REVOKED,
                        EventCodec.ROLE_SET,
                        EventCodec.RECOVERY_KEY,
                        EventCodec.TERMS_MET -> OPTIONAL;
                case EventCodec.INVITE_WITHDRAWN -> WITHDRAWAL;
                case EventCodec.ORIGIN -> ORIGIN;
                default -> OTHER_DECISION;
            };
        }

        /** Whether an entry's effect is lost for good if no checkpoint names it. */
        boolean isEssential() {
            return compareTo(OPTIONAL) < 0;
        }
    }

    record Kept(long number, Rank rank) {
        boolean isEssential() {
            return rank.isEssential();
        }
    }

    private final Ledger ledger;
    private final long wallMillis;
    private final long signedMillis;
    private final long newestSelf;
    private final Set<Long> rules;
    private final Set<Long> replacedRules;
    private final Set<Entry> facts;
    private final Set<Entry> removals;
    private final long lastStated;
    private final Set<Event.Gone> loose;

    /** The hashes of the entries so far that are kept, and that an owner may yet take back. */
    private final Set<Long> undoable = new HashSet<>();

    private KeptEntries(Ledger ledger, NodeId author, long wallMillis) {
        this.ledger = ledger;
        this.wallMillis = wallMillis;
        this.newestSelf = ledger.record(author)
                .map(record -> record.incarnation().sequence())
                .orElse(0L);
        // By a clock that lags, replaced rules would seem unfinished, and take the places of decisions in force.
        this.signedMillis = ledger.feeds()
                .head(author)
                .map(head -> HybridTime.wallMillis(head.time()))
                .orElse(0L);
        this.rules = ledger.publishedRules().mattering(author, Math.max(wallMillis, signedMillis));
        this.replacedRules = RulesVersion.toKeep(ledger.feeds(), author, rules);
        this.facts = ledger.facts().restingOn(author);
        this.removals = ledger.facts().removalsBy(author);
        this.lastStated = ledger.feeds().countingAfterCheckpoint(author).stream()
                .filter(entry -> Rank.of(entry.kind()) == Rank.FACT)
                .mapToLong(Entry::sequence)
                .max()
                .orElse(0);
        this.loose = ledger.tombstones().loose();
    }

    /** By rank, and the newest first. A cloned author has two entries with the same number, which is listed once. */
    static List<Kept> of(Ledger ledger, NodeId author, long wallMillis) {
        KeptEntries judge = new KeptEntries(ledger, author, wallMillis);
        Map<Long, Rank> ranks = new HashMap<>();
        // What counts below the checkpoint without being named goes on doing so. Naming its number would bring back a
        // released entry on another branch.
        long base = ledger.feeds().base(author);
        Set<Long> kept = ledger.feeds().kept(author);
        for (Entry entry : ledger.feeds().countingAfterCheckpoint(author)) {
            boolean isKept = (entry.sequence() > base || kept.contains(entry.sequence())) && judge.matters(entry);
            // A change of role lasts without being named. So do revocations and withdrawals, but nothing undoes those.
            if (entry.kind() == EventCodec.ROLE_SET
                    || (isKept
                            && (entry.kind() == EventCodec.ACCESS_RULES
                                    || judge.rankOf(entry).isEssential()))) {
                judge.undoable.add(entry.shortHash());
            }
            if (isKept) {
                ranks.merge(
                        entry.sequence(), judge.rankOf(entry), (one, other) -> one.compareTo(other) < 0 ? one : other);
            }
        }
        // A restored machine that is still catching up with its earlier run has rules in effect that do not count.
        judge.rules.forEach(number -> ranks.put(number, Rank.RULES));
        return ranks.entrySet().stream()
                .map(each -> new Kept(each.getKey(), each.getValue()))
                .sorted(Comparator.comparing(Kept::rank).thenComparing(Kept::number, Comparator.reverseOrder()))
                .toList();
    }

    private Rank rankOf(Entry entry) {
        if (entry.kind() == EventCodec.STATED && !facts.contains(entry)) {
            // One of the present step may be meant for a promotion that is about to follow.
            return HybridTime.wallMillis(entry.time()) == signedMillis ? Rank.OPTIONAL : Rank.IDLE_REMOVAL;
        } else if (entry.kind() == EventCodec.ACCESS_RULES && !rules.contains(entry.sequence())) {
            return Rank.REPLACED_RULES;
        }
        return entry.kind() == EventCodec.INVITE_ISSUED
                        && EventCodec.decode(entry) instanceof InviteIssued issued
                        && ledger.inviteeCount(issued.invite()) == 0
                ? Rank.UNUSED_INVITE
                : Rank.of(entry.kind());
    }

    private boolean matters(Entry entry) {
        if (entry.kind() == EventCodec.ACCESS_RULES) {
            return rules.contains(entry.sequence()) || replacedRules.contains(entry.sequence());
        }
        if (entry.kind() == EventCodec.STATED) {
            return facts.contains(entry) || removals.contains(entry);
        }
        if (entry.kind() == EventCodec.SUPERSEDING) {
            // A checkpoint may come between this entry and its statement.
            return facts.contains(entry) || entry.sequence() == lastStated;
        }
        Event event = EventCodec.decode(entry);
        if (event instanceof Announced || event instanceof Left) {
            return entry.sequence() == newestSelf;
        }
        if (event instanceof Accusation accusation) {
            // An accusation against a node that is unknown here cannot be judged, so keep it.
            NodeId target = accusation.target().node();
            return ledger.overruledBy(target).isEmpty()
                    && ledger.record(target)
                            .map(record -> record.restsOn(entry, accusation))
                            .orElse(true);
        }
        if (event instanceof Event.Origin origin) {
            return origin.entries().stream().anyMatch(undoable::contains);
        }
        if (event instanceof Event.Outage) {
            return ledger.outages().stands(entry);
        }
        if (event instanceof InviteIssued issued) {
            Invite invite = issued.invite();
            return ledger.inviteeCount(invite) > 0
                    || (invite.expiresAtMillis() + Checkpoints.LATE_INVITEE_GRACE_MILLIS > wallMillis
                            && ledger.usesOf(invite) < invite.uses());
        }
        if (event instanceof Event.Forgotten list) {
            // A full list lasts without being named, and there may be more of them than checkpoints can name.
            return !ForgettingCodec.isFull(entry) && list.members().stream().anyMatch(loose::contains);
        }
        if (event instanceof Event.AddressesKept kept) {
            return kept.attempts().keySet().stream()
                    .anyMatch(node -> ledger.record(node).isPresent());
        }
        // Checkpoints are not kept, not even unreadable ones.
        return entry.kind() != EventCodec.CHECKPOINT;
    }
}
