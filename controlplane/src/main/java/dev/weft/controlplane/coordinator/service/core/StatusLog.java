package dev.weft.controlplane.coordinator.service.core;

import dev.weft.controlplane.coordinator.protocol.StatusChanges;
import dev.weft.controlplane.coordinator.protocol.StatusChanges.Heard;
import dev.weft.controlplane.coordinator.protocol.Update.Window;
import dev.weft.controlplane.identity.NodeId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Each machine's latest status change, in order. The log never exceeds the number of machines, and a reader that has
 * seen it up to some change needs only the later ones.
 */
final class StatusLog {
    private final TreeMap<Long, Change> byNumber = new TreeMap<>();
    private final Map<NodeId, Long> numbers = new HashMap<>();
    private long count;

    private record Change(NodeId node, Heard heard) {}

    void add(NodeId node, Heard heard) {
        count++;
        Long before = numbers.put(node, count);
        if (before != null) {
            byNumber.remove(before);
        }
        byNumber.put(count, new Change(node, heard));
    }

    long count() {
        return count;
    }

    /** Returns up to {@code limit} changes after the given number. */
    StatusChanges after(long number, int limit) {
        long from = Math.min(number, count);
        long to = from;
        Map<NodeId, Heard> changes = new LinkedHashMap<>();
        for (Map.Entry<Long, Change> each : byNumber.tailMap(from, false).entrySet()) {
            if (changes.size() == limit) {
                return new StatusChanges(new Window(from, to, count), changes, Map.of());
            }
            changes.put(each.getValue().node(), each.getValue().heard());
            to = each.getKey();
        }
        return new StatusChanges(new Window(from, count, count), changes, Map.of());
    }
}
