package dev.weft.controlplane.detector;

import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event.Evidence;
import java.util.List;

/** The actions that the detector requests from the node that hosts it. */
public interface DetectorActions {
    /**
     * Sends a ping; the response arrives through {@link FailureDetector#acknowledged}.
     *
     * @param again whether two pings have gone unanswered, in which case the target may not know this node, or may have
     *     forgotten it. Set on only one ping per probe
     */
    void ping(NodeId target, long probeId, boolean again);

    /** Asks a helper to ping the target and forward the response; see {@link FailureDetector#acknowledgedByHelper}. */
    void askToPing(NodeId helper, NodeId target, long probeId);

    /**
     * Checks whether a dead member is back.
     *
     * @param isThorough whether to allow for its having forgotten this node, or being at another address, which costs
     *     several times as much
     */
    void contact(NodeId dead, boolean isThorough);

    /** Appends a suspicion to this node's feed. */
    void suspect(NodeId target, Evidence evidence);

    /** Appends a verdict to this node's feed. */
    void declareDead(NodeId target);

    /** Reports that this node has confirmed a verdict; the target is shown as dead from now on. */
    void confirmedDead(NodeId target);

    /** Sends a ping that starts no sync, since many members would all start theirs with this node. */
    default void call(NodeId target) {}

    /** Appends an outage that lists these members to this node's feed; see {@link RollCall}. */
    default void declareOutage(List<NodeId> silent) {}

    /** Takes these members off this node's outages; see {@link Reunion}. */
    default void retractOutage(List<NodeId> answered) {}

    /** Also pings by a path that costs a handshake. */
    default void pingThroughIdleTunnel(NodeId target, long probeId) {}
}
