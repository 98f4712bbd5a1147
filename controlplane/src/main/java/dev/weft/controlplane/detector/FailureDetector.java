package dev.weft.controlplane.detector;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.MeshSize;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event.Evidence;
import dev.weft.controlplane.ledger.event.Event.Incarnation;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * SWIM (Das, Gupta, Motivala, DSN 2002) with suspicion times that shrink with independent accusers (Lifeguard, Dadgar
 * et al., 2018) and eager confirmation: whoever hears a suspicion probes the suspect at once. A plain object for one
 * thread: it is told the time and what happened, and calls {@link DetectorActions}.
 *
 * <pre>
 *   of one probe
 *   state      what happens              next       done
 *   DIRECT     answer                    –          the probe ends
 *   DIRECT     probeTimeoutMillis        INDIRECT   ping once more
 *   DIRECT     the host refuses          INDIRECT   the same, ask helpers, only refusedTimeoutMillis are left
 *   any        the host refuses, and a verdict of others is to be checked                 the check has failed
 *   INDIRECT   now and then              INDIRECT   ping once more; the first time ask helpers, too
 *   INDIRECT   any answer                –          the probe ends
 *   ended      answer of the target      –          how far away it is, is learnt: see {@link RoundTripTimes}
 *   INDIRECT   the host refuses          INDIRECT   ask helpers; only refusedTimeoutMillis are left
 *   INDIRECT   its time is over          –          suspect the target, unless it was heard from, enough others
 *                                                   do, or somebody has only just started: see {@link StartupGrace}
 *   INDIRECT   the same, and nobody was heard       probe the target again: see {@link Isolation}
 *
 *   of one suspicion (of any accuser, against the present life of a member)
 *   heard, not yet an accuser, near by hash         probe the target at once
 *   heard, not yet an accuser, not near             probe it after a while, unless something has come from it
 *   enough others accuse the target                 a probe of it is only a check: see {@link Probes#check}
 *   its time is over, this node is an accuser       pronounce the verdict
 *   the same, but something came from the target    probe the target again
 *   its time is over, this node is none             probe the target again
 *   the same, and only an earlier run was one       probe the target again
 *   the target refutes, leaves, is dead or no member forgotten
 *
 *   of one verdict of others (see {@link DeathChecks})
 *   heard, this node is an accuser                  shown as dead
 *   heard, its own last probe has failed, too       shown as dead
 *   heard, else                                     check the target at once; shown as a suspicion
 *   the check fails                                 shown as dead, unless it may merely stand still
 *   the same, and it may merely stand still         check it once more
 *   it is answered                                  check again after a period, until the target refutes
 *
 *   of a mass failure
 *   several are suspected of silence at once        no further accusation or verdict: see {@link RollCall}
 *   a verdict of others, after a call of its own    shown as dead, if the target did not answer that
 *   else, an outage of another lists the target     a verdict of others, checked once a stall would be over
 *   any verdict of others while a split heals       checked later: see {@link Reunion#settledAt}
 *   an earlier check fails while it heals           the same
 *   a member that this node has listed answers      see {@link Reunion}
 * </pre>
 */
public final class FailureDetector {
    private static final int MAX_ROUNDS_PER_PROBE = 4;

    private final NodeId self;
    private final DetectorConfig config;
    private final Membership members;
    private final DetectorActions actions;
    private final RandomGenerator random;
    private final Rounds rounds;
    private final MeteredProbes metered;
    private final LocalHealth health = new LocalHealth();
    private final Strain strain = new Strain();
    private final Suspicions suspicions;
    private final DeathChecks deaths = new DeathChecks();
    private final Probes probes;
    private final Isolation isolation;
    private final StartupGrace startQuiet;
    private final MemberStatusQueries queries;
    private final DeadContacts contacts;
    private final RollCall rollCall;
    private final Reunion reunion;
    private boolean running;
    private int roundsSkipped;
    /** The wall clock's offset from the monotonic clock when the detector last ran. */
    private long wallAhead;

    public FailureDetector(
            NodeId self, DetectorConfig config, Membership members, DetectorActions actions, RandomGenerator random) {
        this.self = self;
        this.config = config;
        this.members = members;
        this.actions = actions;
        this.random = random;
        this.rounds = new Rounds(self, config, members);
        this.metered = new MeteredProbes(self, members);
        this.startQuiet = new StartupGrace(self, config, members, strain);
        this.probes = new Probes(config, members, actions, random, health, strain, startQuiet);
        this.suspicions = new Suspicions(self, config, members, strain);
        this.isolation = new Isolation(config);
        this.queries = new MemberStatusQueries(self, config, members, suspicions);
        this.contacts = new DeadContacts(self, config, members, random);
        this.rollCall = new RollCall(self, config, members, suspicions, queries, probes, strain, startQuiet, random);
        this.reunion = new Reunion(config, members, actions, strain, random);
    }

    /** Starts probing. Members that are dead now were already dead when this node last ran, and count as verified. */
    public void start(long now, long wallMillis) {
        running = true;
        wallAhead = wallMillis - now;
        startQuiet.start(now);
        isolation.start(now);
        rounds.start(now, wallMillis);
        metered.start(now);
        contacts.start(now);
        members.dead().forEach(node -> members.incarnation(node).ifPresent(life -> deaths.settle(node, life)));
        members.present().forEach(node -> review(node, now));
        reunion.review(now);
    }

    /** Ends all probing. */
    public void stop() {
        running = false;
        probes.clear();
        suspicions.clear();
        deaths.clear();
        rollCall.clear();
        reunion.clear();
    }

    /** Whether a member that is dead in the ledger should be shown as dead; see {@link DeathChecks}. */
    public boolean isShownDead(NodeId node) {
        // While this node catches up, a verdict is in the ledger for a moment before it is reviewed.
        return !running
                || (!deaths.isOpen(node)
                        && !node.equals(self)
                        && members.incarnation(node)
                                .filter(life -> deaths.isConfirmed(node, life))
                                .isPresent());
    }

    /** The local health score: 0 if this node is healthy, up to 7 if it is slow itself. */
    public int healthScore() {
        return health.score();
    }

    /** Whether the mesh or this machine seems overloaded; see {@link Strain}. */
    public boolean isStrained(long now) {
        return patience(now) > 1;
    }

    /** The factor by which timeouts have grown under {@link Strain}; 1 in a calm mesh. */
    public int patience(long now) {
        return strain.patience(now);
    }

    /** The part of the patience that is due to this machine's own lack of CPU. */
    public int slowness() {
        return strain.slowness();
    }

    /** The time at which {@link #wake} is next due; {@link Long#MAX_VALUE} if never. */
    public long nextWakeMillis() {
        if (!running) {
            return Long.MAX_VALUE;
        }
        long next = Math.min(Math.min(rounds.nextMillis(), contacts.nextMillis()), probes.nextMillis());
        next = Math.min(next, Math.min(rollCall.nextMillis(), reunion.nextMillis()));
        next = Math.min(next, metered.nextMillis());
        return Math.min(next, Math.min(suspicions.nextMillis(), deaths.nextMillis()));
    }

    /** Runs any work that is due. */
    public void wake(long now, long wallMillis) {
        if (!running) {
            return;
        }
        noticeStall(now, wallMillis);
        expireProbes(now);
        expireSuspicions(now);
        checkDeaths(now);
        declareOutage(rollCall.advance(now), now);
        reunion.wake(now);
        for (NodeId node : rounds.due(now, wallMillis)) {
            // On a machine that is short of CPU, probes and their answers are much of the load.
            if (queries.isPresent(node) && ++roundsSkipped >= Math.min(MAX_ROUNDS_PER_PROBE, strain.slowness())) {
                roundsSkipped = 0;
                if (rollCall.holdsBack()) {
                    // Silence would lead to nothing, but the member expects the ping, and its digest may start a sync.
                    probes.checkBriefly(node, now);
                } else {
                    probes.begin(node, now);
                }
            }
        }
        for (NodeId node : metered.due(now)) {
            isolation.rested(now);
            probes.begin(node, now);
        }
        contacts.due(now).ifPresent(attempt -> actions.contact(attempt.member(), attempt.isThorough()));
    }

    private void declareOutage(List<NodeId> silent, long now) {
        if (silent.isEmpty()) {
            return;
        }
        silent.forEach(node -> members.incarnation(node).ifPresent(life -> deaths.settle(node, life)));
        actions.declareOutage(silent);
        // The feed may have had no room for all of them.
        silent.forEach(node -> review(node, now));
    }

    /** Silence while this node was stalled is not evidence against any member. */
    private void noticeStall(long now, long wallMillis) {
        // The monotonic clock stops while a machine is suspended. A wall-clock adjustment looks the same, and costs at
        // most the duration of one suspicion.
        long asleepMillis = Math.min(wallMillis - now - wallAhead, config.suspicionMaxMillis());
        wallAhead = wallMillis - now;
        long overdueMillis = now - nextWakeMillis();
        if (overdueMillis >= 0) {
            // Load that the mesh has not caused must not slow it down.
            strain.woke(Math.round(overdueMillis * MeshSize.crowding(members.size())));
        }
        long lateMillis = Math.max(overdueMillis, asleepMillis);
        if (lateMillis < config.stallMillis()) {
            return;
        }
        health.worse(1);
        suspicions.postpone(lateMillis, now);
        probes.resumeAfterStall(now);
        if (lateMillis >= config.suspicionMaxMillis()) {
            contacts.hurry(now);
        }
    }

    /** This machine has other addresses now, from which dead members may be within reach. */
    public void moved(long now) {
        if (running) {
            contacts.hurry(now);
        }
    }

    /** Records a ping from another member. */
    public void pinged(NodeId sender, long now) {
        rounds.pinged(sender, now);
    }

    /** Handles the target's direct response to a probe. */
    public void acknowledged(NodeId target, long probeId, long now) {
        reunion.acknowledged(target, now);
        if (probes.acknowledged(target, probeId, now)) {
            checkAgain(target, now);
        }
    }

    /** Handles the target's response through a helper. */
    public void acknowledgedByHelper(NodeId target, long probeId, long now) {
        if (probes.acknowledgedByHelper(target, probeId, now)) {
            rollCall.heardFrom(target, now);
            checkAgain(target, now);
        }
    }

    private void checkAgain(NodeId target, long now) {
        if (deaths.isOpen(target)) {
            scheduleCheck(target, now + config.probePeriodMillis(), now);
        }
    }

    private void scheduleCheck(NodeId target, long usualTime, long now) {
        if (mayBeHealing(target, now)) {
            deaths.checkAfresh(target, reunion.settledAt());
        } else if (!members.outages().dead().contains(target)) {
            deaths.check(target, usualTime);
        } else {
            // One late check for each listed member, instead of an early one that proves nothing and a second.
            deaths.check(target, now + standstillMillis());
        }
    }

    private boolean mayBeHealing(NodeId target, long now) {
        return now < reunion.settledAt() && members.refusals(target) == 0;
    }

    /** Records a message other than a probe response. The sender is alive, even if it cannot hear this node. */
    public void heardFrom(NodeId node, long now) {
        if (isolation.heard(now)) {
            // The targets of open probes could not hear this node until now either.
            probes.resume(now);
        }
        startQuiet.heardFrom(node, now);
        metered.heardFrom(node, now);
        probes.heardFrom(node);
        suspicions.heardFrom(node);
        rollCall.heardFrom(node, now);
        if (running) {
            reunion.heardFrom(node, now);
        }
        if (queries.isSuspect(node)) {
            deaths.forget(node);
        } else {
            deaths.heardFrom(node, now);
        }
    }

    /**
     * Records that a helper could not reach the target, which at least shows that the helper and this node can reach
     * each other.
     */
    public void nacked(NodeId target, long probeId) {
        probes.nacked(target, probeId);
    }

    /**
     * Handles a report from the target's host that the port is closed. It may be forged, so it only speeds up the
     * probe.
     */
    public void refused(NodeId target, long probeId, long now) {
        if (!probes.isOpen(target, probeId)) {
            return;
        }
        if (isVerdictToBeChecked(target)) {
            // Other members issued the verdict on their own evidence, and the host confirms it.
            probes.forget(target);
            conclude(target, Evidence.REFUSED, false, now);
        } else {
            probes.refused(target, now);
        }
    }

    /** Called when the ledger's information about the member has changed. */
    public void review(NodeId node, long now) {
        if (running) {
            reunion.review(now);
            reviewMember(node, now);
            rollCall.review(now);
            rounds.review(now, now + wallAhead);
            metered.review(now);
        }
    }

    private void reviewMember(NodeId node, long now) {
        MemberStatus status = members.status(node).orElse(MemberStatus.LEFT);
        Incarnation life = members.incarnation(node).orElse(null);
        boolean wasHeard = suspicions.wasHeard(node);
        startQuiet.review(node, now);
        if (status != MemberStatus.SUSPECT) {
            suspicions.forget(node);
        }
        suspicions.plan(node, now);
        if (status == MemberStatus.SUSPECT) {
            deaths.close(node);
        } else if (status != MemberStatus.DEAD) {
            deaths.forget(node);
        }
        if (status.isGone()) {
            strain.forget(node);
            deaths.leave(node);
        }
        contacts.review(node, status == MemberStatus.DEAD && !node.equals(self), now);
        if (node.equals(self) || life == null) {
            return;
        }
        if (status == MemberStatus.SUSPECT || status == MemberStatus.DEAD) {
            deaths.doubt(node, life, now);
            // The end of an outage is no refutation, and says nothing about load.
            if (!members.accusers(node).isEmpty()) {
                strain.accused(node, members.refusals(node) > 0, now);
            }
        } else if (status == MemberStatus.ALIVE) {
            if (strain.slowness() == 1 && isStrained(now) && now < reunion.settledAt()) {
                // The end of an outage brings a few refutations, which must not add up and delay the next one.
                strain.forget(node);
            }
            strain.cleared(node, now);
        }
        switch (status) {
            case SUSPECT -> {
                boolean isNews = suspicions.hear(node, life, now);
                if (isNews && !queries.isAccuser(node) && !suspicions.areMany() && !isHeldBack(node)) {
                    checkSuspicion(node, now);
                }
                if (!queries.isAccuser(node) && queries.enoughAccuse(node)) {
                    probes.hurry(node, now);
                }
            }
            case DEAD -> {
                boolean isAgreed = (standsByAccusation(node) && !wasHeard) || deaths.isConfirmed(node, life);
                if ((rollCall.takeSilence(node, life, now) && !mayBeHealing(node, now))
                        || (isAgreed && couldRefute(node, now) && !deaths.isOpen(node))) {
                    deaths.confirm(node, life);
                } else if (!deaths.isOpen(node)) {
                    scheduleCheck(node, now, now);
                }
            }
            case ALIVE, UNKNOWN -> {}
            case LEFT, REVOKED -> probes.forget(node);
        }
    }

    /**
     * The nearest members probe immediately. The others probe only if the suspicion persists, so that they have their
     * own evidence when a verdict arrives.
     */
    private void checkSuspicion(NodeId node, long now) {
        if (queries.isEagerConfirmer(node)) {
            probes.begin(node, now);
        } else {
            long spread = strain.patience(now)
                    * config.suspicionMinMillis(members.present().size() + 1)
                    / DetectorConfig.CHECK_SHARE;
            suspicions.checkAt(node, now + 2 * spread + random.nextLong(spread + 1));
        }
    }

    private void checkDeaths(long now) {
        for (NodeId node : suspicions.dueForCheck(now)) {
            if (queries.isSuspect(node)) {
                probeSuspect(node, now);
            }
        }
        for (NodeId node : deaths.due(now)) {
            if (isVerdictToBeChecked(node)) {
                deaths.check(node, now + config.probePeriodMillis());
                probes.check(node, now);
            } else {
                deaths.forget(node);
            }
        }
    }

    private void probeSuspect(NodeId target, long now) {
        if (isHeldBack(target) && !queries.isAccuser(target)) {
            return; // the roll call does it for all
        }
        if (!queries.isAccuser(target) && queries.enoughAccuse(target)) {
            probes.check(target, now);
        } else {
            probes.begin(target, now);
        }
    }

    private void expireProbes(long now) {
        probes.advance(now).forEach((target, probe) -> {
            if (probe.heard) {
                return;
            }
            if (!probe.refused
                    && !probe.isCheck
                    && queries.isAlive(target)
                    && !rollCall.holdsBack()
                    && probe.unheardHelpers == probe.askedHelpers) {
                health.worse(1);
            }
            boolean isExcused = !probe.refused && isolation.explains(probe, now);
            conclude(target, probe.refused ? Evidence.REFUSED : Evidence.SILENT, !probe.isCheck && !isExcused, now);
            if (isExcused && probe.isCall) {
                probes.call(target, false, now);
            } else if (isExcused) {
                probes.begin(target, now);
            } else if (probe.isCheck
                    && queries.isSuspect(target)
                    && !queries.isAccuser(target)
                    && !queries.enoughAccuse(target)) {
                // The target's accusers are gone.
                probes.begin(target, now);
            }
        });
    }

    /** Handles a probe that failed to reach the target. */
    private void conclude(NodeId target, Evidence evidence, boolean mayAccuse, long now) {
        MemberStatus status = members.status(target).orElse(MemberStatus.LEFT);
        boolean isChecked = isVerdictToBeChecked(target);
        Incarnation life = members.incarnation(target).orElse(null);
        missed(target);
        if (life != null && (isChecked || status == MemberStatus.SUSPECT)) {
            if (evidence == Evidence.REFUSED) {
                deaths.settle(target, life);
            } else if (isChecked && mayBeHealing(target, now) && !deaths.isAfresh(target)) {
                // Its pings were lost in the split. Only once, since a one-way split seems to heal all the time.
                deaths.checkAfresh(target, reunion.settledAt());
                return;
            } else if (isChecked && !couldRefute(target, now)) {
                deaths.doubt(target, life, now);
                deaths.check(target, now);
                return;
            } else {
                deaths.confirm(target, life);
            }
        }
        if (isChecked) {
            actions.confirmedDead(target);
        }
        if (mayAccuse
                && (evidence == Evidence.REFUSED || !rollCall.holdsBack())
                && startQuiet.mayAccuse(target, evidence, now)
                && status.isPresent()
                && !queries.isAccuser(target)
                && !queries.enoughAccuse(target)) {
            if (life != null && evidence == Evidence.REFUSED) {
                deaths.settle(target, life);
            }
            actions.suspect(target, evidence);
        }
    }

    /**
     * Whether this node has known of the doubt for longer than a mere stall would last, or the host has refused other
     * members too.
     */
    private boolean couldRefute(NodeId target, long now) {
        return members.refusals(target) >= DetectorConfig.REFUSALS_NEEDED
                || deaths.isDoubtedFor(target, standstillMillis(), now);
    }

    void missed(NodeId target) {
        members.incarnation(target).ifPresent(life -> deaths.miss(target, life));
    }

    /** An accusation in this node's feed may be from an earlier run, and is then no evidence until a probe fails. */
    private boolean standsByAccusation(NodeId target) {
        return queries.isAccuser(target)
                && members.incarnation(target)
                        .filter(life -> deaths.hasMissed(target, life))
                        .isPresent();
    }

    private long standstillMillis() {
        return config.standstillMillis(members.present().size() + 1);
    }

    private boolean isVerdictToBeChecked(NodeId target) {
        return deaths.isOpen(target)
                && members.status(target).filter(MemberStatus.DEAD::equals).isPresent();
    }

    private boolean isHeldBack(NodeId suspect) {
        return rollCall.holdsBack() && members.refusals(suspect) == 0;
    }

    private void expireSuspicions(long now) {
        for (NodeId target : suspicions.due(now)) {
            if (!queries.isSuspect(target)) {
                // Another node's entry has ended the target's membership.
                suspicions.forget(target);
            } else if (standsByAccusation(target) && !suspicions.wasHeard(target) && !isHeldBack(target)) {
                // If the verdict turns out not to count, repeating it immediately would not help.
                suspicions.postponeUntil(target, now + config.probePeriodMillis());
                actions.declareDead(target);
            } else {
                suspicions.postponeUntil(target, now + config.probePeriodMillis());
                probeSuspect(target, now);
            }
        }
    }
}
