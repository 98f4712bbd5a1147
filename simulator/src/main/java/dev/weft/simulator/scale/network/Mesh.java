package dev.weft.simulator.scale.network;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;

/** All nodes and the network between them, in virtual time. The seed determines the run. */
public final class Mesh {
    private static final long NEVER = Long.MAX_VALUE;

    /** The typical skew between network-synchronised clocks. */
    private static final int CLOCK_SPREAD_MILLIS = 20;

    private static final long WALL_START_MILLIS = 1_800_000_000_000L;

    public final EventQueue agenda = new EventQueue();
    public final Tally tally;
    private final LinkConditions conditions;
    private final RandomGenerator random;
    private final Peer[] peers;
    private final Wake[] wakes;
    private final long[] crashedAt;
    private final boolean[] hostAnswers;
    private final long[] pausedUntil;
    private final int[] clockOffset;
    private long trace;

    /** Creates the nodes for one protocol. */
    public interface Maker {
        Peer make(int index, Mesh mesh, RandomGenerator random);
    }

    private final class Wake implements EventQueue.Event {
        final int index;
        long plannedAt = NEVER;

        Wake(int index) {
            this.index = index;
        }

        @Override
        public void happen(long now) {
            if (plannedAt != now) {
                return;
            }
            plannedAt = NEVER;
            if (crashedAt[index] <= now) {
                return;
            }
            if (now >= pausedUntil[index] && peers[index].nextWakeMillis() <= now) {
                trace = trace * 31 + now + index;
                peers[index].wake(now);
            }
            planWake(index, now);
        }
    }

    public Mesh(int nodes, LinkConditions conditions, long seed, Maker maker) {
        this.conditions = conditions;
        this.random = new SplittableRandom(seed);
        this.peers = new Peer[nodes];
        this.wakes = new Wake[nodes];
        this.crashedAt = new long[nodes];
        this.hostAnswers = new boolean[nodes];
        this.pausedUntil = new long[nodes];
        this.clockOffset = new int[nodes];
        Arrays.fill(crashedAt, NEVER);
        this.tally = new Tally(nodes, this);
        for (int i = 0; i < nodes; i++) {
            clockOffset[i] = random.nextInt(CLOCK_SPREAD_MILLIS + 1);
            peers[i] = maker.make(i, this, new SplittableRandom(random.nextLong()));
            wakes[i] = new Wake(i);
        }
    }

    public int size() {
        return peers.length;
    }

    public long now() {
        return agenda.now();
    }

    /** The time on the node's own clock. */
    public long wallMillis(int index) {
        return WALL_START_MILLIS + agenda.now() + clockOffset[index];
    }

    /** A hash that is equal for identical runs. */
    public long trace() {
        return trace;
    }

    /** Starts each node at a random time within the given period. */
    public void startAll(long withinMillis) {
        for (int i = 0; i < peers.length; i++) {
            int index = i;
            agenda.at(now() + random.nextLong(withinMillis), time -> {
                peers[index].start(time);
                planWake(index, time);
            });
        }
    }

    /** Schedules a local action on a node for the current time. */
    public void scheduleOn(int index, LongConsumer action) {
        agenda.at(now(), time -> {
            action.accept(time);
            planWake(index, time);
        });
    }

    public void runUntil(long end) {
        agenda.runUntil(end);
    }

    public void send(Datagram datagram) {
        tally.sent(datagram);
        if (conditions.loses(random)) {
            return;
        }
        long delay = conditions.delayMillis(datagram.from(), datagram.to(), random);
        agenda.at(now() + delay, time -> arrive(datagram, time));
    }

    /** Draws whether this many consecutive datagrams would all get through. */
    public boolean getThrough(int datagrams) {
        for (int i = 0; i < datagrams; i++) {
            if (conditions.loses(random)) {
                return false;
            }
        }
        return true;
    }

    /** Sends over a reliable connection, so a running receiver always gets the message. */
    public void sendReliably(Datagram datagram) {
        tally.sent(datagram);
        long delay = 3 * conditions.delayMillis(datagram.from(), datagram.to(), random);
        agenda.at(now() + delay, time -> arrive(datagram, time));
    }

    private void arrive(Datagram datagram, long now) {
        int to = datagram.to();
        if (crashedAt[to] <= now) {
            refuse(datagram, now);
        } else if (now < pausedUntil[to]) {
            agenda.at(pausedUntil[to], time -> arrive(datagram, time));
        } else {
            trace = trace * 31 + now + datagram.from() + 7L * to;
            peers[to].receive(datagram, now);
            planWake(to, now);
        }
    }

    private void refuse(Datagram probe, long now) {
        int prober = probe.from();
        if (probe.probeId() == 0 || !hostAnswers[probe.to()] || conditions.loses(random)) {
            return;
        }
        agenda.at(now + conditions.delayMillis(probe.to(), prober, random), time -> {
            if (isUp(prober)) {
                peers[prober].refused(probe.to(), probe.probeId(), time);
                planWake(prober, time);
            }
        });
    }

    private void planWake(int index, long now) {
        long at = Math.max(Math.max(now, pausedUntil[index]), peers[index].nextWakeMillis());
        if (at < wakes[index].plannedAt) {
            wakes[index].plannedAt = at;
            agenda.at(at, wakes[index]);
        }
    }

    public boolean isUp(int index) {
        return crashedAt[index] > now();
    }

    /** Whether the node is running and not paused. */
    public boolean isAwake(int index) {
        return isUp(index) && now() >= pausedUntil[index];
    }

    long crashedAt(int index) {
        return crashedAt[index];
    }

    /**
     * Crashes the node's process.
     *
     * @param answers whether its host stays up and refuses probes
     */
    public void crash(int index, boolean answers) {
        crashedAt[index] = now();
        hostAnswers[index] = answers;
    }

    /** Pauses the node's process; incoming datagrams are queued. */
    public void pause(int index, long millis) {
        pausedUntil[index] = Math.max(pausedUntil[index], now() + millis);
    }
}
