package dev.weft.controlplane.detector;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event.Incarnation;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The detector's queries about members, answered from the ledger. */
public interface Membership {
    /** All present members (alive or suspect) except this node, in id order. */
    List<NodeId> present();

    /** The present members that are spared traffic, which may include this node; see {@link MeteredProbes}. */
    default Set<NodeId> metered() {
        return Set.of();
    }

    /** {@link #present} without {@link #metered}. */
    default List<NodeId> unmetered() {
        return present();
    }

    /** All members that are dead. */
    List<NodeId> dead();

    /** Counts this node, and the dead too: the halves of a mesh are at their busiest when they meet again. */
    default int size() {
        return present().size() + dead().size() + 1;
    }

    /** The node's status; empty if it is not a member. */
    Optional<MemberStatus> status(NodeId node);

    /** The node's current incarnation; empty if it is not a member. */
    Optional<Incarnation> incarnation(NodeId node);

    /** The members that suspect the node's current incarnation, in id order. */
    List<NodeId> accusers(NodeId node);

    /** How many of the accusers were told by the node's host that the port is closed. */
    int refusals(NodeId node);

    default KnownOutages outages() {
        return KnownOutages.NONE;
    }

    /** Whether the node has announced itself since its admission. */
    default boolean hasAnnounced(NodeId node) {
        return true;
    }

    /** Whether an outage that lists the node counts. One that embeds the library needs a verdict. */
    default boolean followsOutages(NodeId node) {
        return false;
    }

    /** How long the node has announced that it may stall; 0 for almost all nodes. */
    default long standstillMillis(NodeId node) {
        return 0;
    }

    /** Whether the node is still fetching the ledger, which keeps it busy. */
    default boolean isJoining(NodeId node) {
        return false;
    }
}
