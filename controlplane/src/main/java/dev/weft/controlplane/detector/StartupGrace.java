package dev.weft.controlplane.detector;

import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event.Evidence;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Suppresses accusations while a node is starting. A newly started node accuses no member for a while: others may be
 * about to start too, and running ones may not know it yet. Neither reason explains a refusal from the host of a member
 * that it has already heard from, so that case is exempt. A newly admitted member that has not announced itself gets
 * the same grace period, because usually no member knows yet where to ping it.
 */
final class StartupGrace {
    /**
     * The size limit of each collection. A node that does not fit is accused as early as an established member, or when
     * the grace period ends.
     */
    private static final int MAX_NODES = 1_024;

    private final DetectorConfig config;
    private final Membership members;
    private final Set<NodeId> heard = new HashSet<>();
    /** Newcomers, and when they were first missed. */
    private final Map<NodeId, Long> missedAt = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<NodeId, Long> eldest) {
            return size() > MAX_NODES;
        }
    };

    private long until;

    StartupGrace(DetectorConfig config, Membership members) {
        this.config = config;
        this.members = members;
    }

    void start(long now) {
        until = now + config.startQuietMillis();
        heard.clear();
        missedAt.clear();
    }

    void heardFrom(NodeId node, long now) {
        if (now >= until) {
            heard.clear();
        } else if (heard.size() < MAX_NODES) {
            heard.add(node);
        }
    }

    boolean mayAccuse(NodeId node, Evidence evidence, long now) {
        if (now < until && (evidence != Evidence.REFUSED || !heard.contains(node))) {
            return false;
        }
        if (members.hasAnnounced(node)) {
            missedAt.remove(node);
            return true;
        }
        return now - missedAt.computeIfAbsent(node, missed -> now) >= config.startQuietMillis();
    }
}
