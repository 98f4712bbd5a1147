package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.IssuedInvite;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.NonVerifyingCrypto;
import dev.weft.controlplane.ledger.event.Event.InviteIssued;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.Prospect;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists all invites that members have published. */
public final class Invites {
    /** Whether an invite can still be used; the first matching state applies. */
    public enum State {
        /** Its issuer is not an admin, so nobody could ever join with it. */
        VOID,
        WITHDRAWN,
        USED_UP,
        EXPIRED,
        OPEN;

        /** The name for users and programs, such as {@code used-up}. */
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /**
     * One invite.
     *
     * @param invite what was signed
     * @param issuedAt by the issuer's clock
     * @param issuerName the issuer's name
     * @param joined the members that joined with it, unless they have been forgotten, ordered by id
     * @param state as of the requested time
     * @param makesOwner whether the machine that joins becomes an owner
     * @param replaces the member whose place that machine takes; null for none
     */
    public record Item(
            Invite invite,
            Instant issuedAt,
            String issuerName,
            List<NodeId> joined,
            State state,
            boolean makesOwner,
            @Nullable NodeId replaces,
            EntryRef entry) {
        public Item {
            joined = List.copyOf(joined);
        }

        /** The role of those who join with it. */
        public Role role() {
            return makesOwner ? Role.OWNER : invite.admin() ? Role.ADMIN : Role.MEMBER;
        }

        public List<String> tags() {
            return invite.terms().withoutPredecessor().tags();
        }
    }

    private Invites() {}

    /**
     * The invites that count, oldest first. Omits those that a revoked node issued after its cut, which can no longer
     * be used.
     *
     * @param now decides which of them have expired
     */
    public static List<Item> of(LedgerCopy copy, Instant now) {
        List<IssuedInvite> invites = copy.invites();
        return invites == null
                ? of(NonVerifyingCrypto.ledger(copy).copy(), now)
                : invites.stream().map(issued -> item(issued, copy, now)).toList();
    }

    /** Those with which somebody could still join. */
    public static Stream<Item> open(LedgerCopy copy, Instant now) {
        return of(copy, now).stream().filter(item -> item.state() == State.OPEN);
    }

    /** Who could join with the open invites. The rules cannot tell apart those with the same inviter and tags. */
    public static List<Prospect> newcomers(LedgerCopy copy, Instant now) {
        return open(copy, now)
                .flatMap(item -> newcomer(item, copy.view()).stream())
                .distinct()
                .toList();
    }

    /** Those of them whom the rules may treat otherwise than anybody else who joins later. */
    public static List<Prospect> knownNewcomers(LedgerCopy copy, Instant now) {
        return newcomers(copy, now).stream()
                .filter(newcomer -> newcomer.place() != null || !newcomer.tags().isEmpty())
                .toList();
    }

    private static Optional<Prospect> newcomer(Item item, View view) {
        NodeId replaces = item.replaces();
        if (replaces != null) {
            return view.member(replaces)
                    .filter(old -> !view.successors().containsKey(replaces))
                    .map(old -> successorOf(old, view));
        }
        String tags = item.tags().stream()
                .map(tag -> " tag:" + tag)
                .collect(Collectors.joining(" and", item.tags().isEmpty() ? "" : " for", ""));
        return Optional.of(new Prospect(
                "whoever joins with an open invite of " + item.issuerName() + tags,
                item.invite().inviterId(),
                item.tags()));
    }

    private static Prospect successorOf(Member old, View view) {
        boolean isShared = view.members().stream()
                .anyMatch(other -> !other.equals(old)
                        && MemberNames.isCurrent(other)
                        && other.name().equals(old.name()));
        String name = isShared ? new MemberNames(view).label(old.id()) : old.name();
        NodeId inviter = Objects.requireNonNullElse(old.inviter(), old.id());
        return new Prospect("the successor of " + name, inviter, old.terms().tags(), old.id());
    }

    private static Item item(IssuedInvite issued, LedgerCopy copy, Instant now) {
        Invite invite = ((InviteIssued) EventCodec.decode(issued.entry())).invite();
        return new Item(
                invite,
                issued.issuedAt(),
                copy.nameOf(issued.entry().author()),
                issued.joined(),
                state(issued, invite, now),
                issued.makesOwner(),
                issued.replaces(),
                issued.entry().ref());
    }

    private static State state(IssuedInvite issued, Invite invite, Instant now) {
        if (!issued.hasRight()) {
            return State.VOID;
        }
        if (issued.isWithdrawn()) {
            return State.WITHDRAWN;
        }
        if (issued.isUsedUp()) {
            return State.USED_UP;
        }
        return invite.expiresAtMillis() < now.toEpochMilli() ? State.EXPIRED : State.OPEN;
    }
}
