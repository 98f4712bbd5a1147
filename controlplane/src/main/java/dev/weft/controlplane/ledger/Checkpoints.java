package dev.weft.controlplane.ledger;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Accusation;
import dev.weft.controlplane.ledger.event.Event.Announced;
import dev.weft.controlplane.ledger.event.Event.Checkpoint;
import dev.weft.controlplane.ledger.event.Event.InviteIssued;
import dev.weft.controlplane.ledger.event.Event.Left;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.ForgettingCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Decides which entries still matter and which may be dropped. */
public final class Checkpoints {
    /**
     * How long after an invite expires a node may still turn out to have joined with it in time, through other members.
     * If the issuer has been revoked by then, an invite missing from its feed counts as issued after the cut.
     */
    static final long LATE_INVITEE_GRACE_MILLIS = Duration.ofDays(7).toMillis();

    private Checkpoints() {}

    /**
     * The checkpoint that the author would write now. It keeps the author's newest announcement; accusations that
     * determine a member's state; the newest outage of each slot; invites that are valid, recently expired or used;
     * revocations and withdrawals; access rules and facts in force; and entries unknown to this version. A cloned
     * author has two entries with the same number, which is listed once.
     *
     * @return empty if more entries matter than one checkpoint can list: see {@link #parts}
     */
    public static Optional<Checkpoint> of(Ledger ledger, NodeId author, long wallMillis) {
        List<Long> kept = mattering(ledger, author, wallMillis);
        return kept.size() > Checkpoint.MAX_KEPT ? Optional.empty() : Optional.of(new Checkpoint(kept));
    }

    /**
     * The contents of a chain of checkpoints, to be written in order, each also listing its predecessor. If there is
     * room, the chain starts with the newest existing checkpoint, so that nothing is released in between.
     */
    public static List<Checkpoint> parts(Ledger ledger, NodeId author, long wallMillis) {
        List<Long> all = mattering(ledger, author, wallMillis);
        if (all.size() <= Checkpoint.MAX_KEPT) {
            return List.of(new Checkpoint(all));
        }
        List<Long> added = new ArrayList<>(all);
        added.removeAll(ledger.feeds().kept(author));
        if (added.size() < Checkpoint.MAX_KEPT && ledger.feeds().mayBeLinked(author)) {
            added.add(newest(ledger.feeds(), author));
            added.sort(null);
            return List.of(new Checkpoint(List.copyOf(added)));
        }
        // One slot is reserved for the previous part.
        int size = Checkpoint.MAX_KEPT - 1;
        List<Checkpoint> parts = new ArrayList<>();
        for (int from = Math.max(0, all.size() - FeedSet.MAX_LINKS * size); from < all.size(); from += size) {
            parts.add(new Checkpoint(all.subList(from, Math.min(all.size(), from + size))));
        }
        return parts;
    }

    private static List<Long> mattering(Ledger ledger, NodeId author, long wallMillis) {
        List<Long> kept = new ArrayList<>();
        long newestSelf = ledger.record(author)
                .map(record -> record.incarnation().sequence())
                .orElse(0L);
        Set<Long> rules = ledger.relevantRuleEntries(author, wallMillis);
        Set<Long> facts = ledger.facts().mattering(author, wallMillis);
        Set<Event.Gone> loose = ledger.tombstones().loose();
        for (Entry entry : ledger.feeds().countingAfterCheckpoint(author)) {
            long number = entry.sequence();
            boolean isNamed = !kept.isEmpty() && kept.get(kept.size() - 1) == number;
            boolean matters = entry.kind() == EventCodec.ACCESS_RULES
                    ? rules.contains(number)
                    : entry.kind() == EventCodec.STATED
                            ? facts.contains(number)
                            : matters(ledger, entry, newestSelf, loose, wallMillis);
            if (number > 1 && !isNamed && matters) {
                kept.add(number);
            }
        }
        return List.copyOf(kept);
    }

    private static boolean matters(
            Ledger ledger, Entry entry, long newestSelf, Set<Event.Gone> loose, long wallMillis) {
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
        if (event instanceof Event.Outage) {
            return ledger.outages().stands(entry);
        }
        if (event instanceof InviteIssued issued) {
            Invite invite = issued.invite();
            return ledger.inviteeCount(invite) > 0
                    || (invite.expiresAtMillis() + LATE_INVITEE_GRACE_MILLIS > wallMillis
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

    /** The number of the author's newest checkpoint; 0 when there is none. */
    public static long newest(FeedSet feeds, NodeId author) {
        long base = feeds.base(author);
        return base == 1 ? 0 : base;
    }

    /**
     * The author's newest checkpoint written before {@code beforeMillis} or after {@code afterMillis}. The second case
     * covers an author whose clock was once wrong: its times never go back, so otherwise none of its checkpoints would
     * count as old for years.
     */
    static Optional<Entry> newestOld(FeedSet feeds, NodeId author, long beforeMillis, long afterMillis) {
        List<Entry> entries = feeds.range(author, 2, Long.MAX_VALUE);
        for (int i = entries.size() - 1; i >= 0; i--) {
            Entry entry = entries.get(i);
            long time = HybridTime.wallMillis(entry.time());
            if (entry.kind() == EventCodec.CHECKPOINT
                    && (time < beforeMillis || time > afterMillis)
                    && EventCodec.decode(entry) instanceof Checkpoint) {
                return Optional.of(entry);
            }
        }
        return Optional.empty();
    }
}
