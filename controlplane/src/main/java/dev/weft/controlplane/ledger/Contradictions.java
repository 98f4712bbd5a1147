package dev.weft.controlplane.ledger;

import dev.weft.controlplane.Fork;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.AcceptedForks;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Finds entries that claim the same position in their author's feed. */
public final class Contradictions {
    /** Maximum number of forks reported; only a misbehaving member creates many. */
    public static final int MAX_FORKS = 100;

    private Contradictions() {}

    /** The forks of all members; the first ones by member id if there are too many. */
    public static List<Fork> forks(Ledger ledger) {
        return ledger.records().stream()
                .filter(member -> isReported(member.id(), ledger))
                .flatMap(member -> forksOf(member.id(), ledger).stream())
                .limit(MAX_FORKS)
                .toList();
    }

    /** Whether the member has a fork that no owner has accepted. */
    static boolean isReported(NodeId member, Ledger ledger) {
        List<Fork> forks = forksOf(member, ledger);
        return !forks.isEmpty()
                && ledger.facts().all().of(AcceptedForks.TOPIC).stream()
                        .noneMatch(fact -> fact.key().equals(member.toString())
                                && fact.value().equals(AcceptedForks.of(forks))
                                && AcceptedForks.isIndependent(
                                        fact.author(), member, ledger.rights().owners()));
    }

    private static List<Fork> forksOf(NodeId member, Ledger ledger) {
        List<Entry> proof = ledger.contradictions(member);
        if (proof.isEmpty()) {
            return List.of();
        }
        List<List<Entry>> groups = groups(proof);
        // Enough entries with the same number prove a fork even if no two claim the same position.
        List<List<Entry>> shown = groups.isEmpty() ? List.of(proof) : groups;
        return shown.stream()
                .map(group -> new Fork(
                        member,
                        group.getFirst().sequence(),
                        group.stream().map(ledger.times()::at).sorted().toList()))
                .toList();
    }

    /** Groups the entries of one author that contradict each other. */
    static List<List<Entry>> groups(List<Entry> entries) {
        Map<Long, List<Entry>> byNumber = entries.stream().collect(Collectors.groupingBy(Entry::sequence));
        return entries.stream()
                .map(entry -> byNumber.getOrDefault(entry.sequence(), List.of()).stream()
                        .filter(entry::hasSamePrevious)
                        .toList())
                .filter(group -> group.size() > 1)
                .distinct()
                .toList();
    }
}
