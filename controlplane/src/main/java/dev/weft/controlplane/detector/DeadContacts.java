package dev.weft.controlplane.detector;

import dev.weft.controlplane.identity.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Schedules attempts to contact dead members, so that partitions heal automatically. They are tried in turn: quickly
 * while a split is young, and slowly afterwards, because a member that starts, wakes or moves speaks first.
 */
final class DeadContacts {
    /** How long attempts stay quick after a death, and after a start, which may fall into a split. */
    private static final long YOUNG_SPLIT_MILLIS = 600_000;

    /** How long they are quick after a sign that the dead may be within reach again. */
    private static final long HURRY_MILLIS = 30_000;

    /** How long all attempts are thorough after either. */
    private static final long THOROUGH_MILLIS = 10_000;

    private static final long THOROUGH_PAUSE_MILLIS = 90_000;

    /** A slow lap of the dead takes this many periods, which is short enough to hold a NAT's mapping open. */
    private static final int SLOW_LAP_PERIODS = 25;

    /** The same for a metered node that can leave the search to others. */
    private static final int METERED_LAP_PERIODS = 600;

    private static final long NEVER = Long.MAX_VALUE;

    private final NodeId self;
    private final DetectorConfig config;
    private final Membership members;
    private final RandomGenerator random;

    /** A subset of the members; it tells a death from other news about a dead member. */
    private final Set<NodeId> knownDead = new HashSet<>();

    private long nextAt = NEVER;
    private long splitAt;
    private long hurriedAt;
    private long thoroughAt;
    private int thoroughLeft;
    private int turn;

    /** @param isThorough see {@link DetectorActions#contact} */
    record Attempt(NodeId member, boolean isThorough) {}

    DeadContacts(NodeId self, DetectorConfig config, Membership members, RandomGenerator random) {
        this.self = self;
        this.config = config;
        this.members = members;
        this.random = random;
    }

    void start(long now) {
        knownDead.clear();
        knownDead.addAll(members.dead());
        // Members that began at the same place would all try the same one.
        turn = (int) self.low();
        nextAt = NEVER;
        splitAt = now;
        hurry(now);
    }

    /** Called when the ledger's information about another member has changed. */
    void review(NodeId node, boolean isDead, long now) {
        if (isDead && knownDead.add(node)) {
            splitAt = now;
            hurry(now);
        } else if (!isDead && knownDead.remove(node) && !knownDead.isEmpty()) {
            hurry(now);
        }
    }

    /** Tries the dead quickly and thoroughly for a while. */
    void hurry(long now) {
        hurriedAt = now;
        if (nextAt == NEVER || nextAt > now + quickMillis()) {
            nextAt = now + random.nextLong(config.deadContactPeriodMillis());
        }
    }

    long nextMillis() {
        return nextAt;
    }

    /** Returns the attempt that is due, if any. */
    Optional<Attempt> due(long now) {
        if (now < nextAt) {
            return Optional.empty();
        }
        List<NodeId> dead = members.dead();
        if (dead.isEmpty()) {
            nextAt = NEVER;
            return Optional.empty();
        }
        nextAt = now + Math.max(quickMillis(), quickMillis() * lapPeriods(now) / dead.size());
        if (now - hurriedAt < THOROUGH_MILLIS || now - thoroughAt >= THOROUGH_PAUSE_MILLIS) {
            thoroughLeft = dead.size();
        }
        boolean isThorough = thoroughLeft > 0;
        if (isThorough) {
            thoroughLeft--;
            thoroughAt = now;
        }
        return Optional.of(new Attempt(dead.get(Math.floorMod(turn++, dead.size())), isThorough));
    }

    private long quickMillis() {
        return config.deadContactMillis(
                members.present().size() + 1, members.dead().size());
    }

    private int lapPeriods(long now) {
        if (now - hurriedAt < HURRY_MILLIS) {
            return 1;
        }
        if (members.metered().contains(self) && !members.unmetered().isEmpty()) {
            return METERED_LAP_PERIODS;
        }
        return now - splitAt < YOUNG_SPLIT_MILLIS ? 1 : SLOW_LAP_PERIODS;
    }
}
