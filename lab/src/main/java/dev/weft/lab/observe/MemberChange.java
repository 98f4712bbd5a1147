package dev.weft.lab.observe;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A change in the status that one node shows for another.
 *
 * @param observer the node that showed the status
 * @param subject the node whose status changed
 * @param status {@code alive}, {@code dead}, {@code left} or {@code revoked}
 * @param at the time of the change
 */
record MemberChange(String observer, String subject, String status, Instant at) {
    private static final Map<String, String> STATUS_BY_EVENT = Map.of(
            "member-joined", "alive",
            "member-recovered", "alive",
            "member-dead", "dead",
            "member-left", "left",
            "member-revoked", "revoked");

    /**
     * Extracts the changes from a log, sorted by observer and subject. Omits suspicions and the return to the previous
     * status after one, because it is random which node suspects which, and whether that is briefly shown. How much a
     * freshly started agent has to catch up on is random too.
     *
     * @param names node names by id prefix, because a new member has no name yet when it is first shown
     */
    static List<MemberChange> in(List<LogEntry> entries, Map<String, String> names) {
        Map<String, String> last = new HashMap<>();
        List<MemberChange> changes = new ArrayList<>();
        for (LogEntry entry : entries) {
            if (entry.event().equals("starting")) {
                last.keySet().removeIf(pair -> pair.startsWith(entry.node() + " "));
            }
            String status = STATUS_BY_EVENT.get(entry.event());
            String subject = names.getOrDefault(entry.field("member"), entry.field("name"));
            if (status == null || subject.equals(entry.node())) {
                continue;
            }
            String before = last.put(entry.node() + " " + subject, status);
            boolean isFirstObservation = before == null && entry.event().equals("member-recovered");
            if (!isFirstObservation && !status.equals(before)) {
                changes.add(new MemberChange(entry.node(), subject, status, entry.at()));
            }
        }
        changes.sort(Comparator.comparing(MemberChange::observer)
                .thenComparing(MemberChange::subject)
                .thenComparing(MemberChange::at));
        return List.copyOf(changes);
    }
}
