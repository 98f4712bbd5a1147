package dev.weft.controlplane.detector;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.MeshSize;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;

/** Queries about a member's status and accusers, according to the ledger. */
final class MemberStatusQueries {
    private final NodeId self;
    private final DetectorConfig config;
    private final Membership members;
    private final Suspicions suspicions;

    MemberStatusQueries(NodeId self, DetectorConfig config, Membership members, Suspicions suspicions) {
        this.suspicions = suspicions;
        this.self = self;
        this.config = config;
        this.members = members;
    }

    boolean isAlive(NodeId node) {
        return members.status(node).filter(MemberStatus.ALIVE::equals).isPresent();
    }

    boolean isSuspect(NodeId node) {
        return members.status(node).filter(MemberStatus.SUSPECT::equals).isPresent();
    }

    boolean isPresent(NodeId node) {
        return members.status(node).map(MemberStatus::isPresent).orElse(false);
    }

    /** Whether this node has accused the target. */
    boolean isAccuser(NodeId target) {
        return members.accusers(target).contains(self);
    }

    /**
     * Whether another accuser would change nothing or cost too much, and at least one accuser is still present to issue
     * the verdict.
     */
    boolean enoughAccuse(NodeId target) {
        List<NodeId> accusers = members.accusers(target);
        boolean enough = accusers.size() > config.confirmers()
                || suspicions.areMany()
                || members.refusals(target) >= DetectorConfig.REFUSALS_NEEDED;
        return accusers.stream().anyMatch(this::isPresent) && (enough || !isNearEnoughToAccuse(target));
    }

    /** If news is slow, all members of a large mesh would otherwise accuse before they hear that others have. */
    boolean isNearEnoughToAccuse(NodeId target) {
        int accusers = (int) (MeshSize.SMALL / MeshSize.thrift(members.present().size() + 1));
        return isAmongNearest(target, Math.max(config.eagerConfirmers(), accusers));
    }

    /**
     * Whether this node is among the members nearest to the suspect by hash, which each member can determine locally.
     */
    boolean isEagerConfirmer(NodeId suspect) {
        return isAmongNearest(suspect, config.eagerConfirmers());
    }

    /** Goes by the XOR of the first halves of the ids, which are hashes. */
    private boolean isAmongNearest(NodeId suspect, int count) {
        long distance = self.high() ^ suspect.high();
        int nearer = 0;
        for (NodeId other : members.present()) {
            if (!other.equals(suspect)
                    && Long.compareUnsigned(other.high() ^ suspect.high(), distance) < 0
                    && ++nearer == count) {
                return false;
            }
        }
        return true;
    }
}
