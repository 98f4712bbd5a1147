package dev.weft.controlplane.coordinator;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import java.util.SortedSet;

/**
 * A comparison of a coordinator's entries with this machine's.
 *
 * @param missingHere unverified entries that only the coordinator has, in an order in which they can be accepted
 * @param missingThere authors with entries that the coordinator lacks; it receives them once this machine starts using
 *     it
 * @param members how many members the coordinator knows
 * @param heard how many of them report to it now
 */
public record Preview(List<Entry> missingHere, SortedSet<NodeId> missingThere, int members, int heard) {
    public Preview {
        missingHere = List.copyOf(missingHere);
        missingThere = java.util.Collections.unmodifiableSortedSet(new java.util.TreeSet<>(missingThere));
    }
}
