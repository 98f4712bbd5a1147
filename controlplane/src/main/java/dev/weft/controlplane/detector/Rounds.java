package dev.weft.controlplane.detector;

import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Selects the members to probe in each round of the {@link ProbeSchedule}: the scheduled target, and any member whose
 * expected ping did not arrive.
 */
final class Rounds {
    private static final long NEVER = Long.MAX_VALUE;

    private final NodeId self;
    private final DetectorConfig config;
    private final Membership members;
    private final ProbeSchedule schedule;
    private final ExpectedPings expectedPings = new ExpectedPings();
    private @Nullable NodeId nextTarget;
    private long nextAt;

    Rounds(NodeId self, DetectorConfig config, Membership members) {
        this.self = self;
        this.config = config;
        this.members = members;
        this.schedule = new ProbeSchedule(self, config);
    }

    void start(long now, long wallMillis) {
        expectedPings.clear();
        plan(now, wallMillis);
    }

    /** Called when the members may have changed, since a node with nobody to probe sets no timer. */
    void review(long now, long wallMillis) {
        if (nextAt == NEVER) {
            plan(now, wallMillis);
        }
    }

    private List<NodeId> scheduled() {
        return members.metered().contains(self) ? List.of() : members.unmetered();
    }

    private void plan(long now, long wallMillis) {
        List<NodeId> present = scheduled();
        if (present.isEmpty()) {
            nextAt = NEVER;
            nextTarget = null;
            return;
        }
        ProbeSchedule.Slot slot = schedule.after(wallMillis, present);
        nextAt = now + (slot.atWallMillis() - wallMillis);
        nextTarget = slot.target();
    }

    /** Records a ping from another member. */
    void pinged(NodeId sender, long now) {
        if (!members.metered().contains(sender)) {
            expectedPings.pinged(sender, count(), config.roundMillis(count()), now);
        }
    }

    private int count() {
        return scheduled().size() + 1;
    }

    long nextMillis() {
        return Math.min(nextAt, expectedPings.nextMillis());
    }

    /** Returns the members to probe now. */
    List<NodeId> due(long now, long wallMillis) {
        List<NodeId> due = new ArrayList<>(expectedPings.missing(count(), config.roundMillis(count()), now));
        if (now >= nextAt) {
            NodeId target = nextTarget;
            plan(now, wallMillis);
            if (target != null) {
                due.add(target);
            }
        }
        return due;
    }
}
