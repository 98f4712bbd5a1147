package dev.weft.controlplane.nodeplane.admission;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.FeedWriter;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.ledger.OwnerInvites;
import dev.weft.controlplane.ledger.Revocation;
import dev.weft.controlplane.ledger.RolePlan;
import dev.weft.controlplane.ledger.event.Event.RecoveryKey;
import dev.weft.controlplane.nodeplane.step.CoreClock;
import java.util.List;
import java.util.Optional;

/** Signs what only an owner may decide: roles, replacements and the recovery key. */
public final class OwnerDecisions {
    private final NodeId self;

    private final Ledger ledger;
    private final FeedWriter feed;
    private final CoreClock clock;
    private final Authority authority;

    public OwnerDecisions(Ledger ledger, FeedWriter feed, CoreClock clock) {
        this.self = ledger.self();
        this.ledger = ledger;
        this.feed = feed;
        this.clock = clock;
        this.authority = new Authority(ledger, feed, clock);
    }

    void requireOwner(String what) {
        List<NodeId> owners = ledger.view().owners().bySeniority();
        if (!owners.contains(self)) {
            throw new ControlPlaneException("only an owner can " + what + ": "
                    + (owners.isEmpty() ? "none is left; 'weft recover' makes one" : authority.names(owners)));
        }
    }

    private NodeRecord other(NodeId node) {
        if (node.equals(self)) {
            throw new ControlPlaneException("an owner cannot do that to itself: run this on another owner");
        }
        return ledger.record(node)
                .orElseThrow(() -> new ControlPlaneException("there is no node " + node + " in this network"));
    }

    public void setRole(NodeId target, Role role) {
        requireOwner("set roles");
        NodeRecord record = other(target);
        if (record.status() == MemberStatus.LEFT || record.status() == MemberStatus.REVOKED) {
            throw new ControlPlaneException(
                    record.name() + " is no longer a member (" + record.status().word() + ")");
        }
        if (record.terms().isEphemeral() && role != Role.MEMBER) {
            throw new ControlPlaneException(record.name() + " is ephemeral, so it can only be a plain member");
        }
        if (!ledger.view().member(target).map(ledger.view().owners()::roleOf).equals(Optional.of(role))) {
            new RolePlan(ledger, record, role, clock.wallMillis()).events().forEach(feed::publish);
        }
    }

    public void setRecoveryKey(PublicKey32 key) {
        if (ledger.recoveryKeys().exists()) {
            throw new ControlPlaneException("this network has a recovery phrase already, and it cannot be exchanged:"
                    + " otherwise a thief could do so too");
        }
        NodeId founder = ledger.founder().orElseThrow();
        if (!founder.equals(self)) {
            throw new ControlPlaneException(
                    "only the founder, " + authority.names(List.of(founder)) + ", can create the recovery phrase");
        }
        requireOwner("create the recovery phrase");
        feed.publish(new RecoveryKey(key));
    }

    /** Frees a member's place for a successor. */
    void vacate(TrustChange.Replace replacement) {
        requireOwner("replace a member");
        NodeId member = replacement.revocation().member();
        String name = other(member).name();
        if (ledger.view().successors().containsKey(member)) {
            throw new ControlPlaneException(name + " has been replaced already");
        }
        authority.revoke(replacement.revocation());
        if (ledger.overruledBy(member)
                .filter(cause -> cause.author().equals(self))
                .isEmpty()) {
            // Another's revocation may turn out to be void, and the member would return beside its successor.
            Revocation.upTo(ledger, member, ledger.feeds().headSequence(member)).forEach(feed::publish);
        }
        OwnerInvites.withdrawalsFor(ledger, member).forEach(feed::publish);
    }
}
