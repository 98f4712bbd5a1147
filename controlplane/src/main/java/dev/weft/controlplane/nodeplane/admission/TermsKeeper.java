package dev.weft.controlplane.nodeplane.admission;

import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.ledger.OwnerInvites;
import dev.weft.controlplane.ledger.Replacements;
import dev.weft.controlplane.ledger.Revocation;
import dev.weft.controlplane.ledger.event.Event.InviteTerms;
import dev.weft.controlplane.ledger.event.Event.RoleSet;
import dev.weft.controlplane.ledger.event.Event.TermsMet;
import dev.weft.controlplane.nodeplane.replication.EntryIntake;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Issues the invites for owners and for replacements, and signs what is due once a machine has joined with one. */
public final class TermsKeeper {
    private final NodeId self;
    private final Ledger ledger;
    private final EntryIntake intake;
    private final Inviter inviter;
    private final OwnerDecisions decisions;

    /** This node's promises that it has not kept yet; null until they are read from its feed. */
    private @Nullable List<OwnerInvites.Promise> promises;

    /** Every entry that is published leads back to {@link #ledgerChanged}. */
    private boolean isSigning;

    public TermsKeeper(Ledger ledger, EntryIntake intake, Inviter inviter, OwnerDecisions decisions) {
        this.self = ledger.self();
        this.ledger = ledger;
        this.intake = intake;
        this.inviter = inviter;
        this.decisions = decisions;
    }

    /** Revokes the member to be replaced, if there is one, and returns the token. */
    public String invite(Duration validity, Role role, TrustChange.@Nullable Replace replacement) {
        InviteRequest request = new InviteRequest(validity, 1, role != Role.MEMBER);
        NodeId replaced = replacement == null ? null : replacement.revocation().member();
        if (replacement == null) {
            decisions.requireOwner("invite an owner");
        } else {
            inviter.requireRoom();
            // The revocation comes first, so that no cut leaves the invite without it.
            decisions.vacate(replacement);
            NodeId member = replacement.revocation().member();
            List<String> tags =
                    ledger.view().member(member).map(old -> old.terms().tags()).orElse(List.of());
            request = new InviteRequest(validity, 1, request.admin(), JoinTerms.replacing(member, tags));
        }
        InviteToken token = inviter.issue(request);
        intake.publish(new InviteTerms(token.invite().inviteKey(), role == Role.OWNER, replaced));
        promises = null;
        return token.toText();
    }

    /** Call this only once the node holds all that the members hold. */
    public void ledgerChanged() {
        if (isSigning) {
            return;
        }
        isSigning = true;
        try {
            if (ledger.record(self).flatMap(own -> own.terms().predecessor()).isPresent()) {
                ledger.facts().toInherit(self).forEach(intake::publish);
            }
            if (ledger.rights().owners().contains(self)) {
                keepPromises();
                confirmSuccessors();
            }
        } finally {
            isSigning = false;
        }
    }

    /**
     * Only the issuer makes a newcomer an owner. If another did, a thief's newcomer would stay when the thief is
     * revoked.
     */
    private void keepPromises() {
        List<OwnerInvites.Promise> open =
                promises == null ? new ArrayList<>(OwnerInvites.open(ledger, self)) : promises;
        promises = open;
        for (OwnerInvites.Promise promise : List.copyOf(open)) {
            for (NodeRecord record : List.copyOf(ledger.records())) {
                if (promise.invite().equals(record.invite())
                        && open.remove(promise)
                        && ledger.withdrawal(promise.invite()).isEmpty()) {
                    NodeId node = record.id();
                    intake.publish(new TermsMet(
                            promise.terms().inviteKey(), node, promise.terms().replaces()));
                    if (promise.terms().owner()
                            && ledger.overruledBy(node).isEmpty()
                            && ledger.view().member(node).isPresent()) {
                        intake.publish(
                                new RoleSet(node, Role.OWNER, ledger.rights().nextVersion(node), List.of()));
                    }
                }
            }
        }
    }

    /** Any owner does this, since the issuer may be gone, and agents of version 0.3 wait for it. */
    private void confirmSuccessors() {
        Replacements replacements = ledger.replacements();
        replacements.unconfirmed().forEach(intake::publish);
        for (NodeId late : replacements.outrun()) {
            Revocation.upTo(ledger, late, ledger.feeds().headSequence(late)).forEach(intake::publish);
        }
    }
}
