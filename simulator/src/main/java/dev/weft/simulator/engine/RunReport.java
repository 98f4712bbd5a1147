package dev.weft.simulator.engine;

/**
 * The outcome of one simulated run, or the sum of several.
 *
 * @param <R> the implementing type
 */
public interface RunReport<R> {
    /** A hash of all events of a single run. */
    long trace();

    /** Adds the counts of another run to this report. */
    void add(R other);
}
