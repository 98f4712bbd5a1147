package dev.weft.controlplane.ledger;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedRules;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Admission;
import dev.weft.controlplane.ledger.event.Event.Announced;
import dev.weft.controlplane.ledger.event.Event.Checkpoint;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.ForgettingCodec;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Defines which of a member's entries still count when its checkpoint omits them: its leave and an admin's decisions,
 * permanently, and its newest announcement. So neither a misbehaving member nor a restored backup that lacks some of
 * its own entries can bring a node back.
 */
final class LastingEntries implements FeedRules {
    private final long reach;
    private final Predicate<NodeId> wasPromoted;

    /** @param wasPromoted whether an owner has made the author an admin or an owner */
    LastingEntries(long reach, Predicate<NodeId> wasPromoted) {
        this.reach = reach;
        this.wasPromoted = wasPromoted;
    }

    @Override
    public Optional<Set<Long>> keeps(Entry entry) {
        return entry.kind() == EventCodec.CHECKPOINT && EventCodec.decode(entry) instanceof Checkpoint checkpoint
                ? Optional.of(Set.copyOf(checkpoint.kept()))
                : Optional.empty();
    }

    @Override
    public Weight weightOf(Entry entry, List<Entry> first) {
        return switch (entry.kind()) {
            case EventCodec.LEFT -> finalIf(true, entry);
            case EventCodec.REVOKED,
                    EventCodec.INVITE_WITHDRAWN,
                    EventCodec.ROLE_SET,
                    EventCodec.RECOVERY_KEY,
                    EventCodec.TERMS_MET -> finalIf(mayInvite(first) || wasPromoted.test(entry.author()), entry);
            case EventCodec.FORGOTTEN ->
                ForgettingCodec.isFull(entry) && (mayInvite(first) || wasPromoted.test(entry.author()))
                        ? Weight.FINAL
                        : Weight.TRANSIENT;
            case EventCodec.ANNOUNCED ->
                EventCodec.decode(entry) instanceof Announced ? Weight.LATEST : Weight.TRANSIENT;
            default -> Weight.TRANSIENT;
        };
    }

    @Override
    public boolean isFinal(Entry entry, List<Entry> first) {
        return entry.kind() != EventCodec.ANNOUNCED && FeedRules.super.isFinal(entry, first);
    }

    private static Weight finalIf(boolean counts, Entry entry) {
        return counts && !(EventCodec.decode(entry) instanceof Event.Unknown) ? Weight.FINAL : Weight.TRANSIENT;
    }

    /**
     * A member that cannot invite has no one to revoke, and could otherwise make all nodes keep any number of its
     * entries.
     */
    private static boolean mayInvite(List<Entry> first) {
        return first.stream()
                .map(EventCodec::decode)
                .anyMatch(event -> !(event instanceof Admission admission)
                        || admission.invite().admin());
    }

    @Override
    public long reach() {
        return reach;
    }
}
