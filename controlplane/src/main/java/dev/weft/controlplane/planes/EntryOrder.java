package dev.weft.controlplane.planes;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event.Admission;
import dev.weft.controlplane.ledger.event.EventCodec;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/** Orders entries so that an empty ledger accepts them: inviters come before their invitees. */
final class EntryOrder {
    private EntryOrder() {}

    /**
     * Sorts the entries.
     *
     * @param entries already in order for each author
     */
    static List<Entry> of(Collection<Entry> entries) {
        Map<NodeId, List<Entry>> feeds = new LinkedHashMap<>();
        entries.forEach(entry -> feeds.computeIfAbsent(entry.author(), author -> new ArrayList<>())
                .add(entry));
        Map<NodeId, List<NodeId>> invitees = new LinkedHashMap<>();
        Queue<NodeId> next = new ArrayDeque<>();
        feeds.forEach((author, feed) -> {
            if (EventCodec.decode(feed.get(0)) instanceof Admission admission
                    && feeds.containsKey(admission.invite().inviterId())) {
                invitees.computeIfAbsent(admission.invite().inviterId(), inviter -> new ArrayList<>())
                        .add(author);
            } else {
                next.add(author);
            }
        });
        List<Entry> ordered = new ArrayList<>();
        while (!next.isEmpty()) {
            NodeId author = next.remove();
            List<Entry> feed = feeds.remove(author);
            if (feed != null) {
                ordered.addAll(feed);
                next.addAll(invitees.getOrDefault(author, List.of()));
            }
        }
        // A cycle of inviters has no valid order; the ledger will report that.
        feeds.values().forEach(ordered::addAll);
        return ordered;
    }
}
