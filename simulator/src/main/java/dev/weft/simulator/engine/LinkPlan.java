package dev.weft.simulator.engine;

/**
 * The conditions of a simulated network.
 *
 * @param maxLoss each directed link has a loss rate between zero and this
 * @param maxDelayMillis each directed link takes between 1 ms and this long
 * @param jitterMillis the maximum extra delay, which reorders datagrams
 * @param duplication share of datagrams that arrive twice, the second up to two seconds later
 * @param replay share of datagrams that arrive once more much later
 */
public record LinkPlan(double maxLoss, long maxDelayMillis, long jitterMillis, double duplication, double replay) {}
