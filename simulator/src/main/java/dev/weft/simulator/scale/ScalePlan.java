package dev.weft.simulator.scale;

import dev.weft.simulator.scale.weft.Population;

/**
 * One run: all nodes start and idle for a while, then some crash one after the other.
 *
 * @param rules the protocol
 * @param nodes the size of the mesh
 * @param lossPercent the loss on every directed link
 * @param restSeconds the length of the idle phase, in which traffic and false verdicts are counted
 * @param kills how many nodes then crash, with their hosts falling silent too
 * @param killGapMillis the time between crashes
 * @param seed the source of all randomness
 */
public record ScalePlan(
        RuleSet rules, int nodes, int lossPercent, int restSeconds, int kills, int killGapMillis, long seed) {
    /** Nothing is counted during the warm-up, which outlasts the wait of a new node for others that may be starting. */
    static final long WARM_UP_MILLIS = 35_000;

    public static final int MIN_NODES = 3;

    /** The approximate length of the idle phase, summed over all nodes. */
    private static final int REST_NODE_SECONDS = 100_000;

    private static final int KILLS = 20;

    public ScalePlan {
        if (nodes < MIN_NODES || nodes > Population.MAX_NODES || kills > nodes / 2) {
            throw new IllegalArgumentException(nodes + " nodes and " + kills + " kills");
        }
    }

    public static ScalePlan of(RuleSet rules, int nodes, int lossPercent, long seed) {
        return of(rules, nodes, lossPercent, Math.max(1, REST_NODE_SECONDS / nodes), seed);
    }

    /** Crashes a tenth of the nodes, at most twenty, with longer gaps in a small mesh. */
    public static ScalePlan of(RuleSet rules, int nodes, int lossPercent, int restSeconds, long seed) {
        int kills = Math.max(1, Math.min(KILLS, nodes / 10));
        return new ScalePlan(rules, nodes, lossPercent, restSeconds, kills, nodes <= 100 ? 10_000 : 2_000, seed);
    }

    public String heading() {
        return rules.word() + " N=" + nodes + " loss=" + lossPercent + " %";
    }
}
