package dev.weft.controlplane.detector;

import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The probes of metered members, which have no place in the {@link ProbeSchedule}. Each pings one <i>watcher</i>, the
 * next unmetered member by id, and is probed only when it has been quiet. So the cost does not grow with the mesh, and
 * the end that is usually behind a NAT, with its radio asleep, speaks first.
 */
final class MeteredProbes {
    private static final long PING_MILLIS = 10_000;
    private static final long OVERDUE_MILLIS = 12_000;

    /** A metered node that has heard nobody for this long probes all members. */
    private static final long ALONE_MILLIS = 16_000;

    /** The other members together probe it once in this time, since the watcher may follow another control plane. */
    private static final long BACKUP_MILLIS = 300_000;

    private final NodeId self;
    private final Membership members;

    /** How long each of some present members may be quiet, and when it was last heard or probed. */
    private final Map<NodeId, Long> limits = new TreeMap<>();

    private final Map<NodeId, Long> quietSince = new HashMap<>();
    private long aloneSince;
    private boolean isMetered;

    MeteredProbes(NodeId self, Membership members) {
        this.self = self;
        this.members = members;
    }

    void start(long now) {
        quietSince.clear();
        isMetered = false;
        review(now);
    }

    /** Called when the members may have changed. */
    void review(long now) {
        Set<NodeId> metered = members.metered();
        aloneSince = isMetered ? aloneSince : now;
        isMetered = metered.contains(self) && !members.present().isEmpty();
        limits.clear();
        if (!metered.isEmpty() && !members.present().isEmpty()) {
            assign(metered);
        }
        quietSince.keySet().retainAll(limits.keySet());
        // A probe that is due in the past would look like a stall of this node.
        limits.forEach(
                (node, limit) -> quietSince.put(node, Math.max(quietSince.getOrDefault(node, now), now - limit)));
    }

    private void assign(Set<NodeId> metered) {
        List<NodeId> watchers = new ArrayList<>(members.unmetered());
        if (!isMetered) {
            watchers.add(self);
        } else if (watchers.isEmpty()) {
            watchers.addAll(metered);
        }
        Collections.sort(watchers);
        for (NodeId node : metered) {
            int next = Math.abs(Collections.binarySearch(watchers, node) + 1);
            NodeId watcher = watchers.get(next % watchers.size());
            if (node.equals(self)) {
                limits.put(watcher, PING_MILLIS);
            } else if (watcher.equals(self)) {
                limits.putIfAbsent(node, OVERDUE_MILLIS);
            } else if (!isMetered) {
                limits.put(node, BACKUP_MILLIS * (watchers.size() - 1));
            }
        }
    }

    void heardFrom(NodeId node, long now) {
        quietSince.replace(node, now);
        aloneSince = now;
    }

    long nextMillis() {
        long next = isMetered ? aloneSince + ALONE_MILLIS : Long.MAX_VALUE;
        for (Map.Entry<NodeId, Long> quiet : quietSince.entrySet()) {
            next = Math.min(next, quiet.getValue() + limits.getOrDefault(quiet.getKey(), 0L));
        }
        return next;
    }

    /** Returns the members to probe now. */
    List<NodeId> due(long now) {
        if (now < nextMillis()) {
            return List.of();
        }
        List<NodeId> due = limits.keySet().stream()
                .filter(node -> now - quietSince.getOrDefault(node, now) >= limits.getOrDefault(node, 0L))
                .toList();
        due.forEach(node -> quietSince.put(node, now));
        if (isMetered && now - aloneSince >= ALONE_MILLIS) {
            aloneSince = now;
            return members.present();
        }
        return due;
    }
}
