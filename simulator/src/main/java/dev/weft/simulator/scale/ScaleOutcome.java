package dev.weft.simulator.scale;

/**
 * The results of one run.
 *
 * @param nodeSeconds the length of the idle phase times the number of nodes
 * @param bytesPerNodeSecond in the idle phase, including headers
 * @param datagramsPerNodeSecond in the idle phase
 * @param falseSuspicions incarnations of running nodes that were suspected in the idle phase
 * @param falseVerdicts incarnations of running nodes that were declared dead in the idle phase
 * @param falseDeadShown how often a node started to show a running node as dead in the idle phase
 * @param toVerdict the time from each crash to the first verdict
 * @param toSurvivor the time from each crash until each survivor shows it
 * @param spread the time from the first verdict until each survivor shows it
 * @param events the number of simulated events
 * @param trace a hash that is equal for identical runs
 */
public record ScaleOutcome(
        ScalePlan plan,
        double nodeSeconds,
        double bytesPerNodeSecond,
        double datagramsPerNodeSecond,
        long falseSuspicions,
        long falseVerdicts,
        long falseDeadShown,
        Distribution toVerdict,
        Distribution toSurvivor,
        Distribution spread,
        long events,
        long trace) {}
