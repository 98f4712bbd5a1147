package dev.weft.controlplane.ledger;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event.Outage;
import dev.weft.controlplane.ledger.event.EventCodec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The outages that stand: of each author and slot, the newest entry. They make the members that they list dead.
 *
 * <p>A node disregards an outage that lists the node itself. It is on the other side of that split, where the members
 * that are listed with it were reachable all along. This difference between views does not last, because the author
 * takes the node off the list or the node refutes it.
 */
public final class Outages {
    private static final Comparator<Entry> NEWEST =
            Comparator.comparingLong(Entry::sequence).thenComparing(Entry::shortHash, Long::compareUnsigned);

    private static final Comparator<Entry> EARLIEST =
            Comparator.comparingLong(Entry::time).thenComparing(Entry::ref).thenComparing(NEWEST);

    private final NodeId self;
    private final Map<NodeId, NodeRecord> records;
    private final Map<NodeId, Map<Integer, Standing>> byAuthor = new TreeMap<>();

    /** By the hash of an incarnation, the earliest outage that counts against it. */
    private final Map<Long, Entry> causes = new HashMap<>();

    private List<Entry> listingSelf = List.of();
    private long changes;
    private boolean takesSides = true;

    private record Standing(Entry entry, Outage outage, Set<Long> silent) {
        boolean lists(NodeRecord member) {
            return member.followsOutages()
                    && silent.contains(member.incarnation().shortHash());
        }
    }

    Outages(NodeId self, Map<NodeId, NodeRecord> records) {
        this.self = self;
        this.records = records;
    }

    void clear() {
        byAuthor.clear();
        causes.clear();
        listingSelf = List.of();
    }

    /** Takes any entry in any order, and returns whether it is an outage; if so, {@link #apply} must follow. */
    boolean add(Entry entry) {
        if (entry.kind() != EventCodec.OUTAGE || !(EventCodec.decode(entry) instanceof Outage outage)) {
            return false;
        }
        byAuthor.computeIfAbsent(entry.author(), author -> new TreeMap<>())
                .merge(
                        outage.slot(),
                        new Standing(entry, outage, Set.copyOf(outage.silent())),
                        (one, other) -> NEWEST.compare(one.entry, other.entry) >= 0 ? one : other);
        return true;
    }

    /** Returns whether the author had any; if so, {@link #apply} must follow. */
    boolean forget(NodeId author) {
        return byAuthor.remove(author) != null;
    }

    /** Tells every record which outage counts against it. */
    void apply() {
        NodeRecord own = records.get(self);
        List<Entry> listing = new ArrayList<>();
        causes.clear();
        for (Standing standing : all().toList()) {
            if (takesSides && own != null && standing.lists(own)) {
                listing.add(standing.entry);
            } else {
                standing.silent.forEach(life -> causes.merge(life, standing.entry, BinaryOperator.minBy(EARLIEST)));
            }
        }
        listingSelf = List.copyOf(listing);
        records.values().forEach(this::applyTo);
        changes++;
    }

    /** From now on, the outages that list this node count as well. */
    void believeAll() {
        takesSides = false;
        apply();
    }

    /** Called when a member has a new incarnation. */
    void renewed(NodeRecord member) {
        if (member.id().equals(self)
                && (!listingSelf.isEmpty() || all().anyMatch(standing -> standing.lists(member)))) {
            apply();
        } else {
            applyTo(member);
        }
    }

    private void applyTo(NodeRecord member) {
        member.setOutage(
                member.followsOutages() ? causes.get(member.incarnation().shortHash()) : null);
    }

    /** A counter that advances whenever any member's state may have changed. */
    long changes() {
        return changes;
    }

    /** Whether the entry is the newest of its author and slot. */
    boolean stands(Entry entry) {
        return of(entry.author()).stream().anyMatch(standing -> standing.entry.equals(entry));
    }

    /** The authors of the outages that list the member's current incarnation. */
    public Stream<NodeId> authorsAgainst(NodeRecord member) {
        return all().filter(standing -> standing.lists(member)).map(standing -> standing.entry.author());
    }

    /** The outages that list this node's current incarnation. */
    public List<Entry> listingSelf() {
        return listingSelf;
    }

    /** Whether an outage lists this node, or one is probably on its way, since all its accusers are listed here. */
    public boolean isSelfAccusedAcrossASplit() {
        NodeRecord own = records.get(self);
        List<NodeId> accusers = own == null || causes.isEmpty() ? List.of() : own.accusers();
        return !listingSelf.isEmpty()
                || (!accusers.isEmpty()
                        && accusers.stream()
                                .map(records::get)
                                .allMatch(accuser -> accuser != null && accuser.isListed()));
    }

    /** The members whose current incarnation this node has listed, in the order of ids. */
    public List<NodeId> listedBySelf() {
        Collection<Standing> own = of(self);
        return own.isEmpty()
                ? List.of()
                : records.values().stream()
                        .filter(member -> own.stream().anyMatch(standing -> standing.lists(member)))
                        .map(NodeRecord::id)
                        .toList();
    }

    /** The events with which this node lists the members, as far as it has slots that list nobody any more. */
    public List<Outage> declare(List<NodeId> silent) {
        Set<Integer> used = of(self).stream()
                .filter(standing -> records.values().stream().anyMatch(standing::lists))
                .map(standing -> standing.outage.slot())
                .collect(Collectors.toSet());
        List<Long> lives = lives(silent);
        List<Outage> outages = new ArrayList<>();
        for (int slot = 0, from = 0; slot < Outage.SLOTS && from < lives.size(); slot++) {
            if (!used.contains(slot)) {
                int to = Math.min(lives.size(), from + Outage.MAX_SILENT);
                outages.add(new Outage(slot, 0, lives.subList(from, to)));
                from = to;
            }
        }
        return outages;
    }

    /** The events with which this node takes the members off its lists. */
    public List<Outage> retract(Collection<NodeId> answered, long wallMillis) {
        Set<Long> back = new HashSet<>(lives(answered));
        Set<Long> listed = new HashSet<>(lives(listedBySelf()));
        return of(self).stream()
                .filter(standing -> standing.silent.stream().anyMatch(back::contains))
                .map(standing -> new Outage(
                        standing.outage.slot(),
                        lastedMillis(standing, wallMillis),
                        standing.outage.silent().stream()
                                .filter(life -> listed.contains(life) && !back.contains(life))
                                .toList()))
                .toList();
    }

    private static long lastedMillis(Standing standing, long wallMillis) {
        long since = Math.max(1, wallMillis - HybridTime.wallMillis(standing.entry.time()));
        return Math.min(Outage.MAX_LASTED_MILLIS, standing.outage.lastedMillis() + since);
    }

    private List<Long> lives(Collection<NodeId> members) {
        return members.stream()
                .flatMap(member -> Stream.ofNullable(records.get(member)))
                .map(member -> member.incarnation().shortHash())
                .toList();
    }

    private Collection<Standing> of(NodeId author) {
        return byAuthor.getOrDefault(author, Map.of()).values();
    }

    private Stream<Standing> all() {
        return byAuthor.values().stream().flatMap(slots -> slots.values().stream());
    }
}
