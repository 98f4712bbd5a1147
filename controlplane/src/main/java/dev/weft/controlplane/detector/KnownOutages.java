package dev.weft.controlplane.detector;

import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import java.util.Set;

/**
 * What the ledger says about outages.
 *
 * @param areUnderstood whether this node and every present member follow them
 * @param areDeclared whether they also all leave a mass failure to a roll call
 * @param dead the members that are dead by an outage and by no verdict
 * @param listedBySelf the members that this node's own outages list
 * @param listingSelf the authors of the outages that list this node
 */
public record KnownOutages(
        boolean areUnderstood,
        boolean areDeclared,
        Set<NodeId> dead,
        Set<NodeId> listedBySelf,
        List<NodeId> listingSelf) {
    public static final KnownOutages NONE = new KnownOutages(false, false, Set.of(), Set.of(), List.of());
}
