package dev.weft.controlplane.ledger;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.AboutSelf;
import dev.weft.controlplane.ledger.event.Event.Accusation;
import dev.weft.controlplane.ledger.event.EventCodec;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides whether a new entry can be applied incrementally or requires a full rebuild. */
record RebuildPolicy(FeedSet feeds, Records records) {

    /**
     * Whether an entry that arrives after later entries of its author has the same effect as if it had arrived in
     * order. In a pruned feed, every older entry that still matters arrives this way, at every start and on every new
     * node.
     */
    boolean isJoin(Entry entry, Event event) {
        if (feeds.forkedAt(entry.author()).isPresent()) {
            return false;
        }
        if (event instanceof Event.Announced) {
            // Of two entries with the same number, the same one must win regardless of arrival order.
            return records.of(entry.author())
                    .filter(record -> !record.hasLeft() && record.incarnation().sequence() != entry.sequence())
                    .isPresent();
        }
        return !(event instanceof AboutSelf) && !EventCodec.isCheckpoint(entry);
    }

    /**
     * Whether this is an announcement by an author that has left. It does not count, but may still release the previous
     * announcement.
     */
    boolean isTooLate(Entry entry) {
        return entry.kind() == EventCodec.ANNOUNCED
                && feeds.base(entry.author()) > 1
                && records.of(entry.author())
                        .filter(NodeRecord::hasLeft)
                        .flatMap(NodeRecord::announced)
                        .isPresent()
                && EventCodec.decode(entry) instanceof Event.Announced;
    }

    /**
     * Finds what a checkpoint changes, through the entries that it releases or that an earlier checkpoint had released.
     *
     * @return the nodes about which the author's statements have changed; empty if its statements about itself have
     *     changed too
     */
    Optional<Set<NodeId>> affectedBy(Entry checkpoint, List<Entry> before) {
        Set<Entry> changed = new HashSet<>(feeds.counting(checkpoint.author()));
        changed.remove(checkpoint);
        List<Entry> letGo =
                before.stream().filter(entry -> !changed.remove(entry)).toList();
        // Such an entry was too far from the previous checkpoint, or is the one shown for a node that has left.
        boolean isAboutSelf = changed.stream().anyMatch(entry -> EventCodec.decode(entry) instanceof AboutSelf)
                || Stream.concat(changed.stream(), letGo.stream())
                        .anyMatch(entry -> entry.kind() == EventCodec.CLOCK_WAS_AHEAD)
                || letGo.stream().anyMatch(this::isTooLate);
        if (isAboutSelf) {
            return Optional.empty();
        }
        changed.addAll(letGo);
        Set<NodeId> about = new HashSet<>();
        for (Entry entry : changed) {
            if (entry.kind() == EventCodec.INVITE_ISSUED) {
                about.add(entry.author());
            } else if (entry.kind() != EventCodec.ANNOUNCED
                    && EventCodec.decode(entry) instanceof Accusation accusation
                    && isOpen(accusation)) {
                about.add(accusation.target().node());
            }
        }
        return Optional.of(about);
    }

    /** Whether the accusation may still matter; one against an unknown node will once that node is known. */
    private boolean isOpen(Accusation accusation) {
        return records.of(accusation.target().node())
                .map(target ->
                        target.incarnation().sequence() <= accusation.target().sequence())
                .orElse(true);
    }
}
