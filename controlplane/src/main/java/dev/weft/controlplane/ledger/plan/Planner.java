package dev.weft.controlplane.ledger.plan;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.feed.Cut;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.ledger.Revocation;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.InviteWithdrawn;
import dev.weft.controlplane.ledger.event.Event.RecoveryKey;
import dev.weft.controlplane.ledger.event.Event.Revoked;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.trust.Act;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns a change of trust into the entries to sign, or refuses it with a {@link ControlPlaneException} that names the
 * cause. It only reads the ledger.
 */
public record Planner(Ledger ledger, Crypto crypto, long wallMillis) {

    /** Whether planning this may replay the ledger, which the thread that probes must leave to a {@link Rehearsal}. */
    public static boolean replays(TrustChange change) {
        return !(change instanceof TrustChange.State<?>
                || change instanceof TrustChange.SignRules
                || change instanceof TrustChange.Withdraw
                || change instanceof TrustChange.BanTag);
    }

    public Plan plan(TrustChange change) {
        if (change instanceof TrustChange.Recover recovery) {
            Plan plan = new RecoveryPlan(
                            ledger, crypto, recovery.phrase(), ledger.self(), recovery.losses(), wallMillis)
                    .plan();
            Limit.requireMargin(ledger, plan.events().size());
            return plan;
        } else if (change instanceof TrustChange.Leave) {
            TrustChange.WithdrawAll own = new TrustChange.WithdrawAll(ledger.self(), Set.of());
            return Plan.of(joined(List.copyOf(decide(own)), List.of(new Event.Left())));
        } else if (change instanceof TrustChange.FromDevice from) {
            // No limit applies, or a thief could fill the feed and then decide unnoted. The margin has room for it.
            return Plan.of(Event.Origin.of(from.device(), from.name(), from.earlier()));
        } else if (change instanceof TrustChange.SetRecoveryKey set) {
            return recoveryKey(set.key());
        } else if (change instanceof TrustChange.Issue issue) {
            if (issue.isPlain()) {
                requireInvite(issue.request().terms());
            } else {
                requireInvite(issue.role());
            }
            return Plan.of(List.of());
        }
        List<? extends Event> events = decide(change);
        if (events.size() > Limit.roomForEntries(ledger)
                && new ReviewPlan(ledger).removals().contains(change)) {
            Limit.requireMargin(ledger, events.size());
        } else {
            Limit.requireEntries(ledger, events.size());
        }
        if (!events.isEmpty()
                && !(change instanceof TrustChange.State<?> fact
                        && !fact.topic().equals(Offer.OFFERED))) {
            Limit.DECISIONS.requireRoom(ledger);
        }
        return Plan.of(events);
    }

    private List<? extends Event> decide(TrustChange change) {
        return switch (change) {
            // A machine that is put out is sent only the revocation, and cannot store one that follows a gap.
            case TrustChange.Revoke revocation ->
                joined(revoke(revocation), BanPlan.onPlace(ledger, known(revocation.member()), wallMillis));
            case TrustChange.BanTag ban -> BanPlan.onTag(ledger, ban.tag(), wallMillis);

            case TrustChange.Retire retire -> {
                requireOwner("set roles");
                yield DeparturePlan.events(ledger, other(retire.member()), wallMillis);
            }
            case TrustChange.Replace replacement -> vacate(replacement.revocation());

            case TrustChange.SetRole set -> setRole(set.member(), set.role());

            case TrustChange.Withdraw withdrawal -> withdraw(withdrawal.invite());

            case TrustChange.WithdrawAll all ->
                mayHaveClosed(all.issuer()) ? OpenInvites.withdrawal(ledger, all, wallMillis) : List.of();

            case TrustChange.SignRules rules -> RulesPlan.sign(ledger, rules);

            case TrustChange.State<?> fact -> {
                List<Event> events = FactPlan.state(ledger, fact);
                yield fact.value() instanceof Guest guest
                        ? joined(lifts(new JoinTerms(guest.tags(), 0)), events)
                        : events;
            }
            default ->
                throw new IllegalArgumentException(
                        "there is no plan for " + change.getClass().getSimpleName());
        };
    }

    private static List<Event> joined(List<Event> first, List<Event> then) {
        return Stream.concat(first.stream(), then.stream()).toList();
    }

    /** What goes before an invite on these terms, to show that its issuer knew of the removals that it concerns. */
    public List<Event> lifts(JoinTerms terms) {
        return BanPlan.lift(ledger, terms);
    }

