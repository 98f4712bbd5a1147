package dev.weft.controlplane.planes;

import dev.weft.controlplane.coordinator.LocalEntries;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.nodeplane.NodePlane;
import dev.weft.controlplane.surroundings.Surroundings;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/** Gives the coordinator client read access to a node's entries. */
final class NodeEntries implements LocalEntries {
    private final NodePlane node;

    NodeEntries(NodePlane node) {
        this.node = node;
    }

    @Override
    public <T> T read(Function<FeedSet, T> reader) {
        try {
            return Surroundings.current().join(node.readSent(reader));
        } catch (CompletionException e) {
            throw new IllegalStateException("the node has ended: " + e.getCause(), e);
        }
    }
}
