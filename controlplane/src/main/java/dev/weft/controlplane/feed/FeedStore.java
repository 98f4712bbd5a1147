package dev.weft.controlplane.feed;

import java.util.List;

/** Keeps entries across restarts. Used by one thread. */
public interface FeedStore extends AutoCloseable {
    /**
     * All entries, each author's in order.
     *
     * @throws StoreException when anything stored is not exactly what was written
     */
    List<Entry> load();

    /**
     * Stores entries in one atomic transaction.
     *
     * @param sync whether they must survive a machine crash once this returns; otherwise they only have to survive a
     *     process crash
     * @throws StoreException when they could not be stored
     */
    default void append(List<Entry> entries, boolean sync) {
        write(entries, List.of(), sync);
    }

    /**
     * Stores entries and drops others in one atomic transaction.
     *
     * @param sync as in {@link #append}
     * @throws StoreException if the write fails
     */
    void write(List<Entry> entries, List<Pruning> prunings, boolean sync);

    /**
     * Writes to the disk without changing anything, which also makes all earlier writes durable.
     *
     * @throws StoreException if that fails
     */
    default void tryWrite() {}

    /**
     * Performs maintenance; should be called periodically.
     *
     * @return a warning for the user about the store; empty if there is none
     */
    String maintain();

    @Override
    void close();
}
