package dev.weft.controlplane.ledger.plan;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.Checkpoints;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.InviteIssued;
import dev.weft.controlplane.ledger.event.Event.InviteWithdrawn;
import dev.weft.controlplane.ledger.event.Event.Revoked;
import dev.weft.controlplane.ledger.event.Event.RoleSet;
import dev.weft.controlplane.ledger.event.Event.Stated;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.inquiry.Ban;
import dev.weft.controlplane.ledger.trust.Act;
import dev.weft.controlplane.ledger.trust.Rights;
import dev.weft.controlplane.ledger.trust.RoleHistory;
import dev.weft.controlplane.rules.MemberNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Works out what an owner must sign so that a change of role changes who may decide, and nothing that has been decided.
 * A demotion lists the target's decisions that stay in force. A promotion counts only once the target has taken it up.
 * The plan is valid until the ledger changes.
 */
public record RolePlan(Ledger ledger, NodeRecord target, Role role, long wallMillis) {

    /** What this node signs first, if this would be its first decision in a new role. */
    public static Optional<Event> takingBefore(Event event, Ledger ledger, long next) {
        boolean needsRole = switch (event) {
            case Stated stated -> stated.byOwners();
            case Event.Decision _,
                    InviteIssued _,
                    Event.AccessRules _,
                    Event.Review _,
                    Event.Forgotten _,
                    Event.AddressesKept _ -> true;
            default -> false;
        };
        return needsRole ? taking(ledger, next) : Optional.empty();
    }

    static Optional<Event> taking(Ledger ledger, long next) {
        List<Long> promotions = ledger.rights().toTakeUp(ledger.self(), next);
        return promotions.isEmpty() ? Optional.empty() : Optional.of(new Event.RoleTaken(promotions));
    }

    /** The entry that gives the member this role, whatever the signer's right. */
    public static RoleSet roleSet(Ledger ledger, NodeId member, Role role, long wallMillis) {
        return roleSet(ledger, member, role, ledger.rights().history(member), List.of(), wallMillis);
    }

    /**
     * @param history the changes of roles to replace
     * @param wanted further entries of the member to uphold, as far as there is room
     */
    static RoleSet roleSet(
            Ledger ledger, NodeId member, Role role, RoleHistory history, List<Entry> wanted, long wallMillis) {
        Set<Long> upheld = new TreeSet<>(history.toName(role));
        if (role != Role.MEMBER
                && ledger.record(member).filter(NodeRecord::takesUpRoles).isPresent()) {
            upheld.add(RoleSet.TO_BE_TAKEN);
        }
        if (role != Role.OWNER) {
            upheld.addAll(toUphold(ledger, member, role, wallMillis));
            int most = ledger.limits().upheld();
            if (upheld.size() > most) {
                String name = new MemberNames(ledger.view()).of(member);
                throw new ControlPlaneException(name + " has " + upheld.size() + " decisions and invites in force,"
                        + " and a demotion can keep " + most + ": 'weft replace " + name
                        + " --role member' lets that machine join again as a plain member");
            }
            // Without its list, a forgotten member's use of an invite is free until an owner has signed the list again.
            List<Entry> forgettings = ledger.feeds().counting(member).stream()
                    .filter(entry -> entry.kind() == EventCodec.FORGOTTEN
                            && ledger.rights().isByOwner(entry))
                    .toList();
            Stream.of(wanted, ledger.facts().removalsBy(member), forgettings)
                    .flatMap(entries -> entries.stream()
                            .sorted(Comparator.comparingLong(Entry::sequence).reversed()))
                    .takeWhile(entry -> upheld.size() < most)
                    .forEachOrdered(entry -> upheld.add(entry.shortHash()));
        }
        return new RoleSet(member, role, history.nextVersion(), List.copyOf(upheld));
    }

    /**
     * The hashes of the member's decisions that are in force and need more than this role. They are named one by one,
     * because a demoted key could sign others under old numbers.
     */
    private static List<Long> toUphold(Ledger ledger, NodeId member, Role role, long wallMillis) {
        Set<Long> rules = ledger.publishedRules().networkRulesBy(member);
        Set<Entry> facts = ledger.facts().restingOn(member);
        Map<PublicKey32, List<NodeId>> issuers = issuers(ledger.feeds());
        List<Long> upheld = new ArrayList<>();
        for (Entry entry : ledger.feeds().counting(member)) {
            Event event = EventCodec.decode(entry);
            if (event instanceof Revoked revoked && ledger.trust().isMember(revoked.target())) {
                // It has lost against another removal. Upheld, nothing would void it, and it could win by rule 11.
                continue;
            }
            if (event instanceof InviteIssued issued) {
                Invite invite = issued.invite();
                boolean needsMore =
                        role == Role.MEMBER || Act.invite(invite.terms()).equals(Act.GOVERN);
                boolean mayAdmit = ledger.inviteeCount(invite) > 0
                        || (invite.expiresAtMillis() + Checkpoints.LATE_INVITEE_GRACE_MILLIS > wallMillis
                                && ledger.usesOf(invite) < invite.uses());
                if (needsMore
                        && mayAdmit
                        && invite.inviterId().equals(member)
                        && ledger.rights().permits(invite)) {
                    upheld.add(Rights.hashOf(invite));
                }
            } else if (event instanceof Event.Review) {
                if (ledger.reviews().isOpen(entry)) {
                    upheld.add(entry.shortHash());
                }
            } else if (isAdminsDecision(ledger.rights(), entry, event, issuers)
                    ? role == Role.MEMBER
                    : ledger.rights().isByOwner(entry)
                            && (event instanceof Event.Decision
                                    || event instanceof Event.AddressesKept
                                    || rules.contains(entry.sequence())
                                    || (event instanceof Stated stated
                                            && stated.byOwners()
                                            && facts.contains(entry)))) {
                upheld.add(entry.shortHash());
            }
        }
        return upheld;
    }

