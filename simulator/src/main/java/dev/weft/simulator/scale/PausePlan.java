package dev.weft.simulator.scale;

/**
 * A run in which members are paused or slowed, one after the other.
 *
 * @param kind the type of fault
 * @param times how many members are affected, one at a time
 * @param stillMillis the length of the pause; for a slow member, the maximum length of each repeated pause
 */
public record PausePlan(RuleSet rules, int nodes, int lossPercent, Kind kind, int times, long stillMillis, long seed) {
    /** The fault applied to a member. */
    public enum Kind {
        /** The member pauses once. */
        STILL("still for 2 s"),
        /**
         * For 30 s, the member alternately pauses for up to {@code stillMillis} and runs for equally long on average.
         */
        SLOW("half of the time, for 30 s");

        public final String words;

        Kind(String words) {
            this.words = words;
        }
    }

    public static PausePlan of(RuleSet rules, int nodes, int lossPercent, Kind kind, long seed) {
        return kind == Kind.STILL
                ? new PausePlan(rules, nodes, lossPercent, kind, 200, 2_000, seed)
                : new PausePlan(rules, nodes, lossPercent, kind, 50, 400, seed);
    }

    public String heading() {
        return rules.word() + " N=" + nodes + " loss=" + lossPercent + " % " + kind.words;
    }
}
