package dev.weft.controlplane.ledger;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Checkpoint;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.FactCodec;
import dev.weft.controlplane.ledger.event.ForgettingCodec;
import dev.weft.controlplane.ledger.trust.Act;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Plans an author's checkpoints, and finds those that it has written. */
public final class Checkpoints {
    /**
     * How long after an invite expires a node may still turn out to have joined with it in time, through other members.
     * If the issuer has been revoked by then, an invite missing from its feed counts as issued after the cut.
     */
    public static final long LATE_INVITEE_GRACE_MILLIS = Duration.ofDays(7).toMillis();

    private final Ledger ledger;
    private final long longAgoMillis;
    private final boolean isAtLimit;
    private final Set<Entry> facts;
    private final Set<Event.Gone> loose;

    /** The order in which entries get a place. */
    private enum Rank {
        /** It counts unnamed too, but a look at the past needs it once there is a newer one. */
        ANNOUNCEMENT,
        FACT,
        OTHER,
        REMOVED_FACT,
        /** Its author signs it again if it is still needed. */
        REPEATABLE,
        /** Without a place, it holds back the release of the invites that expired after it. */
        USED_INVITE,
        NONE
    }

    private Checkpoints(Ledger ledger, NodeId author, long wallMillis) {
        this.isAtLimit = !ledger.trust().wasAdmin(author)
                && ledger.feeds().lasting(author) >= ledger.limits().decisionsOfMember();
        this.ledger = ledger;
        this.longAgoMillis = Math.max(0, wallMillis - LATE_INVITEE_GRACE_MILLIS);
        this.facts = ledger.facts().passing();
        this.loose = ledger.tombstones().loose();
    }

    /** The checkpoint that the author would write now. It names what still matters of the entries that do not last. */
    public static Checkpoint next(Ledger ledger, NodeId author, long wallMillis) {
        Checkpoints plan = new Checkpoints(ledger, author, wallMillis);
        Map<Rank, List<Entry>> ranked = ledger.feeds().countingAfterCheckpoint(author).reversed().stream()
                .filter(entry -> entry.sequence() > 1)
                .collect(Collectors.groupingBy(plan::rankOf, TreeMap::new, Collectors.toList()));
        ranked.remove(Rank.NONE);
        List<Long> numbers = ranked.values().stream()
                .flatMap(List::stream)
                .map(Entry::sequence)
                .distinct()
                .limit(Checkpoint.MAX_KEPT)
                .toList();
        long lasting = ledger.feeds().lasting(author);
        List<Long> kept = IntStream.iterate(numbers.size(), count -> count * 15 / 16)
                .mapToObj(count -> numbers.stream().limit(count).sorted().toList())
                .filter(some -> new Checkpoint(some, plan.longAgoMillis, lasting).fits())
                .findFirst()
                .orElseThrow();
        long expiredBefore = ranked.getOrDefault(Rank.USED_INVITE, List.of()).stream()
                .filter(entry -> Collections.binarySearch(kept, entry.sequence()) < 0)
                .mapToLong(entry ->
                        ((Event.InviteIssued) EventCodec.decode(entry)).invite().expiresAtMillis())
                .min()
                .orElse(plan.longAgoMillis);
        return new Checkpoint(kept, expiredBefore, lasting);
    }

    private Rank rankOf(Entry entry) {
        return switch (EventCodec.decode(entry)) {
            case Event.Announced _
            when ledger.record(entry.author())
                    .filter(own -> own.incarnation().sequence() == entry.sequence())
                    .isPresent() -> Rank.ANNOUNCEMENT;
            case Event.Stated fact when facts.contains(entry) -> fact.isRemoval() ? Rank.REMOVED_FACT : Rank.FACT;
            case Event.Forgotten list
            when !ForgettingCodec.isFull(entry) && list.members().stream().anyMatch(loose::contains) -> Rank.OTHER;
            case Event.AddressesKept kept
            when kept.attempts().keySet().stream()
                    .anyMatch(node -> ledger.record(node).isPresent()) -> Rank.OTHER;
            case Event.ClockWasAhead _ -> Rank.OTHER;
            // A member whose promotion has turned out void may have more decisions than last.
            case Event.AccessRules _, Event.Superseding _ when isAtLimit -> Rank.OTHER;
            case Event.Stated _ when isAtLimit && FactCodec.isOffer(entry) -> Rank.OTHER;
            case Event.Unknown _ when !EventCodec.isCheckpoint(entry) -> Rank.OTHER;
            case Event.Accusation accusation when matters(entry, accusation) -> Rank.REPEATABLE;
            case Event.Outage _ when ledger.outages().stands(entry) -> Rank.REPEATABLE;
            case Event.Copy _
            when HybridTime.wallMillis(entry.time()) > longAgoMillis
                    || ledger.reviews().isAnyOpen() -> Rank.REPEATABLE;
            case Event.InviteIssued(Invite invite)
            when invite.terms().isEphemeral()
                    && invite.expiresAtMillis() < longAgoMillis
                    && (ledger.inviteeCount(invite) > 0 || precedesItsRole(invite)) -> Rank.USED_INVITE;
            default -> Rank.NONE;
        };
    }

    /** Only its entry shows that such an invite is void. */
    private boolean precedesItsRole(Invite invite) {
        return ledger.rights().may(invite.inviterId(), Act.INVITE)
                && !ledger.rights().permits(invite);
    }

    /** An accusation against a node that is unknown here cannot be judged, so it is kept. */
    private boolean matters(Entry entry, Event.Accusation accusation) {
        NodeId target = accusation.target().node();
        return ledger.overruledBy(target).isEmpty()
                && ledger.record(target)
                        .map(record -> record.restsOn(entry, accusation))
                        .orElse(true);
    }

    /** The number of the author's newest checkpoint; 0 when there is none. */
    public static long newest(FeedSet feeds, NodeId author) {
        long base = feeds.base(author);
        return base == 1 ? 0 : base;
    }

    static boolean isOne(Entry entry) {
        return EventCodec.isCheckpoint(entry) && !(EventCodec.decode(entry) instanceof Event.Unknown);
    }
}
