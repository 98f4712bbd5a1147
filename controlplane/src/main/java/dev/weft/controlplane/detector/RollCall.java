package dev.weft.controlplane.detector;

import dev.weft.controlplane.MeshSize;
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
 * follow them; nearly always the first ends the wait of the rest. The nearest members make their first pass at once, so
 * that they have evidence of their own when the outage arrives.
 */
final class RollCall {
    private static final long NEVER = Long.MAX_VALUE;

    private static final int MAX_OPEN_PROBES = 128;

    /** A call sees for itself how slow the members are, so it uses little of the detector's patience in advance. */
    private static final int MAX_PATIENCE = 2;

    /** A call lasts this many times as long as its slowest answer has taken, as far as the patience allows. */
    private static final int SLOWEST_ANSWERS = 3;

    private static final int MAX_TURNS_OF_ACCUSERS = 4;

    /** The members that have accused nobody spread their calls over this many turns. */
    private static final int TURNS_OF_OTHERS = 4;

    /** After its own call, a node accuses as usual for this many turns, so that no suspicion is held for ever. */
    private static final int TURNS_OF_REST = 3;

    /** A first pass counts as this node's own check for so many turns. */
    private static final int TURNS_OF_EVIDENCE = 2;

    private final NodeId self;
    private final DetectorConfig config;
    private final Membership members;
    private final Suspicions suspicions;
    private final MemberStatusQueries queries;
    private final Probes probes;
    private final Strain strain;
    private final StartupGrace grace;
    private final RandomGenerator random;

    /** The members that have not answered the latest call. */
    private final Map<NodeId, Incarnation> silent = new TreeMap<>();

    private final Queue<NodeId> uncalled = new ArrayDeque<>();
    private final Set<NodeId> called = new HashSet<>();
    private Phase phase = Phase.CALM;
    private long nextAt = NEVER;
    private long turnAt;
    private long beganAt;
    private long lastAnswerAt;

    private enum Phase {
        /** There is no mass failure, and members are accused one by one. */
        CALM,
        /** The last accusations are still on their way, so the order of turns is not known yet. */
        ALARMED,
        /** This node waits for its turn, unless another member's outage comes first. */
        WAITING,
        /** Every member is probed. */
        FIRST_PASS,
        /** The silent members get the time of a suspicion to answer. */
        PAUSE,
        /** Those that are still silent are probed again, and then listed. */
        SECOND_PASS,
        /** Members are accused one by one, and no new call begins. */
        RESTING
    }

