package dev.weft.controlplane.detector;

import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event.Incarnation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The suspicions that this node knows of, and when each expires. */
final class Suspicions {
    private final NodeId self;
    private final DetectorConfig config;
    private final Membership members;
    private final Strain strain;
    private final Map<NodeId, Suspicion> suspicions = new TreeMap<>();
    private int presentWhenPlanned;

    private static final class Suspicion {
        final Incarnation incarnation;
        long heardAt;
        long notBefore;
        boolean heardFrom;
        long checkAt = Long.MAX_VALUE;
        long plannedAt = Long.MAX_VALUE;

        Suspicion(Incarnation incarnation, long heardAt) {
            this.incarnation = incarnation;
            this.heardAt = heardAt;
        }
    }

    Suspicions(NodeId self, DetectorConfig config, Membership members, Strain strain) {
        this.self = self;
        this.config = config;
        this.members = members;
        this.strain = strain;
    }

    /** Records a suspicion and returns whether it is new. */
    boolean hear(NodeId target, Incarnation incarnation, long now) {
        Suspicion known = suspicions.get(target);
        if (known != null && known.incarnation.equals(incarnation)) {
            return false;
        }
        Suspicion suspicion = new Suspicion(incarnation, now);
        suspicions.put(target, suspicion);
        plan(target, suspicion, now);
        return true;
    }

    /** Reschedules after a ledger change about the member, which may affect how long suspicions last. */
    void plan(NodeId changed, long now) {
        int count = members.present().size();
        if (count != presentWhenPlanned) {
            // The member count affects the duration of every suspicion.
            presentWhenPlanned = count;
            suspicions.forEach((target, suspicion) -> plan(target, suspicion, now));
            return;
        }
        Suspicion suspicion = suspicions.get(changed);
        if (suspicion != null) {
            plan(changed, suspicion, now);
        }
    }

    /**
     * A shortened suspicion expires no earlier than now, so that this node does not appear late for work that has only
     * just become due.
     */
    private void plan(NodeId target, Suspicion suspicion, long now) {
        suspicion.plannedAt = Math.max(expiresAt(target, suspicion, now), Math.min(suspicion.plannedAt, now));
    }

    /** Records a message from the target, which is therefore alive even if its responses were lost. */
    void heardFrom(NodeId target) {
        Suspicion suspicion = suspicions.get(target);
        if (suspicion != null) {
            suspicion.heardFrom = true;
        }
    }

    /** Whether the target has been heard from since the suspicion began or was last postponed. */
    boolean wasHeard(NodeId target) {
        Suspicion suspicion = suspicions.get(target);
        return suspicion != null && suspicion.heardFrom;
    }

    /**
     * Schedules a probe of the target for the given time, unless the suspicion ends or the target is heard from first.
     */
    void checkAt(NodeId target, long time) {
        Suspicion suspicion = suspicions.get(target);
        if (suspicion != null) {
            suspicion.checkAt = time;
        }
    }

    /** Returns the members to probe now, each only once. */
    List<NodeId> dueForCheck(long now) {
        List<NodeId> due = new ArrayList<>();
        suspicions.forEach((target, suspicion) -> {
            if (now >= suspicion.checkAt) {
                suspicion.checkAt = Long.MAX_VALUE;
                if (!suspicion.heardFrom) {
                    due.add(target);
                }
            }
        });
        return due;
    }

    int count() {
        return suspicions.size();
    }

    /** The suspects whose hosts have refused nobody. */
    List<NodeId> silent() {
        return suspicions.keySet().stream()
                .filter(target -> members.refusals(target) == 0)
                .toList();
    }

    /** Whether so many are suspected that confirming each would swamp the mesh with entries. */
    boolean areMany() {
        return suspicions.size() >= DetectorConfig.MANY_FAILURES;
    }

    void forget(NodeId target) {
        suspicions.remove(target);
    }

    void clear() {
        suspicions.clear();
    }

    /**
     * Extends all suspicions after this node stalled for {@code lateMillis}, during which it could not receive
     * refutations. A more recent suspicion is extended only by its age.
     */
    void postpone(long lateMillis, long now) {
        suspicions.values().forEach(suspicion -> {
            long millis = Math.min(lateMillis, now - suspicion.heardAt);
            suspicion.heardAt += millis;
            suspicion.plannedAt += millis;
            suspicion.checkAt = suspicion.checkAt == Long.MAX_VALUE ? Long.MAX_VALUE : suspicion.checkAt + millis;
        });
    }

    void postponeUntil(NodeId target, long time) {
        Suspicion suspicion = suspicions.get(target);
        if (suspicion != null) {
            suspicion.notBefore = time;
            suspicion.heardFrom = false;
            suspicion.plannedAt = Math.max(suspicion.plannedAt, time);
        }
    }

    List<NodeId> due(long now) {
        if (suspicions.isEmpty()) {
            return List.of();
        }
        if (strain.patience(now) > 1) {
            // The strain may have grown since they were planned, not least through these suspicions.
            suspicions.forEach((target, suspicion) -> {
                if (now >= suspicion.plannedAt) {
                    plan(target, suspicion, now);
                }
            });
        }
        return suspicions.entrySet().stream()
                .filter(entry -> now >= entry.getValue().plannedAt)
                .map(Map.Entry::getKey)
                .toList();
    }

    long nextMillis() {
        long next = Long.MAX_VALUE;
        for (Suspicion suspicion : suspicions.values()) {
            next = Math.min(next, Math.min(suspicion.plannedAt, suspicion.checkAt));
        }
        return next;
    }

    private long expiresAt(NodeId target, Suspicion suspicion, long now) {
        List<NodeId> accusers = members.accusers(target);
        int confirmations = Math.max(0, accusers.size() - 1);
        long duration = config.suspicionMillis(
                confirmations, members.refusals(target), members.present().size() + 1);
        if (members.refusals(target) < DetectorConfig.REFUSALS_NEEDED) {
            duration *= strain.patience(now);
            duration += Math.min(DetectorConfig.MAX_STANDSTILL_MILLIS, members.standstillMillis(target));
        }
        long stagger = Math.max(0, accusers.indexOf(self)) * config.verdictStaggerMillis();
        return Math.max(suspicion.heardAt + duration + stagger, suspicion.notBefore);
    }
}
