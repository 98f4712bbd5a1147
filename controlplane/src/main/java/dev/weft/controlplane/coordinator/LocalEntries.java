package dev.weft.controlplane.coordinator;

import dev.weft.controlplane.feed.FeedSet;
import java.util.function.Function;

/** Gives a coordinator's client read access to the machine's entries. */
public interface LocalEntries {
    /**
     * Runs the reader where the entries can be read safely, and returns its result. The reader must not modify or
     * retain the feeds, and must finish within milliseconds. May be called from any thread; blocks until the reader has
     * run.
     *
     * @throws IllegalStateException if the owner of the entries has stopped
     */
    <T> T read(Function<FeedSet, T> reader);
}
