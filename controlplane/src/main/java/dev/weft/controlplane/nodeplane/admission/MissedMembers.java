package dev.weft.controlplane.nodeplane.admission;

import dev.weft.controlplane.collection.LruMap;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.EntryFit;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.Invitees;
import dev.weft.controlplane.nodeplane.step.CoreClock;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Recognizes a member that joined while this node was away. Its invite has usually expired, and whoever finds an
 * expired token can sign an admission that looks the same. So it must also show an entry in which a member
 * {@link Invitees confirms} that it has joined. It then becomes a contact for a while, as if a token had named it, and
 * the entries that it supplies decide whether it is a member.
 */
public final class MissedMembers {
    public static final long CONTACT_MILLIS = 60_000;
    public static final int MAX_CONTACTS = 16;

    public static final int MAX_INVITERS = 64;

    private static final Set<EntryFit> MISSED =
            EnumSet.of(EntryFit.NEXT, EntryFit.GAP, EntryFit.FORK, EntryFit.DETACHED, EntryFit.TOO_FAR);

    private final CoreClock clock;
    private final Crypto crypto;
    private final Ledger ledger;
    private final LruMap<NodeId, Held> contacts = new LruMap<>(MAX_CONTACTS);

    /** Unknown nodes whose admissions lead to a member, each with that member. */
    private final LruMap<NodeId, NodeId> inviters = new LruMap<>(MAX_INVITERS);

    /** Those of them whose joining is confirmed, each with the member's entry at which that began. */
    private final LruMap<NodeId, Entry> confirmed = new LruMap<>(MAX_INVITERS);

    private record Held(PublicKey32 controlKey, long untilMillis) {}

    public MissedMembers(CoreClock clock, Crypto crypto, Ledger ledger) {
        this.clock = clock;
        this.crypto = crypto;
        this.ledger = ledger;
    }

    /** Empty unless the node is such a contact now. */
    public Optional<PublicKey32> controlKeyOf(NodeId node) {
        return Optional.ofNullable(contacts.get(node))
                .filter(held -> clock.millis() < held.untilMillis())
                .map(Held::controlKey);
    }

    /** Takes the admission of an unknown inviter. */
    void vouched(Entry voucher) {
        memberAbove(voucher).ifPresent(member -> inviters.put(voucher.author(), member));
    }

    /** Returns whether the admission's author has become a contact. */
    boolean accepts(Entry admission, Entry news) {
        List<NodeId> named = Invitees.confirmedBy(news);
        Entry root = ledger.record(news.author()).isPresent() ? news : confirmed.get(news.author());
        if (named.isEmpty()
                || root == null
                || !wasMissed(root)
                || ledger.overruledBy(news.author()).isPresent()
                || !news.hasValidSignature(crypto)) {
            return false;
        }
        named.stream().filter(inviters::containsKey).forEach(inviter -> confirmed.put(inviter, root));
        if (!named.contains(admission.author()) || memberAbove(admission).isEmpty()) {
            return false;
        }
        contacts.put(
                admission.author(),
                new Held(AdmissionCheck.controlKey(admission).orElseThrow(), clock.millis() + CONTACT_MILLIS));
        return true;
    }

    /** Whoever is named in an entry that is held here, and yet is no member, has been removed. */
    private boolean wasMissed(Entry news) {
        NodeId author = news.author();
        return ledger.trust().isMember(author)
                // One before the last checkpoint may have been pruned, and be all that a revoked member has.
                && news.sequence() > ledger.feeds().base(author)
                && MISSED.contains(ledger.feeds().check(news));
    }

    /** The member to which the invites lead, unless something that is known here speaks against the admission. */
    private Optional<NodeId> memberAbove(Entry admission) {
        if (!(EventCodec.decode(admission) instanceof Event.Admission joining)) {
            return Optional.empty();
        }
        Invite invite = joining.invite();
        NodeId inviter = invite.inviterId();
        return Optional.of(inviters.getOrDefault(inviter, inviter))
                .filter(member -> ledger.trust().isMember(member)
                        && ledger.overruledBy(inviter).isEmpty()
                        && AdmissionCheck.refusal(ledger, admission, HybridTime.wallMillis(admission.time()))
                                .isEmpty()
                        && ledger.isProven(admission, joining));
    }
}
