package dev.weft.agent.endpoint;

import dev.weft.agent.path.Hints;

/**
 * Suggests where members may be, beyond what the ledger says. A candidate proves nothing: a member is found only when
 * it answers there with its key.
 */
public interface EndpointSource extends AutoCloseable {
    /**
     * Is called once, before the first question.
     *
     * @param changed has the sources asked again at once; any thread may call it
     */
    default void start(Runnable changed) {}

    /**
     * Returns the search's hints with all that this source knows now. The agent's loop asks, every few seconds and when
     * the machine's network changes, so this must not block.
     */
    Hints hints(Search search);

    /** Is called when the machine's links, addresses or routes may have changed. */
    default void networkChanged() {}

    @Override
    default void close() {}
}
