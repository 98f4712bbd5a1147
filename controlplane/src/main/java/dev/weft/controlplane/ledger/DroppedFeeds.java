package dev.weft.controlplane.ledger;

import dev.weft.controlplane.feed.Pruning;
import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tracks the feeds dropped since the last query because their authors were forgotten or too many joined with one
 * invite, and what a store must keep of them.
 */
final class DroppedFeeds {
    /** Authors with entries stored before this run, whether or not they are held here. */
    private Set<NodeId> stored = Set.of();

    private List<Pruning> prunings = new ArrayList<>();

    /** Records the authors whose stored entries are about to be offered. */
    void expect(Set<NodeId> authors) {
        stored = Set.copyOf(authors);
    }

    void add(NodeId node, long heldSequence) {
        // Nodes it invited before this run may be stored but not held, and they need its admission.
        prunings.add(stored.contains(node) ? new Pruning(node, heldSequence + 1, Set.of()) : Pruning.all(node));
    }

    /** Drops a feed on which no other depends. */
    void addWhole(NodeId node) {
        prunings.add(Pruning.all(node));
    }

    Set<NodeId> nodes() {
        return prunings.stream().map(Pruning::author).collect(Collectors.toSet());
    }

    List<Pruning> take() {
        List<Pruning> taken = prunings;
        prunings = new ArrayList<>();
        return taken;
    }
}
