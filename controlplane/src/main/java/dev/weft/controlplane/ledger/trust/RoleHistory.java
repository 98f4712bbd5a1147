package dev.weft.controlplane.ledger.trust;

import dev.weft.controlplane.Role;
import dev.weft.controlplane.ledger.event.Event.RoleSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The changes of one member's role. Of those that no other replaces, the one to the least role holds. */
public final class RoleHistory {
    /** How many changes to a lesser role a promotion names. Earlier promotions have named the older ones. */
    private static final int MAX_NAMED = 8;

    private final NavigableSet<RoleChange> changes = new TreeSet<>(RoleChange.PRECEDENCE.reversed());

    private Optional<RoleChange> demotion = Optional.empty();
    private boolean isDemotionKnown;

    /**
     * A demotion that prevails over a promotion that did not know of it.
     *
     * @param dividesAgents whether agents before version 0.5 follow the promotion
     */
    public record Conflict(RoleChange demotion, RoleChange promotion, boolean dividesAgents) {}

    void add(RoleChange change) {
        isDemotionKnown &= !changes.add(change);
    }

    /** The change to an admin or a plain member that holds; empty if the member is an owner. */
    Optional<RoleChange> demotion() {
        if (!isDemotionKnown) {
            isDemotionKnown = true;
            demotion = standing(Role.MEMBER).or(() -> standing(Role.ADMIN));
        }
        return demotion;
    }

    /** A later change to the same role replaces the earlier ones, so only those of one version can stand. */
    private Optional<RoleChange> standing(Role role) {
        int version = latest(role::equals).map(change -> change.set().version()).orElse(0);
        return changes.stream()
                .filter(change -> change.set().role() == role && change.set().version() == version)
                .filter(change -> changes.stream()
                        .takeWhile(other -> other.set().version() > version)
                        .noneMatch(other -> other.replaces(change)))
                .findFirst();
    }

    Optional<RoleChange> latest(Predicate<Role> wanted) {
        return changes.stream()
                .filter(change -> wanted.test(change.set().role()))
                .findFirst();
    }

    /** Whether the change is later than all of these, and replaces the demotion that holds. */
    boolean isSupersededBy(RoleChange change) {
        return change.set().version() > version() && demotion().stream().allMatch(change::replaces);
    }

    Optional<Conflict> conflict() {
        return demotion().flatMap(holding -> {
            Role role = holding.set().role();
            return latest(other -> other.compareTo(role) > 0)
                    .flatMap(promotion -> changes.tailSet(promotion, false).stream()
                            .filter(change -> change.set().role() == role)
                            .findFirst()
                            .filter(earlier -> !promotion.replaces(earlier))
                            .or(() -> Optional.of(holding)
                                    .filter(same -> same.set().version()
                                            == promotion.set().version()))
                            .map(unknown -> new Conflict(
                                    unknown, promotion, changes.first().set().role() != role)));
        });
    }

    private int version() {
        return changes.isEmpty() ? 0 : changes.first().set().version();
    }

    /** The version for the next change. */
    public int nextVersion() {
        return Math.min(RoleSet.MAX_VERSION, (version() / RoleSet.VERSION_STEP + 1) * RoleSet.VERSION_STEP);
    }

    /** The hashes that a change to this role has to name. */
    public List<Long> toName(Role role) {
        return changes.stream()
                .filter(change -> change.set().role().compareTo(role) < 0)
                .limit(MAX_NAMED)
                .map(change -> change.entry().shortHash())
                .toList();
    }
}
