package dev.weft.controlplane.ledger.trust;

import dev.weft.controlplane.Role;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.RoleSet;
import dev.weft.controlplane.ledger.trust.Trust.Fate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rule 11. Settles who the owners are. Any owner may revoke or demote any other, so these removals can void each other.
 * They take effect one at a time, in an order that depends only on the set of entries:
 *
 * <ol>
 *   <li>those of the recovery key;
 *   <li>one that no other pending removal would void;
 *   <li>if each would be voided by another, that of the most senior owner.
 * </ol>
 *
 * <p>A removal that would void itself, or one that has taken effect, has no effect.
 */
final class Ownership {

    /** How many pending removals, those of the most senior owners, are compared with each other at a time. */
    private static final int MAX_COMPARED = 16;

    private final FeedPremises feeds;
    private final Limits limits;
    private final Revocations revocations;
    private final Predicate<NodeId> isAdmittedTwice;
    private final RecoveryKeys recovery = new RecoveryKeys();
    private final Map<NodeId, SortedSet<RoleChange>> changes = new HashMap<>();

    private final Map<NodeId, Map<Entry, Event.RoleTaken>> takings = new HashMap<>();

    /** Those whom anybody has tried to make an owner. Revoking any other node but the founder changes no role. */
    private final Set<NodeId> nominated = new HashSet<>();

    /** The last settlement; null once an entry may have outdated it. */
    private @Nullable Appointments settled;

    Ownership(FeedSet feeds, Revocations revocations, Predicate<NodeId> isAdmittedTwice, Limits limits) {
        this.limits = limits;
        this.feeds = new FeedPremises(feeds);
        this.revocations = revocations;
        this.isAdmittedTwice = isAdmittedTwice;
    }

    void taken(Entry entry, Event event) {
        recovery.taken(entry, event);
        boolean isNewcomer = event instanceof Event.Admission && !isAdmittedTwice.test(entry.author());
        if (event instanceof RoleSet set && set.role() == Role.OWNER) {
            nominated.add(set.target());
        }
        boolean mayRemove = event instanceof Event.Revoked revoked
                && (nominated.contains(revoked.target()) || revoked.target().equals(recovery.founder()));
        if (event instanceof Event.RoleTaken taken) {
            takings.computeIfAbsent(entry.author(), author -> new HashMap<>()).put(entry, taken);
            settled = null;
        }
        if ((entry.sequence() == 1 && !isNewcomer) || event instanceof RoleSet || mayRemove) {
            settled = null;
        }
        // Rule 9: nobody can set its own role.
        if (event instanceof RoleSet set && !set.target().equals(entry.author())) {
            changes.computeIfAbsent(
                            entry.author(),
                            author -> new TreeSet<>(Comparator.<RoleChange>comparingLong(
                                            change -> change.entry().sequence())
                                    .thenComparingLong(change -> change.entry().shortHash())))
                    .add(new RoleChange(entry, set));
        }
    }

    void forget(NodeId author, Predicate<Entry> isGone) {
        changes.computeIfPresent(
                author, (_, its) -> its.removeIf(change -> isGone.test(change.entry())) && its.isEmpty() ? null : its);
        takings.computeIfPresent(author, (_, its) -> its.keySet().removeIf(isGone) && its.isEmpty() ? null : its);
        settled = null;
    }

    Limits limits() {
        return limits;
    }

    FeedPremises feeds() {
        return feeds;
    }

    RecoveryKeys recovery() {
        return recovery;
    }

    /** The author's changes of roles in the order of its feed, whether or not they count. */
    Collection<RoleChange> changesBy(@Nullable NodeId author) {
        return changes.getOrDefault(author, Collections.emptySortedSet());
    }

    /** Rule 4, which by rule 12 also strikes an owner with two admissions. */
    boolean isContradicted(NodeId node, long upTo) {
        return isAdmittedTwice.test(node) || feeds.isFullOfForks(node, upTo);
    }

    /** The entries in which the node takes up a role, whether or not it was given one. */
    Map<Entry, Event.RoleTaken> takingsBy(NodeId node) {
        return takings.getOrDefault(node, Map.of());
    }

    boolean isNominated(NodeId node) {
        return nominated.contains(node);
    }

    boolean isOutdated() {
        return settled == null || !feeds.stillHold();
    }

    /** Every admission and every entry of a revoked member asks for this, and almost none changes the answer. */
    Appointments settle() {
        if (settled == null || !feeds.stillHold()) {
            feeds.clear();
            settled = applyRemovals();
        }
        return settled;
    }

    private Appointments applyRemovals() {
        Set<Removal> applied = new LinkedHashSet<>();

        NodeId key = recovery.signer();
        if (key != null) {
            for (NodeId target : revocations.targetsOf(key)) {
                applied.add(new Removal(target, revocations.against(target, key::equals, _ -> true), null));
            }
        }
        Set<Removal> decided = new HashSet<>(applied);
        int byRecovery = decided.size();
        Appointments now = new Appointments(this, applied);
        for (int round = 0; round < limits.removals(); round++) {
            Map<Removal, Appointments> pending = new LinkedHashMap<>();
            removals(now).stream()
                    .filter(removal -> !decided.contains(removal))
                    .limit(MAX_COMPARED)
                    .forEach(removal -> pending.put(removal, new Appointments(this, with(applied, removal))));
            if (pending.isEmpty()) {
                break;
            }
            List<Removal> futile = pending.keySet().stream()
                    .filter(removal -> !allStand(with(applied, removal), Objects.requireNonNull(pending.get(removal))))
                    .toList();
            decided.addAll(futile);
            futile.forEach(pending::remove);
            if (!pending.isEmpty()) {
                Removal next = pending.keySet().stream()
                        .filter(removal -> pending.values().stream().allMatch(then -> allStand(List.of(removal), then)))
                        .findFirst()
                        .orElse(pending.keySet().iterator().next());
                decided.add(next);
                applied.add(next);
                now = Objects.requireNonNull(pending.get(next));
            }
        }
        // Ordering them is what takes time, so beyond the limit they all take effect.
        List<Removal> excess = decided.size() - byRecovery < limits.removals() ? List.of() : removals(now);
        if (applied.addAll(excess.stream().filter(decided::add).toList())) {
            now = new Appointments(this, applied);
        }
        now.complete(decided.size() - byRecovery);
        return now;
    }

    private static List<Removal> with(Collection<Removal> removals, Removal another) {
        return Stream.concat(removals.stream(), Stream.of(another)).toList();
    }

    private static boolean allStand(List<Removal> removals, Appointments then) {
        return removals.stream()
                .flatMap(removal -> Stream.ofNullable(removal.entry()))
                .allMatch(then::mayDecide);
    }

    /** The removals whose authors are entitled to them, those of the most senior first. */
    private List<Removal> removals(Appointments now) {
        List<Removal> found = new ArrayList<>();
        for (NodeId author : now.deciders()) {
            for (NodeId target : revocations.targetsOf(author)) {
                if (now.wasAppointed(target) && !target.equals(author)) {
                    Fate fate = revocations.against(target, author::equals, now::mayDecide);
                    if (fate.isCut()) {
                        found.add(new Removal(target, fate, null));
                    }
                }
            }
            for (RoleChange change : changesBy(author)) {
                NodeId target = change.set().target();
                if (change.set().role() != Role.OWNER && now.wasAppointed(target) && now.mayDecide(change.entry())) {
                    found.add(new Removal(target, Fate.MEMBER, change));
                }
            }
        }
        return found;
    }
}
