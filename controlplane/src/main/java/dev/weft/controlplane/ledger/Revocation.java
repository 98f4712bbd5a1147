package dev.weft.controlplane.ledger;

import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.feed.Cut;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.EntryTimes;
import dev.weft.controlplane.ledger.event.Event.Accusation;
import dev.weft.controlplane.ledger.event.Event.Revoked;
import dev.weft.controlplane.ledger.event.EventCodec;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/**
 * Describes up to which entry a revoked node's feed counts.
 *
 * @param entry the entry that revoked it
 * @param time of that entry, see {@link EntryTimes}
 * @param cut number of its own last entry that counts
 */
public record Revocation(EntryRef entry, Instant time, long cut) {
    /**
     * The events that revoke a node. Its entries that count here, up to the given number, still count; nothing else
     * that its key ever signs does.
     *
     * @param last if this entry is not held here, the nearest earlier one is used
     * @return nearly always one; more where its checkpoints keep more than {@link Cut#MAX_OLDER} entries
     */
    public static List<Revoked> upTo(Ledger ledger, NodeId target, long last) {
        return parts(target, cut(ledger, target, last));
    }

    /** The exact cut at that number. */
    public static Cut cut(Ledger ledger, NodeId target, long last) {
        return ledger.feeds().exactCut(target, last, Revocation::isWorthNaming).orElse(Cut.at(last));
    }

    /** The events that make this cut. */
    public static List<Revoked> parts(NodeId target, Cut end) {
        int parts = Math.max(1, (end.older().size() + Cut.MAX_OLDER - 1) / Cut.MAX_OLDER);
        if (parts > Cut.MAX_PARTS) {
            // Only a cut that a misbehaving admin has signed can name so many.
            return List.of(new Revoked(target, end.last()));
        }
        return IntStream.rangeClosed(1, parts)
                .mapToObj(part -> new Revoked(target, part(end, part), part, parts))
                .toList();
    }

    private static Cut part(Cut end, int part) {
        List<Long> older = end.older();
        int to = Math.min(older.size(), part * Cut.MAX_OLDER);
        return new Cut(end.last(), end.hash(), end.first(), List.copyOf(older.subList((part - 1) * Cut.MAX_OLDER, to)));
    }

    /**
     * Omits accusations and outages, because their targets are rechecked, and checkpoints, because the cut carries the
     * same information. Lists of forgotten members may be too many to name, so an owner signs them again.
     */
    public static boolean isWorthNaming(Entry entry) {
        return !(EventCodec.decode(entry) instanceof Accusation)
                && entry.kind() != EventCodec.OUTAGE
                && entry.kind() != EventCodec.CHECKPOINT
                && entry.kind() != EventCodec.FORGOTTEN;
    }

    /** Empty if the node has not been revoked. */
    public static Optional<Revocation> of(LedgerCopy ledger, NodeId node) {
        return ledger.view()
                .member(node)
                .filter(member -> member.status() == MemberStatus.REVOKED)
                .flatMap(member -> ledger.entries().stream()
                        .filter(entry -> entry.kind() == EventCodec.REVOKED
                                && entry.ref().equals(member.cause()))
                        .findFirst())
                .map(entry -> new Revocation(
                        entry.ref(),
                        EntryTimes.of(ledger.entries()).at(entry),
                        ((Revoked) EventCodec.decode(entry)).cut()));
    }

    /** The number of the node's last entry at or before {@code time}; empty if there is none. */
    public static OptionalLong lastEntryUntil(LedgerCopy ledger, NodeId node, Instant time) {
        EntryTimes times = EntryTimes.of(ledger.entries());
        return ledger.entries().stream()
                .filter(entry -> entry.author().equals(node) && times.isUntil(entry, time))
                .mapToLong(Entry::sequence)
                .max();
    }
}