    RollCall(
            NodeId self,
            DetectorConfig config,
            Membership members,
            Suspicions suspicions,
            MemberStatusQueries queries,
            Probes probes,
            Strain strain,
            StartupGrace grace,
            RandomGenerator random) {
        this.self = self;
        this.config = config;
        this.members = members;
        this.suspicions = suspicions;
        this.queries = queries;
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
            turnAt = NEVER;
            enter(Phase.ALARMED, now + config.verdictStaggerMillis() * strain.patience(now));
        } else if (mayEndEarly(now) && !isMassFailure()) {
            enter(Phase.CALM, NEVER);
        }
    }

    /** A node whose call has led to an outage needs no rest, in which it would miss its turn at the next split. */
    private boolean mayEndEarly(long now) {
        return phase == Phase.RESTING ? !members.outages().listedBySelf().isEmpty() : holdsBack() && now < turnAt;
    }

    private boolean isMassFailure() {
        return suspicions.count() >= MeshSize.SUSPECTS_OF_A_SPLIT
                && members.followsOutages(self)
                && suspicions.silent().size() >= MeshSize.SUSPECTS_OF_A_SPLIT;
    }

    /**
     * Whether the member has not answered a recent call of this node, and a mere stall would be over by now. That
     * counts for one verdict only.
     */
    boolean takeSilence(NodeId node, Incarnation life, long now) {
        return now - beganAt >= config.standstillMillis(members.present().size() + 1)
                && now - beganAt < TURNS_OF_EVIDENCE * turnMillis(now)
                && !uncalled.contains(node)
                && silent.remove(node, life);
    }

    void heardFrom(NodeId node, long now) {
        if (silent.remove(node) != null) {
            lastAnswerAt = now;
        }
    }

    void clear() {
        silent.clear();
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
        if (phase == Phase.FIRST_PASS && (!silent.isEmpty() || now < turnAt)) {
            enter(Phase.PAUSE, Math.max(now, secondPassAt(now)));
            return List.of();
        }
        List<NodeId> listed =
                silent.keySet().stream().filter(node -> mayList(node, now)).toList();
        enter(Phase.RESTING, now + TURNS_OF_REST * turnMillis(now));
        // A few may merely be slow, and get the full time of a suspicion.
        return listed.size() < MeshSize.SUSPECTS_OF_A_SPLIT ? List.of() : listed;
    }

    /**
     * The call ends when the suspicion that caused it would have, so members that stall together get as long as a
     * single one. In a starved mesh, answers keep trickling in and put the second pass off; after a split, they come
     * promptly or never.
     */
    private long secondPassAt(long now) {
        long atLeast = suspicionMillis() * Math.min(MAX_PATIENCE, strain.patience(now));
        long atMost = suspicionMillis() * strain.patience(now);
        long slowest = SLOWEST_ANSWERS * (lastAnswerAt - beganAt);
        long passMillis = config.probeTimeoutMinMillis() + config.indirectTimeoutMillis();
        return Math.max(turnAt, beganAt)
                + Math.max(atLeast - config.verdictStaggerMillis() - passMillis, Math.min(atMost, slowest));
    }

    private void timeIsUp(long now) {
        switch (phase) {
            case ALARMED -> {
                turnAt = now + waitMillis(now);
                boolean isNear = suspicions.silent().stream().limit(1).anyMatch(queries::isNearEnoughToAccuse);
                enter(Phase.WAITING, isNear ? now : turnAt);
            }
            case WAITING -> {
                silent.clear();
                members.present().forEach(node -> members.incarnation(node).ifPresent(life -> silent.put(node, life)));
                beganAt = now;
                lastAnswerAt = now;
                beginPass(Phase.FIRST_PASS);
            }
            case PAUSE -> {
                if (now >= secondPassAt(now)) {
                    beginPass(Phase.SECOND_PASS);
                } else {
                    enter(Phase.PAUSE, secondPassAt(now));
                }
            }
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
        return 2 * suspicionMillis() * Math.min(2 * MAX_PATIENCE, strain.patience(now));
    }

    private long suspicionMillis() {
        return config.suspicionMinMillis(members.present().size() + 1);
    }

    private void beginPass(Phase pass) {
        called.clear();
        uncalled.clear();
        uncalled.addAll(silent.keySet());
        enter(pass, NEVER);
    }

    /** Starts further probes, and returns whether all have ended. */
    private boolean finishesPass(long now) {
        // Another member's outage may have come first, and a new incarnation is a sign of life.
        silent.entrySet().removeIf(each -> !isPresent(each.getKey(), each.getValue()));
        called.removeIf(node -> !silent.containsKey(node) || !probes.isCalling(node));
        uncalled.removeIf(node -> !silent.containsKey(node));
        while (!uncalled.isEmpty() && called.size() < MAX_OPEN_PROBES) {
            NodeId next = uncalled.remove();
            called.add(next);
            probes.call(next, phase == Phase.FIRST_PASS, now);
        }
        return uncalled.isEmpty() && called.isEmpty();
    }

    private boolean isPresent(NodeId node, Incarnation life) {
        return members.status(node).filter(status -> status.isPresent()).isPresent()
                && members.incarnation(node).filter(life::equals).isPresent();
    }

    /** Members that are owed more time than others are left to a suspicion. */
    private boolean mayList(NodeId node, long now) {
        return members.followsOutages(node)
                && members.standstillMillis(node) == 0
                && grace.mayAccuse(node, Evidence.SILENT, now);
    }

    private void enter(Phase next, long until) {
        phase = next;
        nextAt = until;
    }
}
