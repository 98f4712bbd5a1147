package dev.weft.controlplane.nodeplane.admission;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Snapshot.Standing;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.nodeplane.delivery.LedgerMembership;

/** This node's standing in its network according to its ledger, and the checks that depend on it. */
public final class OwnStanding {
    private final NodeId self;
    private final Ledger ledger;
    private final LedgerMembership members;
    private final Expulsion expulsion;

    public OwnStanding(NodeId self, Ledger ledger, LedgerMembership members, Expulsion expulsion) {
        this.self = self;
        this.ledger = ledger;
        this.members = members;
        this.expulsion = expulsion;
    }

    public Standing now() {
        if (expulsion.isExpelled()) {
            return Standing.REVOKED;
        }
        if (ledger.record(self)
                .map(NodeRecord::status)
                .filter(MemberStatus.LEFT::equals)
                .isPresent()) {
            return Standing.LEFT;
        }
        return members.isSynced() ? Standing.MEMBER : Standing.JOINING;
    }

    /** Throws unless this node is a running member. */
    public void require(boolean running, String otherwise) {
        if (!running || !members.isSynced()) {
            throw new ControlPlaneException(
                    switch (now()) {
                        case REVOKED -> expulsion.text();
                        case LEFT -> "this node has left, so " + otherwise;
                        case MEMBER -> "this agent is still starting, so " + otherwise + ": try again in a second";
                        default -> "this node has not joined yet, so " + otherwise;
                    });
        }
    }

    /** Throws unless this node is running: it cannot leave a network that it is not part of. */
    public void requireRunning(boolean running) {
        if (!running) {
            throw new ControlPlaneException(
                    switch (now()) {
                        case REVOKED -> expulsion.text();
                        case LEFT -> "this node has already left";
                        default -> "this node has not joined yet";
                    });
        }
    }
}
