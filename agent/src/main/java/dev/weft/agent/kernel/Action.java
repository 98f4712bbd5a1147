package dev.weft.agent.kernel;

/**
 * A step of a plan, with what decides when it may be taken and what its failure means.
 *
 * @param device the interface that the step changes; empty for tables, rules and routes
 * @param enforces whether something forbidden stays possible until it is taken
 */
public record Action(Step step, Phase phase, Feature feature, String device, boolean enforces) {
    /** The order in which nothing is ever more open than it was before or will be afterwards. */
    public enum Phase {
        /** Takes away peers, interfaces, forwarding and the rules that admit. */
        CLOSE,

        /** Adds the rules that refuse, and replaces the tables. The tables wait until everything is closed. */
        CHANGE,

        /** Adds what lets packets pass, and removes what refused them. Each waits for what its feature needs. */
        OPEN
    }
}
