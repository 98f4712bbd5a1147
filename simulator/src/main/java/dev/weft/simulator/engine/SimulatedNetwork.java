package dev.weft.simulator.engine;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** All directed links between nodes, and the active partitions. The chat simulator uses it too. */
public final class SimulatedNetwork {
    /** Machines are numbered from 0 up to this limit, exclusive. */
    public static final int MAX_MACHINES = 64;

    /** The maximum extra delay of a replayed datagram. */
    private static final long MAX_REPLAY_MILLIS = 40_000;

    private final RandomGenerator random;
    private final LinkPlan plan;
    private final Map<Integer, SimulatedLink> links = new HashMap<>();
    private final Map<Integer, Long> disruptedUntil = new HashMap<>();
    private final List<Cut> cuts = new ArrayList<>();
    private boolean faulty = true;
    public long lost;
    public long duplicated;
    public long replayed;
    public long blocked;

    public SimulatedNetwork(LinkPlan plan, RandomGenerator random) {
        this.plan = plan;
        this.random = random;
    }

    public void cut(Cut cut, long now) {
        cuts.removeIf(old -> old.until() <= now);
        cuts.add(cut);
        for (int from = 0; from < MAX_MACHINES; from++) {
            for (int to = 0; to < MAX_MACHINES; to++) {
                if (cut.separates(from, to, now)) {
                    markDisrupted(from, to, cut.until());
                }
            }
        }
    }

    /** Whether any partition is active. */
    public boolean isCut(long now) {
        return cuts.stream().anyMatch(cut -> now < cut.until());
    }

    /** The highest loss rate among the links used so far. */
    public double largestLoss() {
        return links.values().stream().mapToDouble(link -> link.loss).max().orElse(0);
    }

    public void clog(int from, int to, SimulatedLink.Clog kind, long now, long until) {
        link(from, to).clog(kind, now, until);
        markDisrupted(from, to, until);
    }

    public void flap(int from, int to, long halfPeriodMillis, long phaseMillis, long until) {
        link(from, to).flap(halfPeriodMillis, phaseMillis, until);
        markDisrupted(from, to, until);
    }

    private void markDisrupted(int from, int to, long until) {
        disruptedUntil.merge(pair(from, to), until, Math::max);
    }

    /** The time until which traffic between the two nodes may be disrupted in either direction. */
    public long disruptedUntil(int a, int b) {
        return Math.max(disruptedUntil.getOrDefault(pair(a, b), 0L), disruptedUntil.getOrDefault(pair(b, a), 0L));
    }

    private static int pair(int from, int to) {
        return from * MAX_MACHINES + to;
    }

    /** From now on nothing is lost, cut, clogged or repeated. */
    public void heal(long now) {
        faulty = false;
        cuts.clear();
        disruptedUntil.replaceAll((pair, until) -> Math.min(until, now));
        links.values().forEach(SimulatedLink::heal);
    }

    /** Returns the delay in milliseconds of each copy of a datagram; empty if it is lost. */
    public long[] deliveries(int from, int to, long now) {
        SimulatedLink link = link(from, to);
        if (link.drops(now) || cuts.stream().anyMatch(cut -> cut.separates(from, to, now))) {
            blocked++;
            return new long[0];
        }
        if (faulty && random.nextDouble() < link.loss) {
            lost++;
            return new long[0];
        }
        long delay = delay(link) + link.clogDelayMillis(now);
        double fate = faulty ? random.nextDouble() : 1;
        if (fate < plan.duplication()) {
            duplicated++;
            return new long[] {delay, delay + random.nextLong(2_000)};
        }
        if (fate < plan.duplication() + plan.replay()) {
            replayed++;
            return new long[] {delay, delay + random.nextLong(2_000, MAX_REPLAY_MILLIS)};
        }
        return new long[] {delay};
    }

    private SimulatedLink link(int from, int to) {
        return links.computeIfAbsent(
                pair(from, to),
                pair -> new SimulatedLink(
                        random.nextDouble() * plan.maxLoss(), random.nextLong(1, plan.maxDelayMillis())));
    }

    private long delay(SimulatedLink link) {
        return link.delayMillis + (plan.jitterMillis() == 0 ? 0 : random.nextLong(plan.jitterMillis() + 1));
    }
}
