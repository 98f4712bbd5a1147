package dev.weft.controlplane.detector;

import dev.weft.controlplane.identity.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * Ends an outage with one entry. When a listed member answers the outage's author, the author pings all the others, and
 * takes those that answer off its list. A member that finds itself listed pings the author, so as to be noticed.
 */
final class Reunion {
    private static final long NEVER = Long.MAX_VALUE;

    /** The author waits while answers keep coming, so that one entry is enough, but no longer than this. */
    private static final int MAX_GATHERING_PERIODS = 4;

    /** A lost ping would cost another entry, and another period. */
    private static final int PINGS_PER_PERIOD = 3;

    /** How long the authors get to bring their lists up to date once a listed member is back, times the slowness. */
    private static final int SETTLING_PERIODS = 4;

    private final DetectorConfig config;
    private final Membership members;
    private final DetectorActions actions;
    private final Strain strain;
    private final RandomGenerator random;

    /** The listed members that were pinged in this period, and those that have answered. */
    private final Set<NodeId> asked = new HashSet<>();

    private final Set<NodeId> answered = new TreeSet<>();
    private long periodEndsAt = NEVER;
    private long gatheringEndsAt;
    private long repeatAt = NEVER;
    private long remindAt = NEVER;
    private long settledAt = Long.MIN_VALUE;
    private int listedCount;
    private int listingsOfSelf;

    Reunion(DetectorConfig config, Membership members, DetectorActions actions, Strain strain, RandomGenerator random) {
        this.config = config;
        this.members = members;
        this.actions = actions;
        this.strain = strain;
        this.random = random;
    }

    /** Called when the outages may have changed. */
    void review(long now) {
        int listedBefore = listedCount;
        listedCount = members.outages().dead().size();
        int listingsBefore = listingsOfSelf;
        listingsOfSelf = members.outages().listingSelf().size();
        // Once off a list, this node believes the rest of it, which are the slowest of its own side.
        if (listedCount < listedBefore || listingsOfSelf < listingsBefore) {
            noteHealing(now);
        }
        if (remindAt == NEVER && !members.outages().listingSelf().isEmpty()) {
            remindAt = now + random.nextLong(periodMillis(now));
        }
    }

    /** Only an answer counts: over a one-way link, the member would be listed again and again. */
    void heardFrom(NodeId node, long now) {
        if (members.outages().dead().contains(node)) {
            noteHealing(now);
        }
        if (members.outages().listedBySelf().contains(node)) {
            ask(node);
            periodEndsAt = Math.min(periodEndsAt, now + periodMillis(now));
        }
        if (remindAt != NEVER && members.outages().listingSelf().equals(List.of(node))) {
            // The author has noticed this node, and has enough to do.
            remindAt = now + MAX_GATHERING_PERIODS * periodMillis(now);
        }
    }

    /**
     * Until then a split is healing, and the outages are probably out of date. If all checked the members that they
     * still list, which are the slowest, those would fall further behind, and be shown as dead by their own side.
     */
    long settledAt() {
        return settledAt;
    }

    private void noteHealing(long now) {
        settledAt = now + SETTLING_PERIODS * config.probePeriodMillis() * strain.slowness();
    }

    void acknowledged(NodeId node, long now) {
        Set<NodeId> listed = members.outages().listedBySelf();
        if (!listed.contains(node)) {
            return;
        }
        if (answered.isEmpty()) {
            asked.add(node);
            listed.forEach(this::ask);
            gatheringEndsAt = now + MAX_GATHERING_PERIODS * periodMillis(now);
            repeatAt = now + periodMillis(now) / PINGS_PER_PERIOD;
        }
        if (answered.add(node)) {
            periodEndsAt = answered.containsAll(listed) ? now : Math.min(gatheringEndsAt, now + periodMillis(now));
        }
    }

    private void ask(NodeId node) {
        if (asked.add(node)) {
            actions.call(node);
        }
    }

    private long periodMillis(long now) {
        return config.probePeriodMillis() * strain.patience(now);
    }

    long nextMillis() {
        return Math.min(periodEndsAt, Math.min(repeatAt, remindAt));
    }

    void wake(long now) {
        if (now >= remindAt) {
            List<NodeId> authors = members.outages().listingSelf();
            authors.forEach(actions::call);
            remindAt = authors.isEmpty() ? NEVER : now + periodMillis(now);
        }
        if (now >= periodEndsAt) {
            List<NodeId> back = List.copyOf(answered);
            endPeriod();
            if (!back.isEmpty()) {
                actions.retractOutage(back);
            }
        } else if (now >= repeatAt) {
            repeatAt = now + periodMillis(now) / PINGS_PER_PERIOD + 1;
            members.outages().listedBySelf().stream()
                    .filter(node -> !answered.contains(node))
                    .forEach(actions::call);
        }
    }

    private void endPeriod() {
        asked.clear();
        answered.clear();
        repeatAt = NEVER;
        periodEndsAt = NEVER;
    }

    void clear() {
        endPeriod();
        remindAt = NEVER;
    }
}
