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
    private final Map<Integer, Link> links = new HashMap<>();
    private final Map<Integer, Long> troubledUntil = new HashMap<>();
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
                    trouble(from, to, cut.until());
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

    public void clog(int from, int to, Link.Clog kind, long now, long until) {
        link(from, to).clog(kind, now, until);
        trouble(from, to, until);
    }

    public void flap(int from, int to, long halfPeriodMillis, long phaseMillis, long until) {
        link(from, to).flap(halfPeriodMillis, phaseMillis, until);
        trouble(from, to, until);
    }

    private void trouble(int from, int to, long until) {
        troubledUntil.merge(pair(from, to), until, Math::max);
    }

    /** The time until which traffic between the two nodes may be disrupted in either direction. */
    public long troubledUntil(int a, int b) {
        return Math.max(troubledUntil.getOrDefault(pair(a, b), 0L), troubledUntil.getOrDefault(pair(b, a), 0L));
    }

    private static int pair(int from, int to) {
        return from * MAX_MACHINES + to;
    }

    /** From now on nothing is lost, cut, clogged or repeated. */
    public void heal(long now) {
        faulty = false;
        cuts.clear();
        troubledUntil.replaceAll((pair, until) -> Math.min(until, now));
        links.values().forEach(Link::heal);
    }

    /** Returns the delay in milliseconds of each copy of a datagram; empty if it is lost. */
    public long[] deliveries(int from, int to, long now) {
        Link link = link(from, to);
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

    private Link link(int from, int to) {
        return links.computeIfAbsent(
                pair(from, to),
                pair -> new Link(random.nextDouble() * plan.maxLoss(), random.nextLong(1, plan.maxDelayMillis())));
    }

    private long delay(Link link) {
        return link.delayMillis + (plan.jitterMillis() == 0 ? 0 : random.nextLong(plan.jitterMillis() + 1));
    }
}
