package dev.weft.agent.endpoint;

import dev.weft.controlplane.identity.NodeId;
import java.util.Map;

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
     * Returns all current candidates. One thread asks, every few seconds and when the machine's network changes, so
     * this must not block. Candidates for anybody but the search's members are ignored.
     */
    Map<NodeId, Candidates> candidates(Search search);

    /** Is called, on any thread, when the machine's links, addresses or routes may have changed. */
    default void networkChanged() {}

    @Override
    default void close() {}
}
