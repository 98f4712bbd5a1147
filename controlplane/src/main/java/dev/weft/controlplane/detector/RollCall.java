package dev.weft.controlplane.detector;

import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event.Evidence;
import dev.weft.controlplane.ledger.event.Event.Incarnation;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * Treats a mass failure as one event. Several silent suspects at once have a common cause, and accusing each of its
 * victims would cost every member three entries for each. So all members hold back, and one of them probes everybody
 * twice and lists the silent ones in an outage. The accusers take turns at this in id order, and the other members
 * follow them; nearly always the first ends the wait of the rest.
 */
final class RollCall {
    private static final long NEVER = Long.MAX_VALUE;

    /** Leaves room for the other probes. */
    private static final int MAX_OPEN_PROBES = DetectorConfig.MAX_PROBES * 3 / 4;

    private static final int MAX_TURNS_OF_ACCUSERS = 4;

    /** The members that have accused nobody spread their calls over this many turns. */
    private static final int TURNS_OF_OTHERS = 4;

    /** After its own call, a node accuses as usual for this many turns, so that no suspicion is held for ever. */
    private static final int TURNS_OF_REST = 3;

    private final NodeId self;
    private final DetectorConfig config;
    private final Membership members;
    private final Suspicions suspicions;
    private final Probes probes;
    private final Strain strain;
    private final StartupGrace grace;
    private final RandomGenerator random;

    /** The members that have not answered the present call. */
    private final Map<NodeId, Incarnation> silent = new TreeMap<>();

    private final Queue<NodeId> uncalled = new ArrayDeque<>();
    private final Set<NodeId> called = new HashSet<>();
    private Phase phase = Phase.CALM;
    private long nextAt = NEVER;
    private long secondPassAt;

    private enum Phase {
        CALM,
        /** The last accusations are still on their way, so the order of turns is not known yet. */
        ALARMED,
        WAITING,
        FIRST_PASS,
        PAUSE,
        SECOND_PASS,
        RESTING
    }

    RollCall(
            NodeId self,
            DetectorConfig config,
            Membership members,
            Suspicions suspicions,
            Probes probes,
            Strain strain,
            StartupGrace grace,
            RandomGenerator random) {
        this.self = self;
        this.config = config;
        this.members = members;
        this.suspicions = suspicions;
        this.probes = probes;
        this.strain = strain;
        this.grace = grace;
        this.random = random;
    }

    /** Whether accusations and verdicts that rest on silence are held back. */
    boolean holdsBack() {
        return phase != Phase.CALM && phase != Phase.RESTING;
    }

    /** Called when the suspicions may have changed. */
    void review(long now) {
        if (phase == Phase.CALM && isMassFailure()) {
            enter(Phase.ALARMED, now + config.verdictStaggerMillis() * strain.patience(now));
        } else if ((phase == Phase.ALARMED || phase == Phase.WAITING) && !isMassFailure()) {
            enter(Phase.CALM, NEVER);
        }
    }

    private boolean isMassFailure() {
        int needed = config.massFailureSuspects(members.present().size() + 1);
        return suspicions.count() >= needed
                && members.outages().areUnderstood()
                && suspicions.silent().size() >= needed;
    }

    void heardFrom(NodeId node) {
        silent.remove(node);
    }

    void clear() {
        silent.clear();
        uncalled.clear();
        called.clear();
        enter(Phase.CALM, NEVER);
    }

    /** During a pass, the probes' own timers wake the detector. */
    long nextMillis() {
        return nextAt;
    }

    /** Does what is due, and returns the members to list in an outage now; nearly always none. */
    List<NodeId> advance(long now) {
        if (now >= nextAt) {
            timeIsUp(now);
        }
        if ((phase != Phase.FIRST_PASS && phase != Phase.SECOND_PASS) || !finishesPass(now)) {
            return List.of();
        }
        if (phase == Phase.FIRST_PASS && !silent.isEmpty()) {
            enter(Phase.PAUSE, Math.max(now, secondPassAt));
            return List.of();
        }
        List<NodeId> listed = silent.keySet().stream()
                .filter(node -> members.outages().areUnderstood() && mayList(node, now))
                .toList();
        silent.clear();
        enter(Phase.RESTING, now + TURNS_OF_REST * turnMillis(now));
        return listed;
    }

    private void timeIsUp(long now) {
        switch (phase) {
            case ALARMED -> enter(Phase.WAITING, now + waitMillis(now));
            case WAITING -> {
                members.present().forEach(node -> members.incarnation(node).ifPresent(life -> silent.put(node, life)));
                // A member that merely stands still gets as long as it would to refute a suspicion.
                secondPassAt = now + suspicionMillis(now);
                beginPass(Phase.FIRST_PASS);
            }
            case PAUSE -> beginPass(Phase.SECOND_PASS);
            case RESTING -> {
                enter(Phase.CALM, NEVER);
                review(now);
            }
            case CALM, FIRST_PASS, SECOND_PASS -> {}
        }
    }

    /** The accusers are known to be on this side, which the other members need not be. */
    private long waitMillis(long now) {
        TreeSet<NodeId> accusers = new TreeSet<>();
        suspicions.silent().forEach(suspect -> accusers.addAll(members.accusers(suspect)));
        long turn = turnMillis(now);
        return accusers.contains(self)
                ? turn * Math.min(MAX_TURNS_OF_ACCUSERS, accusers.headSet(self).size())
                : turn * Math.min(MAX_TURNS_OF_ACCUSERS, accusers.size()) + random.nextLong(TURNS_OF_OTHERS * turn);
    }

    /** Longer than a call takes. */
    private long turnMillis(long now) {
        return 2 * suspicionMillis(now);
    }

    private long suspicionMillis(long now) {
        return config.suspicionMinMillis(members.present().size() + 1) * strain.patience(now);
    }

    private void beginPass(Phase pass) {
        uncalled.addAll(silent.keySet());
        enter(pass, NEVER);
    }

    /** Starts further probes, and returns whether all have ended. */
    private boolean finishesPass(long now) {
        // Another member's outage may have come first, and a new incarnation is a sign of life.
        silent.entrySet().removeIf(each -> !isPresent(each.getKey(), each.getValue()));
        called.removeIf(node -> !silent.containsKey(node) || !probes.isOpen(node));
        uncalled.removeIf(node -> !silent.containsKey(node));
        while (!uncalled.isEmpty() && probes.count() < MAX_OPEN_PROBES) {
            NodeId next = uncalled.remove();
            called.add(next);
            probes.begin(next, now);
        }
        return uncalled.isEmpty() && called.isEmpty();
    }

    private boolean isPresent(NodeId node, Incarnation life) {
        return members.status(node).filter(status -> status.isPresent()).isPresent()
                && members.incarnation(node).filter(life::equals).isPresent();
    }

    /** Members that are owed more time than others are left to a suspicion. */
    private boolean mayList(NodeId node, long now) {
        return members.hasAnnounced(node)
                && members.standstillMillis(node) == 0
                && grace.mayAccuse(node, Evidence.SILENT, now);
    }

    private void enter(Phase next, long until) {
        phase = next;
        nextAt = until;
    }
}
