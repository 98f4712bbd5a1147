package dev.weft.controlplane.ledger.trust;

import dev.weft.controlplane.Role;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.identity.Hashes;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Revoked;
import dev.weft.controlplane.ledger.event.Event.RoleSet;
import dev.weft.controlplane.ledger.event.EventCodec;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says who may decide what, by role and by place in the tree of admissions. Signers, verifiers and pages all ask
 * {@link #allows}. Valid until the next entry.
 */
public final class Rights {
    private final Trust trust;
    private final Appointments appointments;

    Rights(Trust trust, Appointments appointments) {
        this.trust = trust;
        this.appointments = appointments;
    }

    /**
     * The one rule of permission.
     *
     * @param asOwner whether the node acts with the authority of an owner or of the recovery key
     * @param isDemoted whether it acts as one that a change of role has made a plain member
     */
    private boolean allows(NodeId node, Act act, boolean asOwner, boolean isDemoted) {
        NodeId subject = Objects.requireNonNullElse(act.subject(), node);
        return switch (act.kind()) {
            case GOVERN -> asOwner;
            case INVITE -> !isDemoted && (role(node).isPresent() || trust.joinedAsAdmin(node));
            case REVOKE ->
                !node.equals(subject)
                        && (asOwner || (!isDemoted && !wasOwner(subject) && trust.isAncestor(node, subject)));
            case WITHDRAW -> asOwner || (!isDemoted && (node.equals(subject) || trust.isAncestor(node, subject)));
        };
    }

    /** Whether the node may sign this now. */
    public boolean may(NodeId node, Act act) {
        return trust.isMember(node) && allows(node, act, appointments.isOwner(node), isDemoted(node));
    }

    private boolean isDemoted(NodeId node) {
        return role(node).equals(Optional.of(Role.MEMBER));
    }

    /** The same for one decision, which its demotion may uphold, and which may precede the taking up of its role. */
    private boolean isDemoted(NodeId node, LongSupplier hash, Predicate<Entry> isEarly) {
        return (isDemoted(node) || !appointments.hasTakenUp(node, toTakeUpAsAdmin(node), isEarly))
                && !appointments.upholdsAsAdmin(node, hash.getAsLong());
    }

    private boolean isDemoted(Entry entry) {
        return isDemoted(
                entry.author(),
                entry::shortHash,
                taking -> Appointments.isBefore(taking, entry) && trust.counts(taking));
    }

    private List<Long> toTakeUpAsAdmin(NodeId node) {
        return appointments.toTakeUp(node, Role.ADMIN, trust.joinedAsAdmin(node));
    }

    /**
     * The promotions that the node has to take up before it decides anything; nearly always none.
     *
     * @param next the number of its next entry, which after a restore may lie below those of an earlier run
     */
    public List<Long> toTakeUp(NodeId node, long next) {
        return isDemoted(node)
                ? List.of()
                : Stream.of(
                                appointments.isOwner(node) ? appointments.toTakeUpAsOwner(node) : List.<Long>of(),
                                toTakeUpAsAdmin(node))
                        // Each of them, since the others may turn out to be void.
                        .flatMap(promotions -> promotions.stream()
                                .limit(Event.RoleTaken.MAX_PROMOTIONS / 2)
                                .filter(promotion -> !appointments.hasTakenUp(
                                        node,
                                        List.of(promotion),
                                        taking -> taking.sequence() < next && trust.isOnEveryBranch(taking))))
                        .distinct()
                        .toList();
    }

    /** The members that may sign this now: the subject and those above it, the nearest first, and then the owners. */
    public List<NodeId> whoMay(Act act) {
        NodeId subject = act.subject();
        Stream<NodeId> admins = subject != null
                ? Stream.concat(Stream.of(subject), trust.ancestors(subject).stream())
                : act.kind() == Act.Kind.INVITE ? trust.nodes().stream().sorted() : Stream.empty();
        return Stream.concat(admins, appointments.deciders().stream())
                .distinct()
                .filter(node -> may(node, act))
                .toList();
    }

    /** Whether the entry's author had the right to it, provided that the entry is not beyond the author's cut. */
    public boolean permits(Entry entry, Act act) {
        boolean asOwner = appointments.mayDecide(entry);
        return allows(entry.author(), act, asOwner, !asOwner && isDemoted(entry));
    }

    /** The same if the author were not an owner. */
    public boolean permitsAsAdmin(Entry entry, Act act) {
        return allows(entry.author(), act, false, isDemoted(entry));
    }

    /** The same for an invite, which counts without an entry. */
    public boolean permits(Invite invite) {
        NodeId inviter = invite.inviterId();
        Predicate<Entry> isEarly = taking -> trust.publication(invite)
                .map(entry -> Appointments.isBefore(taking, entry) && trust.counts(taking))
                .orElseGet(() -> HybridTime.wallMillis(taking.time()) <= invite.expiresAtMillis());
        Act act = Act.invite(invite.terms());
        boolean asOwner = act.equals(Act.GOVERN)
                && wasOwner(inviter)
                && ((appointments.isOwner(inviter)
                                && appointments.hasTakenUp(inviter, appointments.toTakeUpAsOwner(inviter), isEarly))
                        || appointments.upholds(inviter, hashOf(invite)));
        return allows(inviter, act, asOwner, isDemoted(inviter, () -> hashOf(invite), isEarly));
    }

    /** Whether the entry has the authority of an owner. */
    public boolean isByOwner(Entry entry) {
        return appointments.mayDecide(entry);
    }

    /** The role that a decision has given the node; empty if its invite decides. */
    public Optional<Role> role(NodeId node) {
        return appointments.role(node);
    }

    /** The role that the node has, or had when it was revoked or left. */
    public Role roleOf(NodeId node) {
        return role(node).orElse(trust.joinedAsAdmin(node) ? Role.ADMIN : Role.MEMBER);
    }

    /** The owners that are members, the most senior first. */
    public List<NodeId> owners() {
        return whoMay(Act.GOVERN);
    }

    /** The present and former owners, whether or not they are members. */
    public Set<NodeId> appointed() {
        return appointments.appointed();
    }

    /** How many revocations and demotions of owners count towards {@link Limits#removals}. */
    public int removals() {
        return appointments.removals();
    }

    /** The changes of the node's role that count. */
    public RoleHistory history(NodeId node) {
        return history(node, List.of());
    }

    /** The same, as if these further changes counted. */
    public RoleHistory history(NodeId node, List<RoleChange> further) {
        RoleHistory history = new RoleHistory();
        Stream.concat(appointments.changes().stream(), further.stream())
                .filter(change -> change.set().target().equals(node))
                .forEach(history::add);
        return history;
    }

    /** The members whose role is held down by a change that a promotion did not know of. */
    public List<RoleHistory.Conflict> conflicts() {
        return appointments.histories().stream()
                .flatMap(history -> history.conflict().stream())
                .filter(conflict -> trust.isMember(conflict.demotion().set().target()))
                .toList();
    }

    /** Whether the node is or was an owner, which admins cannot revoke. */
    public boolean wasOwner(NodeId node) {
        return appointments.wasAppointed(node);
    }

    /** Whether an owner has ever made the node an admin or an owner. */
    public boolean wasPromoted(NodeId node) {
        return appointments.promoted().contains(node);
    }

    /** All whom that holds for. */
    public Set<NodeId> promoted() {
        return Collections.unmodifiableSet(appointments.promoted());
    }

    /** The entries that have set a role, and count. */
    public List<EntryRef> changes() {
        return appointments.changes().stream()
                .map(change -> change.entry().ref())
                .toList();
    }

    /** The latest appointment of the owner, that of its appointer, and so on towards the founder. */
    public List<Entry> appointmentsOf(NodeId owner) {
        Map<NodeId, RoleChange> latest = appointments.changes().stream()
                .filter(change -> change.set().role() == Role.OWNER)
                .collect(Collectors.toMap(
                        change -> change.set().target(),
                        change -> change,
                        BinaryOperator.maxBy(RoleChange.PRECEDENCE)));
        List<Entry> chain = new ArrayList<>();
        for (RoleChange next = latest.remove(owner);
                next != null;
                next = latest.remove(next.entry().author())) {
            chain.add(next.entry());
        }
        return chain;
    }

    /**
     * Whether entries that are not held here lead from a known owner to the node, and supersede all that is known of
     * the roles of those whom they appoint.
     *
     * @param chain the most senior owner's first
     */
    boolean isAppointedBy(List<Entry> chain, NodeId node) {
        Set<NodeId> appointed = new HashSet<>();
        for (Entry entry : chain) {
            if (EventCodec.decode(entry) instanceof RoleSet set
                    && set.role() == Role.OWNER
                    && (isByOwner(entry) || may(entry.author(), Act.GOVERN) || appointed.contains(entry.author()))
                    && history(set.target()).isSupersededBy(new RoleChange(entry, set))
                    && !trust.fate(set.target()).isCut()) {
                appointed.add(set.target());
            }
        }
        return appointed.contains(node);
    }

    /** How a demotion names an invite. */
    public static long hashOf(Invite invite) {
        return ByteBuffer.wrap(Hashes.sha256(invite.signature())).getLong();
    }

    /**
     * Whether the entry may prevail over the revocation of its author, although it lies beyond the cut: a senior owner
     * removes the junior that has revoked it, or an owner on whom that junior's appointment may rest.
     */
    public boolean isAnswer(Entry entry) {
        Entry cause = wasOwner(entry.author()) ? trust.fate(entry.author()).cause() : null;
        if (cause == null || !isSenior(entry.author(), cause.author())) {
            return false;
        }
        Event event = EventCodec.decode(entry);
        return event instanceof Event.RoleTaken
                || (event instanceof Revoked revoked && wasOwner(revoked.target()))
                || (event instanceof RoleSet set && set.role() != Role.OWNER && wasOwner(set.target()));
    }

    /** The entries in which the node has taken up a role. Its decisions have no effect on a member that lacks them. */
    public Set<Entry> takingsBy(NodeId node) {
        return appointments.takingsBy(node);
    }

    /** Whether the first of these present or former owners wins if they remove each other. */
    public boolean isSenior(NodeId owner, NodeId other) {
        List<NodeId> order = appointments.deciders();
        return order.indexOf(owner) < order.indexOf(other);
    }
}
