package dev.weft.controlplane.ledger;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedRules;
import dev.weft.controlplane.feed.FeedRules.Release;
import dev.weft.controlplane.feed.FeedRules.Weight;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Admission;
import dev.weft.controlplane.ledger.event.Event.Announced;
import dev.weft.controlplane.ledger.event.Event.InviteIssued;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.FactCodec;
import dev.weft.controlplane.ledger.event.ForgettingCodec;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Defines which entries no checkpoint releases: decisions, a leave, and the newest announcement. So neither a
 * misbehaving member nor a restored backup that lacks some of its own entries can undo one.
 *
 * @param wasPromoted whether an owner has made the author an admin or an owner
 */
record LastingEntries(long reach, int maxDecisions, Predicate<NodeId> wasPromoted) implements FeedRules {
    @Override
    public Optional<Release> release(Entry entry) {
        return !EventCodec.isCheckpoint(entry)
                ? Optional.empty()
                : switch (EventCodec.decode(entry)) {
                    case Event.Checkpoint it ->
                        Optional.of(new Release(Set.copyOf(it.kept()), false, it.expiredBeforeMillis(), it.lasting()));
                    case Event.OldCheckpoint it -> Optional.of(new Release(Set.copyOf(it.kept()), true, 0, 0));
                    default -> Optional.empty();
                };
    }

    /** A member that cannot invite decides only about itself. */
    @Override
    public boolean isTrusted(List<Entry> first) {
        return first.stream()
                .anyMatch(entry -> !(EventCodec.decode(entry) instanceof Admission admission)
                        || admission.invite().admin()
                        || wasPromoted.test(entry.author()));
    }

    @Override
    public Weight weightOf(Entry entry, boolean isTrusted) {
        return switch (entry.kind()) {
            case EventCodec.LEFT -> onlyIf(EventCodec.decode(entry) instanceof Event.Left, Weight.FINAL);
            case EventCodec.ANNOUNCED -> onlyIf(EventCodec.decode(entry) instanceof Announced, Weight.LATEST);
            case EventCodec.REVOKED,
                    EventCodec.INVITE_WITHDRAWN,
                    EventCodec.ROLE_SET,
                    EventCodec.RECOVERY_KEY,
                    EventCodec.TERMS_MET -> onlyIf(isTrusted, Weight.FINAL);
            case EventCodec.FORGOTTEN -> onlyIf(isTrusted && ForgettingCodec.isFull(entry), Weight.FINAL);
            case EventCodec.ACCESS_RULES, EventCodec.SUPERSEDING, EventCodec.HEARD -> Weight.DECISION;
            case EventCodec.STATED ->
                onlyIf(FactCodec.isOffer(entry) || (isTrusted && FactCodec.isByOwners(entry)), Weight.DECISION);
            case EventCodec.INVITE_TERMS, EventCodec.ORIGIN, EventCodec.ROLE_TAKEN, EventCodec.REVIEW ->
                onlyIf(isTrusted, Weight.DECISION);
            // A network may invite a runner for every build.
            case EventCodec.INVITE_ISSUED ->
                isTrusted && EventCodec.decode(entry) instanceof InviteIssued(Invite invite)
                        ? (invite.terms().isEphemeral() ? Weight.EXPIRING : Weight.DECISION)
                        : Weight.TRANSIENT;
            default -> Weight.TRANSIENT;
        };
    }

    private static Weight onlyIf(boolean holds, Weight weight) {
        return holds ? weight : Weight.TRANSIENT;
    }

    @Override
    public long expiry(Entry entry) {
        return ((InviteIssued) EventCodec.decode(entry)).invite().expiresAtMillis();
    }
}
