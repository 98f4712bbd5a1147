package dev.weft.controlplane.ledger.trust;

import dev.weft.controlplane.feed.Cut;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event.Revoked;
import dev.weft.controlplane.ledger.trust.Trust.Fate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Tracks who revoked which node, and which of that node's entries still count. */
final class Revocations {
    static final Comparator<Fate> STRICTEST = Comparator.comparingLong(Fate::cut)
            .thenComparing(fate -> !fate.end().isExact());

    /** By target and author, so that the many entries of one who has no say are not read. */
    private final Map<NodeId, Map<NodeId, Map<Entry, Revoked>>> byTarget = new HashMap<>();

    private final Map<NodeId, SortedSet<NodeId>> targetsByAuthor = new HashMap<>();

    /** A cut can name thousands of entries, and every settlement asks for it and compares it with the last. */
    private final Map<Group, Joined> joined = new HashMap<>();

    private record Joined(Set<Entry> parts, Fate fate) {}

    /** What the parts of one revocation have in common. Single-part revocations are not grouped. */
    private record Group(NodeId author, Cut chain, int parts) {}

    void add(Entry entry, Revoked revoked) {
        byTarget.computeIfAbsent(revoked.target(), _ -> new HashMap<>())
                .computeIfAbsent(entry.author(), _ -> new LinkedHashMap<>())
                .put(entry, revoked);
        targetsByAuthor
                .computeIfAbsent(entry.author(), author -> new TreeSet<>())
                .add(revoked.target());
    }

    /** Whether anybody has tried to revoke the node. */
    boolean isAgainst(NodeId node) {
        return byTarget.containsKey(node);
    }

    /** The nodes that the author has tried to revoke, ordered by id. */
    Set<NodeId> targetsOf(NodeId author) {
        return targetsByAuthor.getOrDefault(author, Collections.emptySortedSet());
    }

    void forget(NodeId author, Predicate<Entry> isGone) {
        joined.keySet().removeIf(group -> group.author().equals(author));
        for (NodeId target : List.copyOf(targetsOf(author))) {
            Map<NodeId, Map<Entry, Revoked>> byAuthor = Objects.requireNonNull(byTarget.get(target));
            Set<Entry> entries = Objects.requireNonNull(byAuthor.get(author)).keySet();
            if (entries.removeIf(isGone) && entries.isEmpty()) {
                byAuthor.remove(author);
                byTarget.remove(target, Map.of());
                targetsOf(author).remove(target);
            }
        }
        targetsByAuthor.remove(author, Set.of());
    }

    /**
     * Rule 3. The node's fate. The lowest cut wins; ties go to an exact cut, then to the earliest entry.
     *
     * @param authors those whose entries can count at all
     * @param counts whether its author may do so, and the entry is not beyond a cut
     */
    Fate against(NodeId target, Predicate<NodeId> authors, Predicate<Entry> counts) {
        List<Fate> fates = new ArrayList<>();
        Map<Group, Map<Entry, Revoked>> groups = new HashMap<>();
        List<Map.Entry<Entry, Revoked>> counting = byTarget.getOrDefault(target, Map.of()).entrySet().stream()
                .filter(byAuthor -> authors.test(byAuthor.getKey()))
                .flatMap(byAuthor -> byAuthor.getValue().entrySet().stream())
                .filter(each -> counts.test(each.getKey()))
                .toList();
        for (Map.Entry<Entry, Revoked> each : counting) {
            Entry entry = each.getKey();
            Revoked revoked = each.getValue();
            fates.add(Fate.cutAt(revoked.alone(), entry));
            if (revoked.parts() > 1) {
                Cut end = revoked.end();
                Cut chain = new Cut(end.last(), end.hash(), end.first(), List.of());
                groups.computeIfAbsent(new Group(entry.author(), chain, revoked.parts()), group -> new HashMap<>())
                        .put(entry, revoked);
            }
        }
        groups.forEach((group, entries) -> {
            if (entries.values().stream().map(Revoked::part).distinct().count() == group.parts()) {
                fates.add(joined.compute(
                                group,
                                (_, known) -> known != null && known.parts().equals(entries.keySet())
                                        ? known
                                        : new Joined(entries.keySet(), together(group, entries)))
                        .fate());
            }
        });
        return fates.stream()
                .min(STRICTEST.thenComparing(fate -> Trust.timeOf(fate.cause())))
                .orElse(Fate.MEMBER);
    }

    private static Fate together(Group group, Map<Entry, Revoked> entries) {
        Set<Long> older = new TreeSet<>();
        entries.values().forEach(revoked -> older.addAll(revoked.end().older()));
        Cut chain = group.chain();
        Entry first = entries.keySet().stream()
                .min(Comparator.comparing(Trust::timeOf))
                .orElseThrow();
        return Fate.cutAt(new Cut(chain.last(), chain.hash(), chain.first(), List.copyOf(older)), first);
    }
}
