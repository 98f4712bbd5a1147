package dev.weft.agent.announcement;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Invitees;
import dev.weft.controlplane.rules.MemberNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Keeps this machine's {@link Invitees} up to date. */
final class InviteeStatements {
    /** They count against a member's facts. A machine that is behind needs to meet only one of those listed. */
    static final int MAX_STATEMENTS = 4;

    /** Joins in a row share an entry, and a restored machine has time to fetch its former lists. */
    static final long PAUSE_MILLIS = 300_000;

    private long nextAtMillis;

    InviteeStatements(long startMillis) {
        nextAtMillis = startMillis + PAUSE_MILLIS;
    }

    /** The statements to sign now, by their keys. A list changes only to take a member in. */
    @SuppressWarnings("MixedMutabilityReturnType")
    Map<String, List<NodeId>> due(NodeId self, View view, long nowMillis) {
        if (nowMillis < nextAtMillis) {
            return Map.of();
        }
        List<NodeId> invitees = view.members().stream()
                .filter(member ->
                        self.equals(member.inviter()) && !member.terms().isEphemeral() && MemberNames.isCurrent(member))
                .map(Member::id)
                .toList();
        List<NodeId> unlisted = new ArrayList<>(invitees);
        Map<String, List<NodeId>> lists = new TreeMap<>();
        for (int number = 0; number < MAX_STATEMENTS && !unlisted.isEmpty(); number++) {
            String key = Integer.toString(number);
            List<NodeId> list = new ArrayList<>(
                    view.facts().statedBy(self, Invitees.TOPIC, key).orElse(List.of()));
            list.retainAll(invitees);
            unlisted.removeAll(list);
            lists.put(key, list);
        }
        Map<String, List<NodeId>> due = new TreeMap<>();
        lists.forEach((key, list) -> {
            while (list.size() < Invitees.MAX_PER_STATEMENT && !unlisted.isEmpty()) {
                list.add(unlisted.remove(0));
                due.put(key, list);
            }
        });
        if (!due.isEmpty()) {
            nextAtMillis = nowMillis + PAUSE_MILLIS;
        }
        return due;
    }
}
