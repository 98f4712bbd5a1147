package dev.weft.controlplane.ledger;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedRules;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Admission;
import dev.weft.controlplane.ledger.event.Event.Announced;
import dev.weft.controlplane.ledger.event.Event.Checkpoint;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Defines which of a member's entries still count when its checkpoint omits them: its leave and an admin's revocations
 * and withdrawals, permanently, and its newest announcement. So neither a misbehaving member nor a restored backup that
 * lacks some of its own entries can bring a node back.
 */
final class LastingEntries implements FeedRules {
    static final FeedRules BOUNDED = new LastingEntries(LedgerLimits.MAX_ENTRIES_SINCE_CHECKPOINT);

    /** For previously accepted entries, whose nearby checkpoint may be gone. */
    static final FeedRules UNBOUNDED = new LastingEntries(Long.MAX_VALUE);

    private final long reach;

    private LastingEntries(long reach) {
        this.reach = reach;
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
            case EventCodec.REVOKED, EventCodec.INVITE_WITHDRAWN -> finalIf(mayInvite(first), entry);
            case EventCodec.ANNOUNCED -> EventCodec.decode(entry) instanceof Announced ? Weight.LATEST : Weight.PASSING;
            default -> Weight.PASSING;
        };
    }

    private static Weight finalIf(boolean counts, Entry entry) {
        return counts && !(EventCodec.decode(entry) instanceof Event.Unknown) ? Weight.FINAL : Weight.PASSING;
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
