package dev.weft.controlplane.ledger;

import dev.weft.controlplane.Fork;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.AcceptedForks;
import dev.weft.controlplane.ledger.event.EntryTimes;
import java.util.ArrayList;
import java.util.List;

/** Finds entries that claim the same position in their author's feed. */
public final class Contradictions {
    /** Maximum number of forks reported; only a misbehaving member creates many. */
    public static final int MAX_FORKS = 100;

    private Contradictions() {}

    /** The forks of all members; the first ones by member id if there are too many. */
    public static List<Fork> forks(Ledger ledger) {
        return ledger.records().stream()
                .filter(member -> isReported(member.id(), ledger))
                .flatMap(member -> shown(ledger.contradictions(member.id())).stream())
                .limit(MAX_FORKS)
                .map(group -> fork(group, ledger.times()))
                .toList();
    }

    /** Whether the member has a fork that no owner has accepted. */
    static boolean isReported(NodeId member, Ledger ledger) {
        List<Entry> proof = ledger.contradictions(member);
        if (proof.isEmpty()) {
            return false;
        }
        AcceptedForks all = AcceptedForks.of(
                shown(proof).stream().map(group -> fork(group, ledger.times())).toList());
        return ledger.facts().all().of(AcceptedForks.TOPIC).stream()
                .noneMatch(fact -> fact.key().equals(member.toString())
                        && fact.value().equals(all)
                        && AcceptedForks.isIndependent(
                                fact.author(), member, ledger.rights().owners()));
    }

    private static List<List<Entry>> shown(List<Entry> proof) {
        List<List<Entry>> groups = groups(proof);
        // Enough entries with the same number prove a fork even if no two claim the same position.
        return groups.isEmpty() && !proof.isEmpty() ? List.of(proof) : groups;
    }

    private static Fork fork(List<Entry> group, EntryTimes times) {
        Entry first = group.get(0);
        return new Fork(
                first.author(),
                first.sequence(),
                group.stream().map(times::at).sorted().toList());
    }

    /** Groups the entries of one author that contradict each other. */
    static List<List<Entry>> groups(List<Entry> entries) {
        List<List<Entry>> groups = new ArrayList<>();
        for (Entry entry : entries) {
            groups.stream()
                    .filter(group -> group.get(0).hasSamePrevious(entry))
                    .findFirst()
                    .orElseGet(() -> {
                        List<Entry> group = new ArrayList<>();
                        groups.add(group);
                        return group;
                    })
                    .add(entry);
        }
        return groups.stream().filter(group -> group.size() > 1).toList();
    }
}
