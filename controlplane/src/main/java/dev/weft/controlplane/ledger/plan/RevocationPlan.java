package dev.weft.controlplane.ledger.plan;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.feed.Cut;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NonVerifyingCrypto;
import dev.weft.controlplane.ledger.Replay;
import dev.weft.controlplane.ledger.Revocation;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Announced;
import dev.weft.controlplane.ledger.event.Event.InviteIssued;
import dev.weft.controlplane.ledger.event.Event.InviteWithdrawn;
import dev.weft.controlplane.ledger.event.Event.Revoked;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.trust.Act;
import dev.weft.controlplane.ledger.trust.Trust;
import dev.weft.controlplane.ledger.trust.Trust.Fate;
import dev.weft.controlplane.routing.Guest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Works out what an admin must sign so that a revocation opens nothing. A cut voids the target's decisions beyond it,
 * and those on other branches of a fork. The admin therefore signs again those that closed something, and does so
 * first: members accept a feed in order, so the copies are in force before the cut voids the originals.
 */
final class RevocationPlan {
    /** A node can always write this many entries, whatever it has written lately. */
    static final int MAX_ENTRIES = 1_000;

    /** A thief can invite and revoke any number of nodes after the cut, so not all of those can be signed again. */
    private static final int MAX_PRECAUTIONS = 100;

    private final Ledger ledger;
    private final Trust now;
    private final NodeId target;
    private final Cut end;
    private final long wallMillis;

    /**
     * Starts with the revocation alone. The order of entries does not matter, so those that precede it are added later.
     */
    private final Draft draft;

    private final Trust then;

    /** A plan answers one question, and is valid until the ledger changes. */
    RevocationPlan(Ledger ledger, NodeId target, Cut end, long wallMillis) {
        this.ledger = ledger;
        this.now = ledger.trust();
        this.target = target;
        this.end = end;
        this.wallMillis = wallMillis;
        this.draft = new Draft(ledger, wallMillis);
        this.then = draft.ledger().trust();
        draft.write(Revocation.parts(target, end));
        if (!isCutOn(then) || !holdsForNewcomers()) {
            throw new ControlPlaneException(
                    "this cutoff would cancel the appointment that makes this machine an owner, so it"
                            + " would have no effect: choose a later cutoff, run this on a more senior owner, or use 'weft recover'");
        } else if (hidesOwnAppointment()) {
            throw new ControlPlaneException("members have dropped the entries of " + nameOf(target)
                    + " around this cutoff, so a newcomer could not verify that it made this machine an owner: choose a"
                    + " later cutoff, or use 'weft recover'");
        }
    }

    /**
     * A node takes the entries of a feed with gaps only once it has a checkpoint or a cut for it. It would believe this
     * cut only after the appointment, which lies in that very feed.
     */
    private boolean hidesOwnAppointment() {
        return end.first() > 1
                && draft.ledger().feeds().base(target) == 1
                && now.rights().appointmentsOf(ledger.self()).stream()
                        .anyMatch(appointment -> appointment.author().equals(target));
    }

    private boolean isCutOn(Trust trust) {
        return trust.fate(target).cut() <= end.last() || !trust.nodes().contains(target);
    }

    /** Nobody passes on the appointments beyond a cut, so the revocation must not depend on them. */
    private boolean holdsForNewcomers() {
        if (then.rights().changes().containsAll(now.rights().changes())) {
            return true;
        }
        List<Entry> passedOn = draft.ledger().feeds().entries();
        return isCutOn(
                Replay.ofHeld(ledger.network(), NonVerifyingCrypto.CRYPTO, ledger.self(), ledger.limits(), passedOn)
                        .trust());
    }

    /** What would return if nothing but the revocation itself were signed. */
    Readmissions readmissions() {
        Map<NodeId, String> members = new HashMap<>();
        for (NodeId node : now.overruled()) {
            if (then.nodes().contains(node) && !then.fate(node).isCut() && !hasLeft(node)) {
                members.put(node, nameOf(node));
            }
        }
        Set<String> invites = reopened().stream().map(Invite::name).collect(Collectors.toSet());
        memberEvents(Set.of(), Set.of());
        return new Readmissions(members, invites, closings(Set.of()).byWord().keySet());
    }