    private void requireOwner(String what) {
        if (!ledger.rights().may(ledger.self(), Act.GOVERN)) {
            List<NodeId> owners = ledger.rights().owners();
            throw new ControlPlaneException("only an owner can " + what + ": "
                    + (owners.isEmpty() ? "none is left; 'weft recover' makes one" : names(owners)));
        }
    }

    private NodeRecord known(NodeId node) {
        return ledger.record(node)
                .orElseThrow(() -> new ControlPlaneException("there is no node " + node + " in this network"));
    }

    private NodeRecord other(NodeId node) {
        if (node.equals(ledger.self())) {
            throw new ControlPlaneException("an owner cannot do that to itself: run this on another owner");
        }
        return known(node);
    }

    /** If the entry at the cut is not held here, the nearest earlier one is the cut. */
    private List<Event> revoke(TrustChange.Revoke revocation) {
        NodeId target = revocation.member();
        // A removal that is signed again has the cut of the original, which no user has chosen here.
        boolean isTheft = revocation.cut().isPresent()
                && !new ReviewPlan(ledger).removals().contains(revocation);
        return cut(target, revocation.cut())
                .map(end -> mayHaveClosed(target)
                        ? new RevocationPlan(ledger, target, end, wallMillis).events(revocation.restored(), isTheft)
                        : List.<Event>copyOf(Revocation.parts(target, end)))
                .orElse(List.of());
    }

    /** What a revocation could restore. */
    public Readmissions readmissions(NodeId target, OptionalLong cut) {
        return cut(target, cut)
                .filter(end -> mayHaveClosed(target))
                .map(end -> new RevocationPlan(ledger, target, end, wallMillis).readmissions())
                .orElse(Readmissions.NONE);
    }

    /** Revoking a node that was never an admin can reopen nothing, so it needs no draft. */
    public boolean mayHaveClosed(NodeId node) {
        return ledger.trust().wasAdmin(node);
    }

    /** Empty if a revocation that is at least as strict is in force. */
    private Optional<Cut> cut(NodeId target, OptionalLong cut) {
        NodeRecord record = known(target);
        if (target.equals(ledger.self())) {
            throw new ControlPlaneException("a node cannot revoke itself: use 'weft leave' to leave permanently");
        }
        if (!ledger.rights().may(ledger.self(), Act.revoke(target))) {
            List<NodeId> allowed = ledger.rights().whoMay(Act.revoke(target));
            throw new ControlPlaneException(record.name()
                    + (ledger.rights().wasOwner(target)
                            ? " can only be revoked by an owner: "
                            : " can only be revoked by an owner, or by whoever invited it, directly or indirectly: ")
                    + (allowed.isEmpty()
                            ? "there is no other; 'weft recover' can revoke it with the recovery phrase"
                            : names(allowed)));
        }
        requireNotSenior(record, "'weft recover " + record.name() + "', with --since if it was stolen");
        long head = ledger.feeds().headSequence(target);
        long last = cut.orElse(head);
        if (last < 1) {
            throw new ControlPlaneException("the number of the last entry that counts must be at least 1, not " + last);
        }
        if (last > ledger.feeds().heldSequence(target)) {
            // Anyone holding its keys could still write the entries in between.
            throw new ControlPlaneException("the last entry of " + record.name() + " that is known here has the number "
                    + head + ": a cutoff beyond it would let it write more");
        }
        Cut end = Revocation.cut(ledger, target, last);
        Optional<Event> cause = ledger.overruledBy(target).map(EventCodec::decode);
        boolean isMoreExact =
                end.isExact() && cause.filter(Revoked.class::isInstance).isPresent() && !ledger.isCutExactly(target);
        return cause.isPresent() && head <= last && !isMoreExact ? Optional.empty() : Optional.of(end);
    }

    /** The senior's key could answer at any later time, and would win. Without a phrase there is no better way. */
    private void requireNotSenior(NodeRecord target, String command) {
        if (ledger.recoveryKeys().exists()
                && ledger.rights().may(target.id(), Act.GOVERN)
                && ledger.rights().isSenior(target.id(), ledger.self())) {
            throw new ControlPlaneException(target.name() + " is a more senior owner than this machine, and could"
                    + " overturn this, so nothing was signed. It takes the recovery phrase: " + command);
        }
    }

