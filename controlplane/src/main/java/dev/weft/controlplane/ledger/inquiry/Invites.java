package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.ledger.NonVerifyingCrypto;
import dev.weft.controlplane.ledger.event.Event.InviteIssued;
import dev.weft.controlplane.ledger.event.Event.InviteTerms;
import dev.weft.controlplane.ledger.event.EventCodec;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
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
        Ledger ledger = NonVerifyingCrypto.ledger(copy);
        Map<PublicKey32, List<NodeId>> joined = joined(ledger);
        Map<List<Object>, InviteTerms> terms = new HashMap<>();
        for (Entry entry : ledger.feeds().entries()) {
            if (entry.kind() == EventCodec.INVITE_TERMS
                    && EventCodec.decode(entry) instanceof InviteTerms stated
                    && ledger.rights().wasOwner(entry.author())) {
                terms.put(List.of(entry.author(), stated.inviteKey()), stated);
            }
        }
        Set<Invite> seen = new HashSet<>();
        return ledger.feeds().entries().stream()
                .filter(entry -> entry.kind() == EventCodec.INVITE_ISSUED)
                .sorted(ledger.times().order())
                .filter(entry -> isOwn(entry) && seen.add(inviteOf(entry)))
                .map(entry -> {
                    Invite invite = inviteOf(entry);
                    List<NodeId> members = joined.getOrDefault(invite.inviteKey(), List.of());
                    InviteTerms stated = terms.getOrDefault(
                            List.of(entry.author(), invite.inviteKey()),
                            new InviteTerms(invite.inviteKey(), false, null));
                    return new Item(
                            invite,
                            ledger.times().at(entry),
                            copy.nameOf(entry.author()),
                            members,
                            state(ledger, invite, now),
                            stated.owner(),
                            invite.terms().predecessor().orElse(stated.replaces()));
                })
                .toList();
    }

    private static Map<PublicKey32, List<NodeId>> joined(Ledger ledger) {
        Map<PublicKey32, List<NodeId>> joined = new HashMap<>();
        for (NodeRecord record : ledger.records()) {
            Invite invite = record.invite();
            if (invite != null) {
                joined.computeIfAbsent(invite.inviteKey(), key -> new java.util.ArrayList<>())
                        .add(record.id());
            }
        }
        return joined;
    }

    /** Needed because any member can publish another member's invite. */
    private static boolean isOwn(Entry entry) {
        return EventCodec.decode(entry) instanceof InviteIssued issued
                && issued.invite().inviterId().equals(entry.author());
    }

    private static Invite inviteOf(Entry entry) {
        return ((InviteIssued) EventCodec.decode(entry)).invite();
    }

    private static State state(Ledger ledger, Invite invite, Instant now) {
        if (!ledger.isIssuedWithRight(invite)) {
            return State.VOID;
        }
        if (ledger.withdrawal(invite).isPresent()) {
            return State.WITHDRAWN;
        }
        if (ledger.usesOf(invite) >= invite.uses()) {
            return State.USED_UP;
        }
        return invite.expiresAtMillis() < now.toEpochMilli() ? State.EXPIRED : State.OPEN;
    }
}