    /** Whether the entry is in force, and would be if its author were no more than an admin. */
    private static boolean isAdminsDecision(
            Rights rights, Entry entry, Event event, Map<PublicKey32, List<NodeId>> issuers) {
        if (event instanceof Revoked revoked) {
            return rights.permitsAsAdmin(entry, Act.revoke(revoked.target()));
        }
        return event instanceof InviteWithdrawn withdrawn
                && issuers.getOrDefault(withdrawn.inviteKey(), List.of()).stream()
                        .anyMatch(issuer -> rights.permitsAsAdmin(entry, Act.withdrawInviteOf(issuer)));
    }

    /** Those who have published an invite with each key. */
    private static Map<PublicKey32, List<NodeId>> issuers(FeedSet feeds) {
        Map<PublicKey32, List<NodeId>> issuers = new HashMap<>();
        for (NodeId author : feeds.authors()) {
            EventCodec.all(feeds.counting(author), InviteIssued.class)
                    .forEach(issued -> issuers.computeIfAbsent(issued.invite().inviteKey(), key -> new ArrayList<>())
                            .add(author));
        }
        return issuers;
    }

    /** The events to sign, in this order. */
    List<Event> events() {
        if (target.announced().isEmpty() && role.compareTo(ledger.rights().roleOf(target.id())) > 0) {
            // A promotion in the form for version 0.8 would beat a closing that this machine has not heard of.
            throw new ControlPlaneException(target.name() + " has not announced its version yet, so nothing was signed."
                    + " Try again when 'weft members' shows its name");
        }
        RoleSet change = roleSet(ledger, target.id(), role, wallMillis);
        List<Event> events =
                new ArrayList<>(role == Role.OWNER ? List.of() : OwnerInvites.withdrawalsOf(ledger, target.id()));
        Ledger then = after(events, change);
        Limit.OWNERS.requireRoom(ledger, then);
        Limit.REMOVALS.requireRoom(ledger, then);
        requireNothingElse(then, "Let it join again instead: ");
        if (change.isToBeTaken() && ledger.records().stream().anyMatch(NodeRecord::needsWholeFeeds)) {
            List<Long> upheld = change.upheld().stream()
                    .filter(hash -> hash != RoleSet.TO_BE_TAKEN)
                    .toList();
            requireNothingElse(
                    after(events, new RoleSet(target.id(), role, change.version(), upheld)),
                    "Only members on version 0.8 would follow those, so upgrade them first, or let it join again: ");
        }
        if (role.compareTo(ledger.rights().roleOf(target.id())) < 0) {
            events.addAll(ReviewPlan.opening(ledger, then.reviews().voidOf(target.id()), target.id(), false));
        }
        events.add(change);
        return events;
    }

    private Ledger after(List<Event> events, RoleSet change) {
        Draft draft = new Draft(ledger, wallMillis);
        draft.write(events);
        draft.write(List.of(change));
        return draft.ledger();
    }

    /** A target on version 0.8 takes up no role, so a promotion gives force to what it has signed without the right. */
    private void requireNothingElse(Ledger then, String wayOut) {
        Map<NodeId, Role> present = roles(ledger.view());
        present.replace(target.id(), role);
        Restatements decided = new Restatements(ledger, then, wallMillis);
        if (!present.equals(roles(then.view()))
                || decided.differ()
                || !openInvites(ledger).containsAll(openInvites(then))) {
            throw new ControlPlaneException(
                    (ledger.rights().history(target.id()).nextVersion() == RoleSet.MAX_VERSION
                                    ? "the role of " + target.name() + " has been changed too often"
                                    : target.name() + " has signed decisions without the right, which this role would"
                                            + " put into force ('weft ledger --author " + target.name() + "')")
                            + ". " + wayOut + "weft replace " + target.name() + " --role " + role.word());
        }
    }

    private List<Invite> openInvites(Ledger of) {
        return EventCodec.all(of.feeds().counting(target.id()), InviteIssued.class)
                .map(InviteIssued::invite)
                .filter(invite -> of.isIssuedWithRight(invite) && Ban.isOpen(of, invite, wallMillis))
                .toList();
    }

    private static Map<NodeId, Role> roles(View view) {
        return view.members().stream()
                .filter(MemberNames::isCurrent)
                .collect(Collectors.toMap(Member::id, view.owners()::roleOf, (one, same) -> one, HashMap::new));
    }
}
