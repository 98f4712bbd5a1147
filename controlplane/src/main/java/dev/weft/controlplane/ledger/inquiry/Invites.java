package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.IssuedInvite;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.NonVerifyingCrypto;
import dev.weft.controlplane.ledger.event.Event.InviteIssued;
import dev.weft.controlplane.ledger.event.EventCodec;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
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
            @Nullable NodeId replaces) {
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

    private static Item item(IssuedInvite issued, LedgerCopy copy, Instant now) {
        Invite invite = ((InviteIssued) EventCodec.decode(issued.entry())).invite();
        return new Item(
                invite,
                issued.issuedAt(),
                copy.nameOf(issued.entry().author()),
                issued.joined(),
                state(issued, invite, now),
                issued.makesOwner(),
                issued.replaces());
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
