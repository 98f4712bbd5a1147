package dev.weft.simulator.mesh;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Checks that nobody has a right that no owner, admin or recovery key gave. It knows every role that anybody has
 * signed, and works out by itself who could have been entitled to that.
 */
final class RightsOracle {
    private final World world;
    private final List<Grant> grants = new ArrayList<>();

    /** For each stolen machine that the recovery key has revoked, its last entry that counts. */
    private final Map<NodeId, Long> recovered = new HashMap<>();

    private final Map<NodeId, List<Runnable>> dormant = new HashMap<>();

    private record Grant(NodeId by, long sequence, NodeId to, Role role) {}

    RightsOracle(World world) {
        this.world = world;
    }

    /** @param sequence the number of the entry, or a lower one */
    void signed(NodeId by, long sequence, NodeId to, Role role) {
        grants.add(new Grant(by, sequence, to, role));
        List.copyOf(dormant.keySet()).stream()
                .filter(this::mayBeOwner)
                .forEach(node -> Objects.requireNonNull(dormant.remove(node)).forEach(Runnable::run));
    }

    /** Runs the action once the node may be an owner. What it has signed before its promotion counts then, too. */
    void onceOwner(NodeId node, Runnable action) {
        if (mayBeOwner(node)) {
            action.run();
        } else {
            dormant.computeIfAbsent(node, first -> new ArrayList<>()).add(action);
        }
    }

    void recovered(NodeId stolen, long cut) {
        recovered.merge(stolen, cut, Math::min);
    }

    /** Whether a chain of appointments leads from the founder to the node, whatever has happened to them since. */
    boolean mayBeOwner(NodeId node) {
        return holders(Role.OWNER, grants).contains(node);
    }

    boolean wasDemoted(NodeId node) {
        return grants.stream().anyMatch(grant -> grant.to().equals(node) && grant.role() != Role.OWNER);
    }

    boolean hasAppointed(NodeId node) {
        return grants.stream().anyMatch(grant -> grant.by().equals(node) && grant.role() == Role.OWNER);
    }

    /** An admin's revocation does not bind a member that an owner has meanwhile made an owner. */
    boolean isAbove(NodeId target, NodeId revoker, View view) {
        return !view.owners().contains(revoker)
                && grants.stream().anyMatch(grant -> grant.to().equals(target) && grant.role() == Role.OWNER);
    }

    void check(SimulatedNode node, View view) {
        check(node, view, grants);
    }

    /** Once everybody has heard of the recoveries, nothing is left of what the thieves gave. */
    void checkAtTheEnd(SimulatedNode node, View view) {
        check(
                node,
                view,
                grants.stream()
                        .filter(grant -> grant.sequence() <= recovered.getOrDefault(grant.by(), Long.MAX_VALUE))
                        .toList());
    }

    private void check(SimulatedNode node, View view, List<Grant> valid) {
        Set<NodeId> owners = holders(Role.OWNER, valid);
        Set<NodeId> admins = holders(Role.ADMIN, valid);
        for (Member member : view.members()) {
            Role role = view.owners().roleOf(member);
            NodeId inviter = member.inviter();
            boolean isGiven = role == Role.MEMBER || (role == Role.OWNER ? owners : admins).contains(member.id());
            // A newcomer takes its own admission on trust.
            boolean isInvited = inviter == null
                    || member.id().equals(node.id)
                    || (member.terms().tags().isEmpty() ? admins : owners).contains(inviter);
            if (!isGiven || !isInvited) {
                throw new AssertionError("on node" + node.index + ": nobody who may do so has "
                        + (isGiven ? "invited " : "given the role " + role.word() + " to ") + member);
            }
        }
    }

    /** Those who may have this role or a greater one. */
    private Set<NodeId> holders(Role role, List<Grant> valid) {
        Set<NodeId> owners = new HashSet<>(Set.of(world.nodes.get(0).id));
        for (int size = 0; size < owners.size(); ) {
            size = owners.size();
            valid.stream()
                    .filter(grant -> grant.role() == Role.OWNER && owners.contains(grant.by()))
                    .forEach(grant -> owners.add(grant.to()));
        }
        Set<NodeId> holders = new HashSet<>(owners);
        if (role == Role.ADMIN) {
            valid.stream()
                    .filter(grant -> grant.role() == Role.ADMIN && owners.contains(grant.by()))
                    .forEach(grant -> holders.add(grant.to()));
            world.nodes.stream()
                    .filter(node -> node.token != null && node.token.invite().admin())
                    .forEach(node -> holders.add(node.id));
        }
        return holders;
    }
}