    /**
     * The events to sign, in this order.
     *
     * @param restored those of the {@link #readmissions} that may return
     * @param isTheft whether the user has chosen the cut
     */
    List<Event> events(Readmissions restored, boolean isTheft) {
        List<Event> revocation = memberEvents(restored.members().keySet(), restored.invites());
        List<Event> events = new ArrayList<>(OwnerInvites.withdrawalsOf(ledger, target));
        Closings closings = closings(restored.decisions());
        // These replace all of this node's earlier rules, so they precede those that apply beside them.
        events.addAll(closings.cleanRules());
        // A demotion may uphold a statement that would return, so it follows the removal of that statement.
        closings.byWord().values().stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparing(Event.RoleSet.class::isInstance))
                .forEachOrdered(events::add);
        requireRoom(events.size());
        events.addAll(ReviewPlan.keeping(target, ReviewPlan.kept(ledger, target).filter(_ -> isTheft)));
        events.addAll(revocation);
        events.addAll(
                events.size() - Revocation.parts(target, end).size(),
                ReviewPlan.opening(ledger, draft.ledger().reviews().voidOf(target), target, isTheft));
        requireEffect(events);
        return events;
    }

    /**
     * This machine may have one appointment beyond the cut, and its other one beyond a removal that it signs again.
     * Only one of the two removals would then take effect.
     */
    private void requireEffect(List<Event> events) {
        List<NodeId> owners = events.stream()
                .flatMap(RevocationPlan::removed)
                .filter(node -> !node.equals(target) && now.rights().wasOwner(node))
                .distinct()
                .toList();
        if (!isCutOn(then) || owners.stream().anyMatch(owner -> then.rights().may(owner, Act.GOVERN))) {
            throw new ControlPlaneException("this cutoff cannot take effect and also keep up the removal of "
                    + owners.stream().map(this::nameOf).collect(Collectors.joining(", "))
                    + ", because this machine would then be no owner: choose a later cutoff, undo that removal with"
                    + " --restore, or use 'weft recover'");
        }
    }

    private static Stream<NodeId> removed(Event event) {
        if (event instanceof Event.RoleSet set) {
            return Stream.of(set.target()).filter(any -> set.role() != Role.OWNER);
        }
        return event instanceof Revoked revoked ? Stream.of(revoked.target()) : Stream.empty();
    }

    /**
     * @param byWord the entries that keep closed what an owner has closed beyond its cut, by the word that would
     *     restore each
     * @param cleanRules the other owners' rules without its changes, where these take the place of all others, and its
     *     own from before the cut, where these would lapse
     */
    private record Closings(Map<String, List<Event>> byWord, List<Event> cleanRules) {}

    private Closings closings(Set<String> restored) {
        Map<String, List<Event>> closings = new LinkedHashMap<>();
        if (!now.rights().wasOwner(target)) {
            return new Closings(closings, List.of());
        }
        Restatements restatements = new Restatements(ledger, draft.ledger(), wallMillis);
        // The roles decide whose facts and rules count, and whose changes of other roles.
        Map<String, List<Event>> roles;
        do {
            roles = restatements.roles();
            roles.keySet().removeIf(word -> restored.contains(word) || closings.containsKey(word));
            roles.values().forEach(draft::write);
            closings.putAll(roles);
        } while (!roles.isEmpty());
        closings.putAll(restatements.removals());
        boolean isRestored = restored.contains(Revoking.RULES);
        ReversalPlan reversal = new ReversalPlan(draft.ledger(), wallMillis, isRestored ? List.of() : ledger.rules());
        reversal.guests(ledger)
                .forEach((name, removal) -> closings.putIfAbsent(Guest.TOPIC.name() + ":" + name, removal));
        closings.keySet().removeAll(restored);
        boolean replaces = isRestored || reversal.canReplace(ledger.networkRules());
        if (!isRestored) {
            List<Event> kept = new ArrayList<>(restatements.lapsingRules(nameOf(target)));
            kept.addAll(replaces ? List.of() : reversal.beside());
            closings.put(Revoking.RULES, kept);
        }
        closings.values().removeIf(List::isEmpty);
        List<Event> clean = new ArrayList<>(replaces ? reversal.replacing() : List.of());
        clean.addAll(reversal.lapsing(ledger));
        return new Closings(closings, clean);
    }

    private void requireRoom(int entries) {
        if (entries > MAX_ENTRIES) {
            String name = nameOf(target);
            throw new ControlPlaneException("this cutoff cancels " + entries + " revocations and withdrawals, and at"
                    + " most " + MAX_ENTRIES + " can be signed again at once: revoke " + name
                    + " without a cutoff first,"
                    + " then move the cutoff back in steps ('weft ledger --author " + name
                    + "'), or use 'weft recover'");
        }
    }

    /** The revocation, after the entries that keep other members out and invites withdrawn. */
    private List<Event> memberEvents(Set<NodeId> members, Set<String> invites) {
        Set<NodeId> settled = new HashSet<>(members);
        settled.add(target);
        List<Event> revocations = new ArrayList<>();
        for (List<NodeId> next = gainers(settled); !next.isEmpty(); next = gainers(settled)) {
            settled.addAll(next);
            List<Revoked> parts = again(next.stream());
            revocations.addAll(parts);
            requireRoom(revocations.size());
            draft.write(parts);
        }
        requireReturn(members);
        List<Event> events = new ArrayList<>();
        for (Invite invite : reopened()) {
            if (!invites.contains(invite.name())) {
                events.addAll(InviteWithdrawn.of(invite.inviteKey(), staying(invite, members)));
            }
        }
        requireRoom(events.size() + revocations.size());
        List<Revoked> precautions = again(precautions());
        draft.write(events);
        events.addAll(revocations);
        events.addAll(precautions);
        events.addAll(Revocation.parts(target, end));
        return events;
    }

    private List<Revoked> again(Stream<NodeId> revoked) {
        return revoked.flatMap(node -> Revocation.parts(node, presentCut(node)).stream())
                .toList();
    }

    /**
     * The topmost nodes of which more would count than now. Those below them have to wait for the next round, because
     * cutting an inviter may settle their case too.
     */
    private List<NodeId> gainers(Set<NodeId> settled) {
        Set<NodeId> all = new TreeSet<>();
        for (NodeId node : now.overruled()) {
            Fate before = now.fate(node);
            Fate after = then.fate(node);
            boolean gains = after.cut() >= before.cut() && !after.visible().equals(before.visible());
            if (gains && !settled.contains(node) && then.nodes().contains(node)) {
                all.add(node);
            }
        }
        return all.stream()
                .filter(node -> now.ancestors(node).stream().noneMatch(all::contains))
                .toList();
    }

    /**
     * The nodes that the target has revoked and that go out with it anyway. A member sees that they do only once it
     * holds every entry that the cut names.
     */
    private Stream<NodeId> precautions() {
        return now.overruled().stream()
                .filter(node -> then.fate(node).isVoid() && !now.fate(node).isVoid())
                .filter(node -> ledger.overruledBy(node)
                        .filter(cause -> cause.author().equals(target))
                        .isPresent())
                .limit(MAX_PRECAUTIONS);
    }

    /** No revocation can make a node void; the nearest is one that leaves only its admission. */
    private Cut presentCut(NodeId node) {
        return now.fate(node).isVoid() ? Cut.at(1) : now.fate(node).visible();
    }

    private void requireReturn(Set<NodeId> members) {
        for (NodeId node : new TreeSet<>(members)) {
            if (then.fate(node).isCut()) {
                Optional<NodeId> inviter = now.ancestors(node).stream()
                        .filter(above ->
                                !above.equals(target) && then.fate(above).isCut())
                        .findFirst();
                throw new ControlPlaneException(nameOf(node) + " cannot be restored"
                        + inviter.map(above -> " without " + nameOf(above) + ", through whom it joined")
                                .orElse("")
                        + ": nothing was signed");
            }
        }
    }

    private List<Invite> reopened() {
        Map<PublicKey32, Invite> found = new LinkedHashMap<>();
        for (NodeId issuer : now.nodes()) {
            if (then.fate(issuer).isVoid()) {
                continue;
            }
            EventCodec.all(ledger.feeds().counting(issuer, then.fate(issuer).end()), InviteIssued.class)
                    .map(InviteIssued::invite)
                    .filter(invite -> invite.inviterId().equals(issuer)
                            && !now.mayUse(invite).containsAll(then.mayUse(invite)))
                    .forEach(invite -> found.put(invite.inviteKey(), invite));
        }
        return List.copyOf(found.values());
    }

    private List<NodeId> staying(Invite invite, Set<NodeId> restored) {
        return now.invitees(invite.inviteKey()).stream()
                .filter(invitee -> !now.fate(invitee).isVoid() || restored.contains(invitee))
                .toList();
    }

    /** Void nodes have no record, so the name comes from the entries that are still held. */
    private String nameOf(NodeId node) {
        return EventCodec.all(ledger.feeds().counting(node, Cut.NONE), Announced.class)
                .map(Announced::name)
                .reduce((_, later) -> later)
                .orElse(node.shortText());
    }

    private boolean hasLeft(NodeId node) {
        return ledger.feeds().counting(node, Cut.NONE).stream().anyMatch(entry -> entry.kind() == EventCodec.LEFT);
    }
}
