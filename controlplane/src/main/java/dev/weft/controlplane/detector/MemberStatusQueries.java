package dev.weft.controlplane.detector;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;

/** Queries about a member's status and accusers, according to the ledger. */
final class MemberStatusQueries {
    private final NodeId self;
    private final DetectorConfig config;
    private final Membership members;

    MemberStatusQueries(NodeId self, DetectorConfig config, Membership members) {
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

    /** Whether another accuser would change nothing, and at least one accuser is still present to issue the verdict. */
    boolean enoughAccuse(NodeId target) {
        List<NodeId> accusers = members.accusers(target);
        boolean enough =
                accusers.size() > config.confirmers() || members.refusals(target) >= DetectorConfig.REFUSALS_NEEDED;
        return enough && accusers.stream().anyMatch(this::isPresent);
    }
}
