package dev.weft.controlplane.ledger.trust;

import dev.weft.controlplane.Role;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.trust.Trust.Fate;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Who holds which role, once certain owners have been revoked or demoted. Ownership spreads from the recovery key and
 * the founder along appointments, so owners cannot keep each other in office in a circle. The order in which it reaches
 * them is their seniority.
 */
final class Appointments {

    private static final RoleHistory UNCHANGED = new RoleHistory();

    private final Ownership held;
    private final Map<NodeId, Fate> cuts = new HashMap<>();
    private final Map<NodeId, RoleHistory> histories = new HashMap<>();

    /** The owners and former owners, in the order of seniority. */
    private final Set<NodeId> appointed = new LinkedHashSet<>();

    private final Set<NodeId> promoted = new HashSet<>();
    private final Map<NodeId, Fate> fates = new HashMap<>();
    /** How many entries that take up a role each node had at this settlement. */
    private final Map<NodeId, Integer> takings = new HashMap<>();

    private int removals;

    Appointments(Ownership held, Collection<Removal> removals) {
        this.held = held;
        for (Removal removal : removals) {
            RoleChange demotion = removal.demotion();
            if (demotion == null) {
                cuts.merge(removal.target(), removal.fate(), BinaryOperator.minBy(Revocations.STRICTEST));
            } else {
                note(demotion);
            }
        }
        // Ownership spreads breadth first, from the latest recovery on (rule 9).
        Deque<NodeId> open = new ArrayDeque<>();
        List.copyOf(held.changesBy(held.recovery().signer())).reversed().forEach(change -> appoint(change, open));
        NodeId founder = held.recovery().founder();
        if (founder != null && appointed.add(founder)) {
            open.add(founder);
        }
        while (!open.isEmpty()) {
            held.changesBy(open.poll()).forEach(change -> appoint(change, open));
        }
    }

    /**
     * Adds the roles that have no bearing on who may decide, which the many trials of {@link Ownership} can do without.
     */
    void complete(int decidedRemovals) {
        removals = decidedRemovals;
        for (RoleChange change : changes()) {
            if (change.set().role() != Role.MEMBER) {
                promoted.add(change.set().target());
            }
            if (change.set().role() != Role.OWNER && !wasAppointed(change.set().target())) {
                note(change);
            }
        }
        histories
                .keySet()
                .forEach(node -> takings.put(node, held.takingsBy(node).size()));
    }

    private boolean note(RoleChange change) {
        return histories
                .computeIfAbsent(change.set().target(), node -> new RoleHistory())
                .add(change);
    }

    Collection<RoleHistory> histories() {
        return histories.values();
    }

    private RoleHistory history(NodeId node) {
        return histories.getOrDefault(node, UNCHANGED);
    }

    int removals() {
        return removals;
    }

    Set<NodeId> appointed() {
        return Collections.unmodifiableSet(appointed);
    }

    /** Those of {@link #appointed} whom appointments still reach if a node's entries after that number are void. */
    Set<NodeId> appointedDespite(NodeId revoked, long cut) {
        Set<NodeId> reached = Stream.of(
                        held.recovery().signer(), held.recovery().founder())
                .filter(Objects::nonNull)
                .collect(Collectors.toCollection(HashSet::new));
        Deque<NodeId> open = new ArrayDeque<>(reached);
        while (!open.isEmpty()) {
            NodeId author = open.poll();
            held.changesBy(author).stream()
                    .filter(change -> change.set().role() == Role.OWNER && mayDecide(change.entry()))
                    .filter(change -> !author.equals(revoked) || change.entry().sequence() <= cut)
                    .map(change -> change.set().target())
                    .filter(reached::add)
                    .forEach(open::add);
        }
        reached.retainAll(appointed);
        return reached;
    }

    private void appoint(RoleChange change, Deque<NodeId> open) {
        NodeId target = change.set().target();
        if (change.set().role() == Role.OWNER && mayDecide(change.entry())) {
            appointed.add(target);
            if (note(change)) {
                open.add(target);
            }
        }
    }

    /** The changes of roles that their authors were entitled to, those of the most senior first. */
    List<RoleChange> changes() {
        return deciders().stream()
                .flatMap(author -> held.changesBy(author).stream())
                .filter(change -> mayDecide(change.entry()))
                .toList();
    }

    /** The recovery key, then the owners and former owners by seniority. */
    List<NodeId> deciders() {
        return Stream.concat(Stream.ofNullable(held.recovery().signer()), appointed.stream())
                .toList();
    }

    /** Whether the node is or was an owner. Only owners and the recovery key decide about such a node. */
    boolean wasAppointed(NodeId node) {
        return appointed.contains(node);
    }

