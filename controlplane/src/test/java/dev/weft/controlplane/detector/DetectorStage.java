package dev.weft.controlplane.detector;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event.Evidence;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;

/**
 * One detector in virtual time. Other members answer pings after {@link #ANSWER_MILLIS} unless they are silent. Helpers
 * asked to ping a silent member report failure after {@link #NACK_MILLIS}.
 */
final class DetectorStage implements DetectorActions {
    static final long ANSWER_MILLIS = 5;
    static final long NACK_MILLIS = 200;

    private static final long WALL_START = 1_700_000_000_000L;
    private static final int MAX_WAKES_PER_MILLI = 10;

    final NodeId self;
    final FakeMembership members;
    final FailureDetector detector;
    final List<Deed> deeds = new ArrayList<>();
    final Set<NodeId> silent = new HashSet<>();
    boolean helpersSpeak = true;
    boolean verdictsCount = true;
    long now = 1_000;
    private final PriorityQueue<Arrival> arrivals =
            new PriorityQueue<>((a, b) -> a.at != b.at ? Long.compare(a.at, b.at) : Long.compare(a.number, b.number));
    private long nextNumber;
    private long suspendedMillis;

    /** Higher than the default, so that nearly all of ten members check a suspicion immediately. */
    static final int EAGER_CONFIRMERS = 8;

    private record Arrival(long at, long number, Runnable what) {}

    /** Creates members 0 to {@code count} − 1, all alive. The detector belongs to member {@code self}. */
    DetectorStage(int count, int self) {
        this(count, self, accusingFromTheStart());
    }

    /**
     * The default settings, except that the node may accuse without waiting and more members check a suspicion
     * immediately.
     */
    private static DetectorConfig accusingFromTheStart() {
        DetectorConfig config = DetectorConfig.DEFAULT;
        return new DetectorConfig(
                config.probePeriodMillis(),
                config.probeTimeoutMillis(),
                config.probeTimeoutMinMillis(),
                config.probeTimeoutMaxMillis(),
                config.indirectTimeoutMillis(),
                config.helpers(),
                config.pingRepeats(),
                config.suspicionMinMillis(),
                config.suspicionMaxMillis(),
                config.confirmers(),
                config.deadContactPeriodMillis(),
                config.verdictStaggerMillis(),
                config.refusedTimeoutMillis(),
                config.refusedSuspicionMillis(),
                EAGER_CONFIRMERS,
                config.stallMillis(),
                0,
                0);
    }

    DetectorStage(int count, int self, DetectorConfig config) {
        this.self = id(self);
        this.members = new FakeMembership(this.self);
        for (int i = 0; i < count; i++) {
            members.alive(id(i));
        }
        this.detector = new FailureDetector(this.self, config, members, this, new Random(7));
    }

    static NodeId id(int number) {
        return new NodeId(number, (number + 1) * 7_919L);
    }

    DetectorStage start() {
        detector.start(now, wall());
        return this;
    }

    private long wall() {
        return WALL_START + now + suspendedMillis;
    }

    /** Advances time to {@code end} and processes all events up to and including it. */
    void runUntil(long end) {
        while (next() <= end) {
            step();
        }
        now = end;
    }

    void run(long millis) {
        runUntil(now + millis);
    }

    private long next() {
        long arrival = arrivals.isEmpty() ? Long.MAX_VALUE : arrivals.element().at;
        return Math.min(arrival, detector.nextWakeMillis());
    }

    private void step() {
        now = Math.max(now, next());
        while (!arrivals.isEmpty() && arrivals.element().at <= now) {
            arrivals.remove().what.run();
        }
        for (int wakes = 0; detector.nextWakeMillis() <= now; wakes++) {
            if (wakes == MAX_WAKES_PER_MILLI) {
                throw new AssertionError("the detector wants to be woken again and again at " + now);
            }
            detector.wake(now, wall());
        }
    }

    /** Stalls the process: it does nothing during this time, and wakes before any pending message is delivered. */
    void standStill(long millis) {
        now += millis;
        detector.wake(now, wall());
    }

    /** Suspends the machine: its monotonic clock stops too, so only the wall clock shows the gap. */
    void suspend(long millis) {
        suspendedMillis += millis;
    }

    /** Runs until the detector starts a new probe of the node. */
    Deed.Ping runToPingOf(NodeId target) {
        int seen = deeds.size();
        long limit = now + 600_000;
        while (now < limit) {
            step();
            for (Deed deed : deeds.subList(seen, deeds.size())) {
                if (deed instanceof Deed.Ping ping && ping.target().equals(target) && isFirst(ping)) {
                    return ping;
                }
            }
        }
        throw new AssertionError("no ping of " + target);
    }

    private boolean isFirst(Deed.Ping ping) {
        return deeds(Deed.Ping.class).stream()
                        .filter(other -> other.probeId() == ping.probeId())
                        .count()
                == 1;
    }

    void accuse(NodeId target, Evidence evidence, NodeId... accusers) {
        if (List.of(accusers).contains(self)) {
            detector.missed(target);
        }
        for (NodeId accuser : accusers) {
            members.accuse(target, accuser, evidence);
        }
        detector.review(target, now);
    }

    /** Changes the node's status in the ledger and notifies the detector. */
    void become(NodeId node, MemberStatus status) {
        members.become(node, status);
        detector.review(node, now);
    }

    void refute(NodeId node) {
        members.alive(node);
        detector.review(node, now);
    }

    <D extends Deed> List<D> deeds(Class<D> kind) {
        return deeds.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    <D extends Deed> List<D> deeds(Class<D> kind, NodeId target) {
        return deeds(kind).stream().filter(deed -> deed.target().equals(target)).toList();
    }

    private void later(long millis, Runnable what) {
        arrivals.add(new Arrival(now + millis, nextNumber++, what));
    }

    @Override
    public void ping(NodeId target, long probeId, boolean again) {
        deeds.add(new Deed.Ping(now, target, probeId, again));
        if (!silent.contains(target)) {
            later(ANSWER_MILLIS, () -> detector.acknowledged(target, probeId, now));
        }
    }

    @Override
    public void askToPing(NodeId helper, NodeId target, long probeId) {
        deeds.add(new Deed.Ask(now, target, helper, probeId));
        if (helpersSpeak) {
            later(NACK_MILLIS, () -> detector.nacked(target, probeId));
        }
    }

    @Override
    public void contact(NodeId dead, boolean isThorough) {
        deeds.add(new Deed.Contact(now, dead));
    }

    @Override
    public void suspect(NodeId target, Evidence evidence) {
        deeds.add(new Deed.Suspect(now, target, evidence));
        accuse(target, evidence, self);
    }

    @Override
    public void declareDead(NodeId target) {
        deeds.add(new Deed.DeclareDead(now, target));
        if (verdictsCount) {
            become(target, MemberStatus.DEAD);
        }
    }

    @Override
    public void confirmedDead(NodeId target) {
        deeds.add(new Deed.ConfirmedDead(now, target));
    }
}
