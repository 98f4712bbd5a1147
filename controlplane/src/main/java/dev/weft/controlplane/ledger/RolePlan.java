package dev.weft.controlplane.ledger;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.InviteIssued;
import dev.weft.controlplane.ledger.event.Event.InviteWithdrawn;
import dev.weft.controlplane.ledger.event.Event.RoleSet;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.rules.MemberNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Works out what an owner must sign so that a change of role changes who may decide, and nothing that has been decided.
 * A demotion lists the target's decisions that stay in force. A promotion would give force to those that it signed
 * without the right, so whatever they would undo is stated again first.
 */
public final class RolePlan {
    private final Ledger ledger;
    private final NodeRecord target;
    private final Role role;
    private final long wallMillis;

    /** The plan is valid until the ledger changes. */
    public RolePlan(Ledger ledger, NodeRecord target, Role role, long wallMillis) {
        this.ledger = ledger;
        this.target = target;
        this.role = role;
        this.wallMillis = wallMillis;
    }

    static RoleSet roleSet(Ledger ledger, NodeId member, Role role, int version) {
        Set<Long> signed = new HashSet<>(ledger.networkRulesBy(member));
        signed.addAll(ledger.facts().mattering(member, Long.MAX_VALUE));
        List<Long> upheld = ledger.rights().toUphold(member, role, signed);
        if (upheld.size() > RoleSet.MAX_UPHELD) {
            String name = new MemberNames(ledger.view()).of(member);
            throw new ControlPlaneException(name + " has " + upheld.size() + " decisions and invites in force,"
                    + " and a demotion can uphold " + RoleSet.MAX_UPHELD + ": 'weft invite --replace " + name
                    + "' lets that machine join again as a plain member");
        }
        return new RoleSet(member, role, version, upheld);
    }

    /** The events to sign, in this order. */
    public List<Event> events() {
        List<Event> events = new ArrayList<>(
                List.of(roleSet(ledger, target.id(), role, ledger.rights().nextVersion(target.id()))));
        if (role != Role.OWNER) {
            events.addAll(0, OwnerInvites.withdrawalsOf(ledger, target.id()));
        }
        Ledger then = Draft.supposing(ledger, events, wallMillis);
        List<Event> first = new ArrayList<>(voidInvites(then));
        new Restatements(ledger, then)
                .roles((present, later) -> true).values().stream()
                        .flatMap(List::stream)
                        .filter(event ->
                                !(event instanceof RoleSet set && set.target().equals(target.id())))
                        .forEach(first::add);
        if (events.addAll(0, first)) {
            then = Draft.supposing(ledger, events, wallMillis);
        }
        requireSameMembers(then.view());
        Restatements restatements = new Restatements(ledger, then);
        events.addAll(0, restatements.rules());
        events.addAll(0, restatements.facts());
        return events;
    }

    /** Withdraws the invites that the target issued without the right. */
    private List<InviteWithdrawn> voidInvites(Ledger then) {
        return ledger.feeds().counting(target.id()).stream()
                .flatMap(entry -> EventCodec.decode(entry) instanceof InviteIssued issued
                        ? Stream.of(issued.invite())
                        : Stream.empty())
                .filter(invite -> !ledger.isIssuedWithRight(invite)
                        && then.isIssuedWithRight(invite)
                        && then.withdrawal(invite).isEmpty())
                .flatMap(invite -> InviteWithdrawn.of(invite.inviteKey(), List.of()).stream())
                .toList();
    }

    /** No entry can undo a revocation. */
    private void requireSameMembers(View then) {
        Map<NodeId, Role> present = roles(ledger.view());
        present.put(target.id(), role);
        if (!present.equals(roles(then))) {
            throw new ControlPlaneException(
                    target.name() + " has signed decisions about members without the right, which"
                            + " this role would put into force ('weft ledger --author " + target.name()
                            + "'). Let it join again"
                            + " instead: weft invite --replace " + target.name()
                            + (role == Role.MEMBER ? "" : " --" + role.word()));
        }
    }

    private static Map<NodeId, Role> roles(View view) {
        return view.members().stream()
                .filter(MemberNames::isCurrent)
                .collect(Collectors.toMap(Member::id, view.owners()::roleOf, (one, same) -> one, HashMap::new));
    }
}