    /** Frees a member's place for a successor. */
    private List<Event> vacate(TrustChange.Revoke revocation) {
        requireOwner("replace a member");
        NodeId member = revocation.member();
        String name = other(member).name();
        if (ledger.view().successors().containsKey(member)) {
            throw new ControlPlaneException(name + " has been replaced already");
        }
        List<Event> events = new ArrayList<>(revoke(revocation));
        if (events.isEmpty()
                && ledger.overruledBy(member)
                        .filter(cause -> cause.author().equals(ledger.self()))
                        .isEmpty()) {
            // Another's revocation may turn out to be void, and the member would return beside its successor.
            events.addAll(Revocation.upTo(ledger, member, ledger.feeds().headSequence(member)));
        }
        events.addAll(OwnerInvites.withdrawalsFor(ledger, member));
        return events.stream().distinct().toList();
    }

    private List<Event> setRole(NodeId target, Role role) {
        requireOwner("set roles");
        NodeRecord record = other(target);
        if (!ledger.trust().isMember(target)) {
            throw new ControlPlaneException(
                    record.name() + " is no longer a member (" + record.status().word() + ")");
        }
        if (record.terms().isEphemeral() && role != Role.MEMBER) {
            throw new ControlPlaneException(record.name() + " is ephemeral, so it can only be a plain member");
        }
        if (role != Role.OWNER) {
            requireNotSenior(record, "'weft recover' makes this machine the most senior owner");
        }
        return ledger.view().member(target).map(ledger.view().owners()::roleOf).equals(Optional.of(role))
                ? List.of()
                : new RolePlan(ledger, record, role, wallMillis).events();
    }

    /** Gives a network that has no recovery key this one. */
    public Plan recoveryKey(PublicKey32 key) {
        if (ledger.recoveryKeys().exists()) {
            throw new ControlPlaneException("this network has a recovery phrase already, and it cannot be exchanged:"
                    + " otherwise a thief could do so too");
        }
        NodeId founder = ledger.founder().orElseThrow();
        if (!founder.equals(ledger.self())) {
            throw new ControlPlaneException(
                    "only the founder, " + names(List.of(founder)) + ", can create the recovery phrase");
        }
        requireOwner("create the recovery phrase");
        return Plan.of(List.of(new RecoveryKey(key)));
    }

    /** Refuses an invite that this node may not issue, or whose newcomer there would be no room for. */
    public void requireInvite(JoinTerms terms) {
        if (ledger.record(ledger.self()).isEmpty()) {
            throw new ControlPlaneException("this node has not joined yet, so it cannot invite");
        } else if (!ledger.rights().may(ledger.self(), Act.INVITE)) {
            throw new ControlPlaneException("this node may not invite: it is not an admin. Ask one of: "
                    + names(ledger.rights().whoMay(Act.INVITE)));
        } else if (!ledger.rights().may(ledger.self(), Act.invite(terms))) {
            throw new ControlPlaneException(
                    "only an owner can give tags, because they have rights under the network's rules");
        }
        Limit.MEMBERS.requireRoom(ledger);
        Limit.ENTRIES.requireRoom(ledger);
    }

    /** The same for an invite whose newcomer has this role, or takes another member's place. */
    public void requireInvite(Role role) {
        requireOwner(role == Role.OWNER ? "invite an owner" : "replace a member");
        requireInvite(JoinTerms.NONE);
        if (role == Role.OWNER) {
            Limit.OWNERS.requireRoom(ledger);
            Limit.REMOVALS.requireRoom(ledger);
        }
    }

    /**
     * Members that joined with the invite stay.
     *
     * @param name see {@link Invite#name}; a prefix is enough
     */
    private List<InviteWithdrawn> withdraw(String name) {
        Invite invite = find(name.toLowerCase(Locale.ROOT));
        if (!mayWithdraw(invite)) {
            throw new ControlPlaneException(
                    "the invite " + invite.name() + " can only be withdrawn by " + names(List.of(invite.inviterId()))
                            + ", who issued it, by whoever invited the issuer, or by an owner");
        }
        if (ledger.withdrawal(invite).isPresent()) {
            throw new ControlPlaneException("this invite has already been withdrawn");
        }
        return OwnerInvites.withdrawal(ledger, invite.inviteKey());
    }

    private Invite find(String name) {
        List<Invite> found = ledger.feeds().entries().stream()
                .flatMap(entry -> EventCodec.ownInvite(entry).stream())
                // Any member can publish an invite of its own with the same key.
                .filter(invite -> invite.name().startsWith(name) && ledger.isIssuedWithRight(invite))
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
        return ledger.rights().may(ledger.self(), Act.withdrawInviteOf(invite.inviterId()));
    }

    private String names(List<NodeId> nodes) {
        return nodes.stream().map(ledger::nameOf).collect(Collectors.joining(", "));
    }
}
