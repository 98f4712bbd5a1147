package dev.weft.controlplane.ledger.trust;

import dev.weft.controlplane.Role;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.ledger.event.Event.RoleSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The changes of one member's role. Of those that no other replaces, the one to the least role holds. */
public final class RoleHistory {
    /**
     * How many of the latest demotions a promotion to admin names again, in case what has replaced them becomes void.
     * That to owner names all that fit: removals take effect one at a time, and an unnamed one would seem to hold in
     * between.
     */
    private static final int MAX_NAMED = 8;

    private final NavigableSet<RoleChange> changes = new TreeSet<>(RoleChange.PRECEDENCE.reversed());
    /** The changes to an admin or a plain member that nothing replaces; first the one that holds. */
    private final NavigableSet<RoleChange> standing = new TreeSet<>(
            Comparator.comparing((RoleChange change) -> change.set().role())
                    .thenComparing(RoleChange.PRECEDENCE.reversed()));
    /** Those that stand or once did, by their hashes, since settling the owners adds thousands of changes. */
    private final Map<Long, RoleChange> byHash = new HashMap<>();

    /** A demotion that prevails over a promotion that did not know of it. */
    public record Conflict(RoleChange demotion, RoleChange promotion) {}

    /** Notes the change and what it replaces, and returns whether it is new. */
    boolean add(RoleChange change) {
        if (!changes.add(change)) {
            return false;
        }
        (change.isByOlderAgent()
                        ? List.copyOf(standing).stream()
                        : change.set().upheld().stream().flatMap(hash -> Stream.ofNullable(byHash.get(hash))))
                .filter(change::replaces)
                .forEach(standing::remove);
        if (change.set().role() != Role.OWNER
                && changes.headSet(change, false).stream().noneMatch(later -> later.replaces(change))) {
            standing.add(change);
            byHash.put(change.entry().shortHash(), change);
        }
        return true;
    }

    /** The change to an admin or a plain member that holds; empty if the member is an owner. */
    public Optional<RoleChange> demotion() {
        return standing.isEmpty() ? Optional.empty() : Optional.of(standing.first());
    }

    Optional<RoleChange> latest(Predicate<Role> wanted) {
        return changes.stream()
                .filter(change -> wanted.test(change.set().role()))
                .findFirst();
    }

    /**
     * The hashes of the promotions of which the member must take one up, before its entries have the force of this
     * role. None if they have it anyway: it has had that role from the start, or was given it without that condition.
     */
    List<Long> toTakeUp(Role role, boolean hadItFromStart) {
        Optional<RoleChange> lesser = latest(other -> other.compareTo(role) < 0);
        List<RoleChange> promotions = changes.stream()
                .filter(change -> change.set().role().compareTo(role) >= 0
                        && lesser.map(change::replaces).orElse(true))
                .toList();
        return (hadItFromStart && lesser.isEmpty())
                        || !promotions.stream().allMatch(change -> change.set().isToBeTaken())
                ? List.of()
                : promotions.stream().map(change -> change.entry().shortHash()).toList();
    }

    /** Whether the change is later than all of these, and replaces every demotion that stands. */
    boolean isSupersededBy(RoleChange change) {
        return change.set().version() > version() && standing.stream().allMatch(change::replaces);
    }

    public boolean hasAny(Predicate<RoleSet> which) {
        return changes.stream().map(RoleChange::set).anyMatch(which);
    }

    /** Whether a change was signed in knowledge of this one to a lesser role. */
    public boolean names(Entry demotion) {
        return changes.stream().anyMatch(change -> change.set().upheld().contains(demotion.shortHash()));
    }

    /** Whether the author of that entry has gone on to change the role. */
    public boolean hasDemotionAfter(Entry entry) {
        return changes.stream()
                .anyMatch(change -> change.entry().author().equals(entry.author())
                        && change.entry().sequence() > entry.sequence());
    }

    Optional<Conflict> conflict() {
        return demotion().flatMap(holding -> {
            Role role = holding.set().role();
            return changes.stream()
                    .filter(change -> change.set().role().compareTo(role) > 0)
                    .max(Comparator.comparingInt(
                                    (RoleChange change) -> change.set().version())
                            .thenComparing(change -> change.set().role()))
                    .flatMap(promotion -> standing.stream()
                            .filter(change -> change.set().role() == role
                                    && (change.set().version()
                                                    <= promotion.set().version()
                                            || hasRival(promotion)))
                            .findFirst()
                            .map(unknown -> new Conflict(unknown, promotion)));
        });
    }

    /** Two changes with one version did not know of each other. */
    private boolean hasRival(RoleChange change) {
        return changes.stream()
                .anyMatch(other -> !other.equals(change)
                        && other.set().version() == change.set().version()
                        && other.set().role() != change.set().role());
    }

    private int version() {
        return changes.isEmpty() ? 0 : changes.first().set().version();
    }

    /** The version for the next change. */
    public int nextVersion() {
        return Math.min(RoleSet.MAX_VERSION, (version() / RoleSet.VERSION_STEP + 1) * RoleSet.VERSION_STEP);
    }

    /** The hashes that a change to this role has to name: all lesser ones that stand, and the latest of the others. */
    public List<Long> toName(Role role) {
        Predicate<RoleChange> isLesser = change -> change.set().role().compareTo(role) < 0;
        return Stream.concat(
                        standing.stream().filter(isLesser),
                        changes.stream().filter(isLesser).limit(role == Role.OWNER ? RoleSet.MAX_UPHELD : MAX_NAMED))
                .map(change -> change.entry().shortHash())
                .distinct()
                .limit(RoleSet.MAX_UPHELD - 1)
                .toList();
    }
}
