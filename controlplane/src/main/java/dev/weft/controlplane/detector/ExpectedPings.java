package dev.weft.controlplane.detector;

import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tracks when other members' pings are due. Under the {@link ProbeSchedule}, each member pings every other member once
 * in n − 1 rounds, at the same point in the round. A missing ping says as much about its sender as an unanswered one
 * does about its target, and costs nothing to detect; this node then pings the sender. Each round thus offers two
 * chances to detect a death instead of one.
 */
final class ExpectedPings {
    /** In a large mesh, one sender's pings are minutes apart, and another member usually notices first. */
    static final int MAX_MEMBERS = 20;

    /** A ping within this margin of the expected time counts as the expected ping. */
    static final long TOLERANCE_MILLIS = 50;

    /** How long to wait for an overdue ping; short, because an unnecessary ping is cheap. */
    static final long PATIENCE_MILLIS = 25;

    /**
     * After this many consecutive misses, pings are no longer expected; the sender's clock may have been adjusted, for
     * example.
     */
    private static final int MAX_MISSED = 2;

    private final Map<NodeId, Expected> expected = new TreeMap<>();
    private long periodMillis;

    private static final class Expected {
        long at;
        /** Whether a ping has arrived at the expected time. Until then, the pings may be unrelated to the schedule. */
        boolean isRegular;

        int missed;

        Expected(long at) {
            this.at = at;
        }
    }

    /** Discards the expectations if the number of members has changed. */
    private boolean isUsable(int members, long roundMillis) {
        long now = members > MAX_MEMBERS ? 0 : (members - 1) * roundMillis;
        if (now != periodMillis) {
            periodMillis = now;
            expected.clear();
        }
        return now > 0;
    }

    /** Records an incoming ping. */
    void pinged(NodeId sender, int members, long roundMillis, long now) {
        if (!isUsable(members, roundMillis)) {
            return;
        }
        Expected known = expected.get(sender);
        if (known == null) {
            if (expected.size() < MAX_MEMBERS) {
                expected.put(sender, new Expected(now + periodMillis));
            }
            return;
        }
        boolean isTimely = Math.abs(now - known.at) <= TOLERANCE_MILLIS;
        if (isTimely || !known.isRegular) {
            known.isRegular = isTimely;
            known.missed = 0;
            known.at = now + periodMillis;
        }
    }

    /** Returns the members whose ping is overdue. Each miss is returned only once. */
    List<NodeId> missing(int members, long roundMillis, long now) {
        List<NodeId> missing = new ArrayList<>();
        if (now < nextMillis() || !isUsable(members, roundMillis)) {
            return missing;
        }
        expected.forEach((sender, ping) -> {
            if (ping.isRegular && now >= ping.at + PATIENCE_MILLIS) {
                missing.add(sender);
                ping.at += periodMillis;
                ping.isRegular = ++ping.missed < MAX_MISSED;
            }
        });
        return missing;
    }

    void clear() {
        expected.clear();
    }

    long nextMillis() {
        long next = Long.MAX_VALUE;
        for (Expected ping : expected.values()) {
            next = ping.isRegular ? Math.min(next, ping.at + PATIENCE_MILLIS) : next;
        }
        return next;
    }
}
