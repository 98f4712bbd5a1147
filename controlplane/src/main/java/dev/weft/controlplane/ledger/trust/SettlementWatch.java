package dev.weft.controlplane.ledger.trust;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.trust.Trust.Fate;

/** Tells the few entries that may change a fate from the many that cannot. It saves time, and decides nothing. */
final class SettlementWatch {
    private final FeedSet feeds;
    private final Revocations revocations;
    private final Ownership ownership;

    /** Until anything could put a node out, no admission needs a settlement. */
    private boolean isContested;

    SettlementWatch(FeedSet feeds, Revocations revocations, Ownership ownership) {
        this.feeds = feeds;
        this.revocations = revocations;
        this.ownership = ownership;
    }

    /** Called when a node has two admissions, or an invite more than its uses. */
    void contested() {
        isContested = true;
    }

    /**
     * Whether fates may have changed with this entry.
     *
     * @param fate that of its author
     * @param isInviter whether anybody has joined through its author
     */
    boolean isDue(
            Entry entry,
            Event event,
            TombstoneKeeper.Effect onTombstones,
            Fate fate,
            boolean isInviter,
            Appointments appointments) {
        NodeId author = entry.author();
        boolean overrules = event instanceof Event.Revoked || event instanceof Event.InviteWithdrawn;
        // A node whose appointment a removal has voided still bears on the order of the removals.
        boolean decides = event instanceof Event.Decision
                && (appointments.deciders().contains(author)
                        || (appointments.removals() > 0 && ownership.isNominated(author)));
        // An invite that was published before its issuer took up its role stays void.
        decides |= event instanceof Event.RoleTaken
                || (event instanceof Event.InviteIssued
                        && ownership.takingsBy(author).keySet().stream()
                                .anyMatch(taking -> !Appointments.isBefore(taking, entry)));
        isContested |= overrules || decides || onTombstones != TombstoneKeeper.Effect.NONE;
        if (decides || onTombstones == TombstoneKeeper.Effect.ON_FATES) {
            return true;
        }
        if (revocations.isAgainst(author) && ownership.isOutdated()) {
            // The entry completes the cut of a revocation that has had no effect so far.
            return true;
        }
        if (overrules && isInviter) {
            // Only inviters are ancestors, so such entries from other nodes that are no owners cost nothing.
            return true;
        }
        isContested |= feeds.isFullOfForks(author);
        return isContested
                && (entry.sequence() == 1
                        || feeds.isFullOfForks(author)
                        || (fate.isCut() && mayChangeOthers(author, fate, isInviter, appointments)));
    }

    /**
     * Whether a further entry of a cut feed can change a fate. Only inviters and owners decide about others, and an
     * exact cut goes by its number until all that it names is held.
     */
    private boolean mayChangeOthers(NodeId author, Fate fate, boolean isInviter, Appointments appointments) {
        boolean isIncomplete = fate.end().isExact() && !feeds.isSettled(author);
        return appointments.deciders().contains(author)
                ? !isIncomplete || ownership.isOutdated()
                : isInviter && !isIncomplete;
    }
}
