package dev.weft.controlplane.nodeplane.admission;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.FeedWriter;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.ledger.OwnerInvites;
import dev.weft.controlplane.ledger.Revocation;
import dev.weft.controlplane.ledger.RevocationPlan;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.InviteIssued;
import dev.weft.controlplane.ledger.event.Event.InviteWithdrawn;
import dev.weft.controlplane.ledger.event.Event.Revoked;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.nodeplane.step.CoreClock;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** Revokes members and withdraws invites on behalf of an admin. */
public final class Authority {
    private final NodeId self;
    private final Ledger ledger;
    private final FeedWriter feed;
    private final CoreClock clock;

    public Authority(Ledger ledger, FeedWriter feed, CoreClock clock) {
        this.self = ledger.self();
        this.ledger = ledger;
        this.feed = feed;
        this.clock = clock;
    }

    /** Revokes a node. If the entry at the cut is not held here, the nearest earlier one is the cut. */
    public void revoke(TrustChange.Revoke revocation) {
        plan(revocation.member(), revocation.cut())
                .ifPresent(plan -> plan.events(revocation.restored()).forEach(feed::publish));
    }

    /** What {@link #revoke} could restore. */
    public Readmissions readmissions(NodeId target, OptionalLong cut) {
        return plan(target, cut).map(RevocationPlan::readmissions).orElse(Readmissions.NONE);
    }

    /** Empty if a revocation that is at least as strict is in force. */
    private Optional<RevocationPlan> plan(NodeId target, OptionalLong cut) {
        NodeRecord record = ledger.record(target)
                .orElseThrow(() -> new ControlPlaneException("there is no node " + target + " in this network"));
        if (target.equals(self)) {
            throw new ControlPlaneException("a node cannot revoke itself: use 'weft leave' to leave permanently");
        }
        List<NodeId> allowed = ledger.mayRevoke(target);
        if (!allowed.contains(self)) {
            throw new ControlPlaneException(record.name()
                    + (ledger.rights().wasOwner(target)
                            ? " can only be revoked by an owner: "
                            : " can only be revoked by an owner, or by whoever invited it, directly or indirectly: ")
                    + (allowed.isEmpty()
                            ? "there is no other; 'weft recover' can revoke it with the recovery phrase"
                            : names(allowed)));
        }
        long head = ledger.feeds().headSequence(target);
        long last = cut.orElse(head);
        if (last < 1) {
            throw new ControlPlaneException("the number of the last entry that counts must be at least 1, not " + last);
        }
        if (last > ledger.feeds().heldSequence(target)) {
            // Anyone holding its keys could still write the entries in between.
            throw new ControlPlaneException("the last entry of " + record.name() + " that is known here has the number "
                    + head + ": a cut beyond it would let it write more");
        }
        List<Revoked> parts = Revocation.upTo(ledger, target, last);
        Optional<Event> cause = ledger.overruledBy(target).map(EventCodec::decode);
        boolean isMoreExact = parts.get(0).end().isExact()
                && cause.filter(Revoked.class::isInstance).isPresent()
                && !ledger.isCutExactly(target);
        if (cause.isPresent() && head <= last && !isMoreExact) {
            return Optional.empty();
        }
        RevocationPlan plan = new RevocationPlan(ledger, target, last, clock.wallMillis());
        if (plan.wouldDepose(self)) {
            throw new ControlPlaneException(
                    "this cut would void the appointment that makes this machine an owner, so it"
                            + " would have no effect: choose a later cut, run this on a more senior owner, or use 'weft recover'");
        }
        return Optional.of(plan);
    }

    /**
     * Withdraws an invite; members that joined with it stay.
     *
     * @param name see {@link Invite#name}; a prefix is enough
     * @return how many have joined with it
     */
    public int withdraw(String name) {
        Invite invite = find(name.toLowerCase(Locale.ROOT));
        if (!mayWithdraw(invite)) {
            throw new ControlPlaneException("this invite can only be withdrawn by " + names(List.of(invite.inviterId()))
                    + ", who issued it, by whoever invited the issuer, or by an owner");
        }
        if (ledger.withdrawal(invite).isPresent()) {
            throw new ControlPlaneException("this invite has already been withdrawn");
        }
        List<InviteWithdrawn> parts = OwnerInvites.withdrawal(ledger, invite.inviteKey());
        parts.forEach(feed::publish);
        return parts.stream().mapToInt(part -> part.admitted().size()).sum();
    }

    private Invite find(String name) {
        List<Invite> found = ledger.feeds().entries().stream()
                .filter(this::isIssuedByAnAdmin)
                .map(entry -> ((InviteIssued) EventCodec.decode(entry)).invite())
                .filter(invite -> invite.name().startsWith(name))
                .distinct()
                .toList();
        if (name.isEmpty() || found.isEmpty()) {
            throw new ControlPlaneException("no invite is called '" + name + "'. See: weft invite list");
        }
        if (found.stream().map(Invite::inviteKey).distinct().count() > 1) {
            throw new ControlPlaneException(
                    found.size() + " invites begin with '" + name + "': use a longer prefix. See: weft invite list");
        }
        // Another admin may have signed one with the same key.
        return found.stream().filter(this::mayWithdraw).findFirst().orElse(found.get(0));
    }

    private boolean mayWithdraw(Invite invite) {
        NodeId issuer = invite.inviterId();
        return (issuer.equals(self)
                        && ledger.record(self).filter(NodeRecord::isAdmin).isPresent())
                || ledger.mayRevoke(issuer).contains(self);
    }

    /** Any member can publish another member's invite, or one of its own with the same key. */
    private boolean isIssuedByAnAdmin(Entry entry) {
        return EventCodec.decode(entry) instanceof InviteIssued issued
                && issued.invite().inviterId().equals(entry.author())
                && ledger.isIssuedWithRight(issued.invite());
    }

    String names(List<NodeId> nodes) {
        return nodes.stream()
                .map(node -> ledger.record(node).map(NodeRecord::name).orElse(node.shortText()))
                .collect(Collectors.joining(", "));
    }
}
