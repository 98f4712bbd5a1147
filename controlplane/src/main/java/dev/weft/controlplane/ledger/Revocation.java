package dev.weft.controlplane.ledger;

import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.feed.Cut;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.EntryTimes;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Accusation;
import dev.weft.controlplane.ledger.event.Event.Revoked;
import dev.weft.controlplane.ledger.event.EventCodec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Describes up to which entry a revoked node's feed counts.
 *
 * @param entry the entry that revoked it
 * @param time of that entry, see {@link EntryTimes}
 * @param cut number of its own last entry that counts
 */
public record Revocation(EntryRef entry, Instant time, long cut) {
    /** Enough for the longest text, and three more beside it. */
    private static final int MAX_NEEDED_RULES = 4 * Event.AccessRules.MAX_PARTS;

    /**
     * The events that revoke a node. Its entries that count here, up to the given number, still count; nothing else
     * that its key ever signs does.
     *
     * @param last if this entry is not held here, the nearest earlier one is used
     * @return nearly always one; more where over {@link Cut#MAX_OLDER} entries count before its checkpoint
     */
    public static List<Revoked> upTo(Ledger ledger, NodeId target, long last) {
        return parts(target, cut(ledger, target, last));
    }

    /** The exact cut at that number. */
    public static Cut cut(Ledger ledger, NodeId target, long last) {
        return ledger.feeds().exactCut(target, last, Revocation::toName).orElse(Cut.at(last));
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
     * Those of the entries before a cut's chain that it names. Where they are too many, what their author has replaced
     * goes first, from the oldest on. Accusations and outages are omitted, because their targets are checked again. An
     * owner signs the lists of forgotten members again that find no room.
     */
    public static List<Entry> toName(List<Entry> older) {
        Set<Long> replaced = new HashSet<>();
        Set<Long> standing = new HashSet<>();
        List<Entry> needed = new ArrayList<>();
        List<Entry> history = new ArrayList<>();
        List<Entry> forgettings = new ArrayList<>();
        int rules = 0;
        for (Entry entry : older.reversed()) {
            switch (EventCodec.decode(entry)) {
                case Accusation _, Event.Outage _, Event.Copy _, Event.Heard _ -> {}
                case Event.Superseding naming -> {
                    replaced.addAll(naming.replaced());
                    (standing.contains(naming.statement()) ? needed : history).add(entry);
                }
                case Event.Stated _ when replaced.contains(entry.shortHash()) -> history.add(entry);
                case Event.Stated fact -> {
                    standing.add(fact.digest());
                    needed.add(entry);
                }
                case Event.AccessRules _ -> (rules++ < MAX_NEEDED_RULES ? needed : history).add(entry);
                case Event.InviteIssued(Invite invite) when invite.terms().isEphemeral() -> history.add(entry);
                case Event.Origin _ -> history.add(entry);
                case Event.Forgotten _ -> forgettings.add(entry);
                default -> needed.add(entry);
            }
        }
        return Stream.of(needed, forgettings, history).flatMap(List::stream).toList();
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
        return ledger.feedOf(node).stream()
                .filter(entry -> times.isUntil(entry, time))
                .mapToLong(Entry::sequence)
                .max();
    }
}
