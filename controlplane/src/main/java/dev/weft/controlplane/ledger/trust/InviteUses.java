package dev.weft.controlplane.ledger.trust;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.MeshAddresses.Claim;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.ForgettingCodec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Tracks which nodes joined with which invite. Only as many count as the invite has uses, ordered by admission time and
 * then by id; a node that is void for another reason consumes no use. So all nodes that hold the valid admissions
 * agree, whether or not they know of the others.
 */
final class InviteUses {
    /**
     * How many admissions beyond an invite's uses are held, earliest first; they count if an earlier one turns out to
     * be void. Anyone who kept the token can create any number of them.
     */
    static final int MAX_SURPLUS = 16;

    private final Map<Invite, Line> lines = new HashMap<>();
    private final Tombstones tombstones;

    InviteUses(Tombstones tombstones) {
        this.tombstones = tombstones;
    }

    /** Forgotten invitees have spent their uses for good. */
    private int usesLeft(Invite invite) {
        return Math.max(0, invite.uses() - tombstones.usesOf(invite));
    }

    /** Whether an invitee of the invite with this mark is held. */
    boolean hasInvitees(Set<Long> invites) {
        return lines.values().stream().anyMatch(line -> invites.contains(line.mark));
    }

    /** The admissions with one invite. */
    private final class Line {
        final Invite invite;
        final Long mark;
        final NavigableMap<Claim, Entry> admissions = new TreeMap<>(Claim.ORDER);
        final Map<NodeId, Claim> claims = new HashMap<>();
        /** The claim that took the last use, computed on demand. */
        Optional<Claim> last = Optional.empty();

        boolean isLastKnown;

        Line(Invite invite) {
            this.invite = invite;
            this.mark = ForgettingCodec.inviteOf(invite.inviteKey());
        }

        boolean isOverfull() {
            return admissions.size() > usesLeft(invite);
        }

        Optional<Claim> last(Predicate<NodeId> takesUse) {
            if (!isLastKnown) {
                last = usesLeft(invite) == 0
                        ? Optional.empty()
                        : admissions.keySet().stream()
                                .filter(claim -> takesUse.test(claim.node()))
                                .skip(usesLeft(invite) - 1L)
                                .findFirst();
                isLastKnown = true;
            }
            return last;
        }
    }

    /**
     * Records an admission. If a node has two with the same invite, the earlier one counts.
     *
     * @return the invite; one shared instance for all nodes that present it
     */
    Invite add(Entry admission, Invite invite) {
        Line line = lines.computeIfAbsent(invite, Line::new);
        Claim claim = claimOf(admission);
        Claim before = line.claims.get(claim.node());
        if (before == null || Claim.ORDER.compare(claim, before) < 0) {
            if (before != null) {
                line.admissions.remove(before);
            }
            line.claims.put(claim.node(), claim);
            line.admissions.put(claim, admission);
            line.isLastKnown = false;
        }
        return line.invite;
    }

    /**
     * Forgets a node.
     *
     * @return the invites that it joined with: one, unless it signed several admissions
     */
    List<Invite> remove(NodeId node) {
        List<Invite> shown = new ArrayList<>();
        for (Line line : lines.values()) {
            Claim claim = line.claims.remove(node);
            if (claim != null) {
                line.admissions.remove(claim);
                line.isLastKnown = false;
                shown.add(line.invite);
            }
        }
        for (Invite invite : shown) {
            if (Objects.requireNonNull(lines.get(invite)).claims.isEmpty()) {
                lines.remove(invite);
                tombstones.closed(invite);
            }
        }
        return shown;
    }

    /** Called when the set of void nodes may have changed. */
    void invalidateLastUses() {
        lines.values().forEach(line -> line.isLastKnown = false);
    }

    private static Claim claimOf(Entry admission) {
        return new Claim(admission.author(), admission.time());
    }

    /** Whether the invite has more admissions than uses. */
    boolean isOverfull(Invite invite) {
        Line line = lines.get(invite);
        return line != null && line.isOverfull();
    }

    /** The admission that took the invite's last use, if the already recorded invitee comes after it. */
    Optional<Entry> before(NodeId invitee, Invite invite, Predicate<NodeId> takesUse) {
        Line line = lines.get(invite);
        Claim claim = line == null || !line.isOverfull() ? null : line.claims.get(invitee);
        return claim == null ? Optional.empty() : before(claim, invite, takesUse);
    }

    /**
     * The admission that took the invite's last use, if {@code admission} comes after it.
     *
     * @param takesUse whether a node consumes a use, meaning that it is not void for another reason
     */
    Optional<Entry> before(Entry admission, Invite invite, Predicate<NodeId> takesUse) {
        return before(claimOf(admission), invite, takesUse);
    }

    private Optional<Entry> before(Claim claim, Invite invite, Predicate<NodeId> takesUse) {
        if (usesLeft(invite) == 0) {
            return tombstones.spent(invite).last();
        }
        Line line = lines.get(invite);
        return line == null || line.admissions.size() < usesLeft(invite)
                ? Optional.empty()
                : line.last(takesUse)
                        .filter(last -> Claim.ORDER.compare(last, claim) < 0)
                        .map(last -> Objects.requireNonNull(line.admissions.get(last)));
    }

    /** If {@code admission} took its invite's last use, the admissions up to and including it; otherwise empty. */
    List<Entry> upTo(Entry admission, Invite invite, Predicate<NodeId> takesUse) {
        Line line = lines.get(invite);
        if (line == null || !line.last(takesUse).equals(Optional.of(claimOf(admission)))) {
            return List.of();
        }
        return line.admissions.headMap(claimOf(admission), true).values().stream()
                .filter(entry -> takesUse.test(entry.author()))
                .toList();
    }

    /** The nodes beyond both an invite's uses and the surplus that is held. */
    List<NodeId> tooMany(Predicate<NodeId> isVoid) {
        List<NodeId> all = new ArrayList<>();
        for (Line line : lines.values()) {
            if (line.isLastKnown && line.admissions.size() > usesLeft(line.invite) + MAX_SURPLUS) {
                line.last.ifPresent(last -> line.admissions.tailMap(last, false).keySet().stream()
                        .map(Claim::node)
                        .filter(isVoid)
                        .skip(MAX_SURPLUS)
                        .forEach(all::add));
            }
        }
        return all;
    }
}
