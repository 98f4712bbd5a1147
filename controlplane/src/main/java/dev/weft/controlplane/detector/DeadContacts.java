package dev.weft.controlplane.detector;

import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Schedules attempts to contact dead members, so that partitions heal automatically. Idle while no member is dead. */
final class DeadContacts {
    private final DetectorConfig config;
    private final RandomGenerator random;
    private long nextAt = Long.MAX_VALUE;

    DeadContacts(DetectorConfig config, RandomGenerator random) {
        this.config = config;
        this.random = random;
    }

    void start(long now) {
        nextAt = now + random.nextLong(config.deadContactPeriodMillis());
    }

    void someoneIsDead(long now) {
        if (nextAt == Long.MAX_VALUE) {
            start(now);
        }
    }

    long nextMillis() {
        return nextAt;
    }

    /** Returns the member to contact, if an attempt is due. */
    Optional<NodeId> due(long now, Membership members) {
        if (now < nextAt) {
            return Optional.empty();
        }
        List<NodeId> dead = members.dead();
        if (dead.isEmpty()) {
            nextAt = Long.MAX_VALUE;
            return Optional.empty();
        }
        nextAt = now + config.deadContactMillis(members.present().size() + 1, dead.size());
        return Optional.of(dead.get(random.nextInt(dead.size())));
    }
}
