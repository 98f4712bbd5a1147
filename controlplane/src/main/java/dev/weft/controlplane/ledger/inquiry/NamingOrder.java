package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.rules.MemberNames;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Tells which of the members that share a name had it first, by their own clocks. It serves only for advice. */
public final class NamingOrder {
    private NamingOrder() {}

    /** The current members whose name is shared, in the order in which they took it. */
    public static List<NodeId> of(View view, Ledger ledger) {
        return view.members().stream()
                .filter(MemberNames::isCurrent)
                .collect(Collectors.groupingBy(Member::name))
                .values()
                .stream()
                .filter(same -> same.size() > 1)
                .flatMap(List::stream)
                .map(member -> Map.entry(member.id(), namedAt(member, view, ledger)))
                .sorted(Map.Entry.<NodeId, Instant>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Old announcements are pruned, so a member counts from its admission unless one with another name is held. */
    private static Instant namedAt(Member member, View view, Ledger ledger) {
        List<Entry> feed = ledger.feeds().counting(member.id());
        if (feed.isEmpty() || !view.predecessorsOf(member.id()).isEmpty()) {
            return Instant.MIN;
        }
        Entry naming = feed.get(0);
        boolean hadOther = false;
        for (Entry entry : feed) {
            if (entry.kind() == EventCodec.ANNOUNCED && EventCodec.decode(entry) instanceof Event.Announced announced) {
                naming = hadOther ? entry : naming;
                hadOther = !announced.name().equals(member.name());
            }
        }
        return ledger.times().at(naming);
    }
}
