package dev.weft.controlplane.detector;

import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import java.util.Set;

/**
 * What the ledger says about outages.
 *
 * @param dead the members that are dead by an outage and by no verdict
 * @param listedBySelf the members that this node's own outages list
 * @param listingSelf the authors of the outages that list this node
 */
public record KnownOutages(Set<NodeId> dead, Set<NodeId> listedBySelf, List<NodeId> listingSelf) {
    public static final KnownOutages NONE = new KnownOutages(Set.of(), Set.of(), List.of());
}
