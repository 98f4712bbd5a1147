package dev.weft.controlplane;

import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.NodeId;

/**
 * A signed statement that is in force, such as an offered route.
 *
 * @param key distinguishes the facts of a {@link Topic}; a newer one with the same key replaces this one
 * @param entry the entry that holds it
 */
public record Fact<T>(String key, T value, EntryRef entry) {
    public NodeId author() {
        return entry.author();
    }
}
