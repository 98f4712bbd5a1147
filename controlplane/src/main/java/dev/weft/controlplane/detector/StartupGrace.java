package dev.weft.controlplane.detector;

import dev.weft.controlplane.MeshSize;
import dev.weft.controlplane.collection.LruMap;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event.Evidence;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Suppresses accusations while a node is starting. A newly started node accuses no member for a while: others may be
 * about to start too, and running ones may not know it yet. Neither reason explains a refusal from the host of a member
 * that it has already heard from, so that case is exempt. A newly admitted member that has not announced itself gets
 * the same grace period, because usually no member knows yet where to ping it, and one that is fetching the ledger gets
 * a longer one, because it cannot answer members that it does not know yet. For as long, such a node accuses nobody of
 * silence itself: it knows too few members to choose its timeouts, to find helpers, or to hear of a refutation.
 */
final class StartupGrace {
    /**
     * The size limit of each collection. A node that does not fit is accused as early as an established member, or when
     * the grace period ends.
     */
    private static final int MAX_NODES = 1_024;

    static final long JOINING_MILLIS = 30_000;

    /** How long a node waits for members that may be starting with it, times the crowding and its own slowness. */
    private static final long OTHERS_STARTING_MILLIS = 30_000;

    private final NodeId self;
    private final DetectorConfig config;
    private final Strain strain;
    private final Membership members;
    private final Set<NodeId> heard = new HashSet<>();
    /** Newcomers, and when they were first missed. */
    private final Map<NodeId, Long> missedAt = new LruMap<>(MAX_NODES);

    /** Members that were seen joining, and when they finished; {@link Long#MAX_VALUE} until then. */
    private final Map<NodeId, Long> joinedAt = new LruMap<>(MAX_NODES);

    private long startedAt;

    StartupGrace(NodeId self, DetectorConfig config, Membership members, Strain strain) {
        this.self = self;
        this.strain = strain;
        this.config = config;
        this.members = members;
    }

    /** Called when the ledger's information about the member has changed. */
    void review(NodeId node, long now) {
        if (members.isJoining(node)) {
            joinedAt.put(node, Long.MAX_VALUE);
        } else {
            joinedAt.computeIfPresent(node, (same, at) -> Math.min(at, now));
        }
    }

    /** Whether it has just joined, and may still be busy setting up a peer and a key for every member. */
    private boolean isSettlingIn(NodeId node, long now) {
        Long at = joinedAt.get(node);
        return at != null && at <= now && now - at < JOINING_MILLIS * crowding();
    }

    private double crowding() {
        return MeshSize.crowding(members.present().size() + 1);
    }

    boolean isNewcomer(NodeId node, long now) {
        return !members.hasAnnounced(node) || members.isJoining(node) || isSettlingIn(node, now);
    }

    void start(long now) {
        startedAt = now;
        heard.clear();
        missedAt.clear();
    }

    void heardFrom(NodeId node, long now) {
        if (now - startedAt >= Math.max(config.startQuietMillis(), Strain.MAX_PATIENCE * OTHERS_STARTING_MILLIS)) {
            heard.clear();
        } else if (heard.size() < MAX_NODES) {
            heard.add(node);
        }
    }

    /**
     * When a whole rack comes back, the first machines would accuse all others, at the worst time for so much work.
     * Members that have been running for longer do not wait, so a single start delays no verdict.
     */
    private boolean mayBeStartingToo(NodeId node, long now) {
        return !heard.contains(node) && now - startedAt < strain.slowness() * OTHERS_STARTING_MILLIS * crowding();
    }

    boolean mayAccuse(NodeId node, Evidence evidence, long now) {
        if (now - startedAt < config.startQuietMillis() && (evidence != Evidence.REFUSED || !heard.contains(node))) {
            return false;
        }
        if (mayBeStartingToo(node, now)) {
            return false;
        }
        boolean lacksLedger = members.isJoining(self) && now - startedAt < JOINING_MILLIS;
        if (evidence != Evidence.REFUSED && (lacksLedger || isSettlingIn(node, now))) {
            return false;
        }
        if (members.hasAnnounced(node) && (evidence == Evidence.REFUSED || !members.isJoining(node))) {
            missedAt.remove(node);
            return true;
        }
        long graceMillis = members.isJoining(node) ? JOINING_MILLIS : config.startQuietMillis();
        return now - missedAt.computeIfAbsent(node, missed -> now) >= graceMillis;
    }
}
