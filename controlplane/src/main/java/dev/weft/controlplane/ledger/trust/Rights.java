package dev.weft.controlplane.ledger.trust;

import dev.weft.controlplane.Role;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.Hashes;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Decision;
import dev.weft.controlplane.ledger.event.Event.InviteIssued;
import dev.weft.controlplane.ledger.event.Event.InviteWithdrawn;
import dev.weft.controlplane.ledger.event.Event.Revoked;
import dev.weft.controlplane.ledger.event.Event.RoleSet;
import dev.weft.controlplane.ledger.event.EventCodec;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/** Says who may decide what, by role and by place in the tree of admissions. Valid until the next entry. */
public final class Rights {
    private final Trust trust;
    private final Appointments appointments;
    private final FeedSet feeds;

    Rights(Trust trust, Appointments appointments, FeedSet feeds) {
        this.trust = trust;
        this.appointments = appointments;
        this.feeds = feeds;
    }

    /** The role that a decision has given the node; empty if its invite decides. */
    public Optional<Role> role(NodeId node) {
        return appointments.role(node);
    }

    /** The owners by seniority, including those that are cut or have left. */
    public List<NodeId> owners() {
        return appointments.deciders().stream().filter(appointments::isOwner).toList();
    }

    /** Whether the node is or was an owner, which admins cannot revoke. */
    public boolean wasOwner(NodeId node) {
        return appointments.wasAppointed(node);
    }

    /** Whether an owner has ever made the node an admin or an owner. */
    public boolean wasPromoted(NodeId node) {
        return appointments.promoted().contains(node);
    }

    /** The entries that have set a role, and count. */
    public List<EntryRef> changes() {
        return appointments.changes().stream()
                .map(change -> change.entry().ref())
                .toList();
    }

    /** Whether the entry has the authority of an owner. */
    public boolean isByOwner(Entry entry) {
        return appointments.mayDecide(entry);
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
                    && (isByOwner(entry) || appointed.contains(entry.author()))
                    && set.version() >= nextVersion(set.target())
                    && !trust.fate(set.target()).isCut()) {
                appointed.add(set.target());
            }
        }
        return appointed.contains(node);
    }

    /** Whether the entry's author may use it against the node, provided that it is not beyond the author's cut. */
    boolean mayOverrule(Entry entry, NodeId node) {
        return !entry.author().equals(node) && (isByOwner(entry) || (!wasOwner(node) && isByAdminAbove(entry, node)));
    }

    /** The same for withdrawing an invite of that issuer. */
    boolean mayWithdraw(Entry entry, NodeId issuer) {
        return isByOwner(entry)
                || (entry.author().equals(issuer) && keepsRight(issuer, entry.shortHash()))
                || isByAdminAbove(entry, issuer);
    }

    private boolean isByAdminAbove(Entry entry, NodeId node) {
        return trust.isAncestor(entry.author(), node) && keepsRight(entry.author(), entry.shortHash());
    }

    /** Whether no demotion stands against this decision of an admin. */
    private boolean keepsRight(NodeId admin, long hash) {
        return role(admin).filter(Role.MEMBER::equals).isEmpty() || appointments.upholds(admin, hash);
    }

    /** @param isAdminByInvite whether the inviter joined as an admin */
    public boolean mayInvite(Invite invite, boolean isAdminByInvite) {
        NodeId inviter = invite.inviterId();
        if (!invite.terms().tags().isEmpty()) {
            // A tag has rights under the network's rules.
            return appointments.isOwner(inviter)
                    || (wasOwner(inviter) && appointments.upholds(inviter, hashOf(invite)));
        }
        return role(inviter).isEmpty() ? isAdminByInvite : keepsRight(inviter, hashOf(invite));
    }

    private static long hashOf(Invite invite) {
        return ByteBuffer.wrap(Hashes.sha256(invite.signature())).getLong();
    }

    /** The version for a change that supersedes all that count for the node. */
    public int nextVersion(NodeId node) {
        int latest = appointments.changes().stream()
                .map(RoleChange::set)
                .filter(set -> set.target().equals(node))
                .mapToInt(RoleSet::version)
                .max()
                .orElse(0);
        return Math.min(RoleSet.MAX_VERSION, latest + 1);
    }

    /**
     * The hashes of the node's decisions that are in force and need more than this role. They are named one by one,
     * because a demoted key could sign others under old numbers.
     *
     * @param rules the numbers of its entries that hold the network's rules or facts
     */
    public List<Long> toUphold(NodeId node, Role role, Set<Long> rules) {
        if (role == Role.OWNER) {
            return List.of();
        }
        boolean wasAdmin = role(node).orElse(trust.joinedAsAdmin(node) ? Role.ADMIN : Role.MEMBER) != Role.MEMBER;
        Set<Long> upheld = new TreeSet<>();
        for (Entry entry : feeds.counting(node)) {
            Event event = EventCodec.decode(entry);
            if (event instanceof InviteIssued issued) {
                Invite invite = issued.invite();
                boolean needsMore =
                        role == Role.MEMBER || !invite.terms().tags().isEmpty();
                if (needsMore && invite.inviterId().equals(node) && mayInvite(invite, wasAdmin)) {
                    upheld.add(hashOf(invite));
                }
            } else if (isAdminsDecision(entry, event)
                    ? role == Role.MEMBER
                    : isByOwner(entry)
                            && (event instanceof Decision
                                    || event instanceof Event.AddressesKept
                                    || rules.contains(entry.sequence()))) {
                upheld.add(entry.shortHash());
            }
        }
        return List.copyOf(upheld);
    }

    /** Whether the entry is in force by the right of an admin. */
    private boolean isAdminsDecision(Entry entry, Event event) {
        if (event instanceof Revoked revoked) {
            return !wasOwner(revoked.target()) && isByAdminAbove(entry, revoked.target());
        }
        return event instanceof InviteWithdrawn withdrawn
                && keepsRight(entry.author(), entry.shortHash())
                && feeds.authors().stream()
                        .filter(issuer -> issuer.equals(entry.author()) || trust.isAncestor(entry.author(), issuer))
                        .flatMap(issuer -> feeds.counting(issuer).stream())
                        .anyMatch(other -> Trust.isIssueOf(other, withdrawn.inviteKey()));
    }

    /**
     * Whether the entry may prevail over the revocation of its author, although it lies beyond the cut: two owners have
     * removed each other, and this is the senior's side.
     */
    public boolean isAnswer(Entry entry) {
        Entry cause = wasOwner(entry.author()) ? trust.fate(entry.author()).cause() : null;
        if (cause == null || !isSenior(entry.author(), cause.author())) {
            return false;
        }
        Event event = EventCodec.decode(entry);
        return (event instanceof Revoked revoked && isSenior(entry.author(), revoked.target()))
                || (event instanceof RoleSet set && set.role() != Role.OWNER && isSenior(entry.author(), set.target()));
    }

    private boolean isSenior(NodeId owner, NodeId other) {
        List<NodeId> order = appointments.deciders();
        return order.indexOf(owner) < order.indexOf(other);
    }
}