    /** The nodes that an owner has ever made an admin or an owner. */
    Set<NodeId> promoted() {
        return promoted;
    }

    /** Whether the node has the role of an owner, even if it has left or is cut. */
    boolean isOwner(NodeId node) {
        return wasAppointed(node) && history(node).demotion().isEmpty();
    }

    /** Rule 10. The role that a decision has given the node; empty if its invite decides. */
    Optional<Role> role(NodeId node) {
        return isOwner(node)
                ? Optional.of(Role.OWNER)
                : lesserRole(node).map(change -> change.set().role());
    }

    /** The decision that makes the node an admin or a plain member; for an owner, the latest that did. */
    Optional<RoleChange> lesserRole(NodeId node) {
        return history(node).demotion().or(() -> history(node).latest(role -> role != Role.OWNER));
    }

    /** What decides from which entry on the node's role has its force. */
    private List<?> inOffice(NodeId node) {
        return List.of(toTakeUpAsOwner(node), toTakeUp(node, Role.ADMIN, false), takings.getOrDefault(node, 0));
    }

    /** The nodes whose rights differ between the two. */
    Set<NodeId> differingFrom(Appointments other) {
        return Stream.of(this, other)
                .flatMap(each -> Stream.concat(each.appointed.stream(), each.histories.keySet().stream()))
                .filter(node -> !role(node).equals(other.role(node))
                        || !lesserRole(node).equals(other.lesserRole(node))
                        || wasAppointed(node) != other.wasAppointed(node)
                        || !inOffice(node).equals(other.inOffice(node))
                        || promoted.contains(node) != other.promoted.contains(node))
                .collect(Collectors.toSet());
    }

    /** Rule 6. Whether the node's demotion leaves this decision of it in force. */
    boolean upholds(NodeId node, long hash) {
        return upholds(lesserRole(node), hash);
    }

    private static boolean upholds(Optional<RoleChange> demotion, long hash) {
        return demotion.filter(change -> change.set().upheld().contains(hash)).isPresent();
    }

    /** The same for an admin's decision, also from before a demotion that a promotion has replaced. */
    boolean upholdsAsAdmin(NodeId node, long hash) {
        return upholds(node, hash)
                || (!role(node).equals(Optional.of(Role.MEMBER))
                        && upholds(history(node).latest(Role.MEMBER::equals), hash));
    }

    /** See {@link RoleHistory#toTakeUp}. */
    List<Long> toTakeUp(NodeId node, Role role, boolean hadItFromStart) {
        return history(node).toTakeUp(role, hadItFromStart);
    }

    /** Whether the node has taken up one of these promotions, in an entry that is early enough. True for none. */
    boolean hasTakenUp(NodeId node, List<Long> promotions, Predicate<Entry> isEarly) {
        return promotions.isEmpty()
                || held.takingsBy(node).entrySet().stream()
                        .anyMatch(taking ->
                                !Collections.disjoint(taking.getValue().promotions(), promotions)
                                        && isEarly.test(taking.getKey()));
    }

    Set<Entry> takingsBy(NodeId node) {
        return Collections.unmodifiableSet(held.takingsBy(node).keySet());
    }

    /** A restored machine's other run may have signed an earlier entry under a higher number. */
    static boolean isBefore(Entry taking, Entry entry) {
        return taking.sequence() < entry.sequence() && taking.time() <= entry.time();
    }

    List<Long> toTakeUpAsOwner(NodeId node) {
        return toTakeUp(node, Role.OWNER, node.equals(held.recovery().founder()));
    }

    /** The fate of an owner or former owner. An exact cut keeps its key from undoing anything by contradictions. */
    Fate fate(NodeId node) {
        return fates.computeIfAbsent(node, this::computeFate);
    }

    /** Too many forks leave only the first entry of an owner, unless an exact cut protects it (rule 4). */
    private Fate computeFate(NodeId node) {
        Fate revoked = cuts.getOrDefault(node, Fate.MEMBER);
        return revoked.cut() > 1 && !revoked.end().isExact() && held.isContradicted(node, revoked.cut())
                ? new Fate(1, revoked.visible(), held.feeds().first(node).orElse(null))
                : revoked;
    }

    /** Rules 5, 6 and 8. Whether the entry has the authority of an owner. */
    boolean mayDecide(Entry entry) {
        NodeId author = entry.author();
        return author.equals(held.recovery().signer())
                || (wasAppointed(author)
                        && ((isOwner(author)
                                        && hasTakenUp(
                                                author,
                                                toTakeUpAsOwner(author),
                                                taking -> isBefore(taking, entry) && counts(taking)))
                                || upholds(author, entry.shortHash()))
                        && counts(entry));
    }

    private boolean counts(Entry entry) {
        return held.feeds().mayCount(entry, fate(entry.author()).end());
    }
}
