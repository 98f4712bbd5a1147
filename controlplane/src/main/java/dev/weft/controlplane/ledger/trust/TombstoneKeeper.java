package dev.weft.controlplane.ledger.trust;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.ForgettingCodec;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link Tombstones} in step with the entries that are in force. Finding those takes long, and most entries
 * are admissions, so it looks only after one that may have changed them.
 */
final class TombstoneKeeper {
    private final FeedSet feeds;
    private final Tombstones tombstones;
    private final InviteUses inviteUses;
    private final Set<NodeId> held;

    /** Those who have signed an entry about tombstones, with or without the right. */
    private final Set<NodeId> forgetters = new HashSet<>();

    private boolean isStale;
    private @Nullable Appointments settledUnder;
    private Map<NodeId, Entry> forgotten = Map.of();

    /** What an entry does to the tombstones. */
    enum Effect {
        NONE,
        /** It forgets only nodes that concern nobody who is held. A newcomer gets hundreds of such lists. */
        ON_STRANGERS,
        ON_FATES
    }

    /** @param held a live view of the nodes whose admission is held */
    TombstoneKeeper(FeedSet feeds, Tombstones tombstones, InviteUses inviteUses, Set<NodeId> held) {
        this.feeds = feeds;
        this.tombstones = tombstones;
        this.inviteUses = inviteUses;
        this.held = held;
    }

    /** @param isCut whether the author's feed is */
    Effect taken(Entry entry, Event event, boolean isCut, Appointments appointments) {
        NodeId author = entry.author();
        if (Tombstones.isAbout(entry)) {
            forgetters.add(author);
        }
        isStale |= event instanceof Event.Decision || event instanceof Event.RecoveryBegun || isCut;
        if (!forgetters.contains(author) || !appointments.deciders().contains(author)) {
            return Effect.NONE;
        }
        if (event instanceof Event.Forgotten list
                && ForgettingCodec.isFull(entry)
                && !isCut
                && !feeds.isTooFar(author, entry.sequence())
                && appointments.mayDecide(entry)) {
            tombstones.add(entry);
            return concernsHeld(list) ? Effect.ON_FATES : Effect.ON_STRANGERS;
        }
        boolean changes = Tombstones.isAbout(entry)
                || EventCodec.isCheckpoint(entry)
                || feeds.forkedAt(author).isPresent();
        isStale |= changes;
        return changes ? Effect.ON_FATES : Effect.NONE;
    }

    private boolean concernsHeld(Event.Forgotten list) {
        return list.members().stream().anyMatch(gone -> held.contains(gone.node()))
                || inviteUses.hasInvitees(
                        list.members().stream().map(Event.Gone::invite).collect(Collectors.toSet()));
    }

    /** Rule 5: only the lists of an owner or of the recovery key are in force. */
    void settle(Appointments appointments) {
        // Even a plain entry changes the owners, if it completes a cut.
        if ((isStale || !appointments.equals(settledUnder)) && !forgetters.isEmpty()) {
            isStale = false;
            settledUnder = appointments;
            tombstones.set(
                    appointments.deciders().stream()
                            .filter(forgetters::contains)
                            .flatMap(author -> feeds
                                    .counting(author, appointments.fate(author).end())
                                    .stream())
                            .filter(entry -> Tombstones.isAbout(entry) && appointments.mayDecide(entry))
                            .collect(Collectors.toSet()),
                    held::contains);
        }
        forgotten = tombstones.among(held);
    }

    /** The held nodes that had a tombstone at the last settlement. */
    Map<NodeId, Entry> forgotten() {
        return forgotten;
    }

    void forget(NodeId author) {
        forgetters.remove(author);
    }
}
