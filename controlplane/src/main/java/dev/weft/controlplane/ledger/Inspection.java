package dev.weft.controlplane.ledger;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.EntryFit;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Admission;
import dev.weft.controlplane.ledger.event.Event.Genesis;
import dev.weft.controlplane.ledger.event.Event.RecoveryBegun;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.controlplane.ledger.trust.Trust;
import java.util.HashSet;
import java.util.Set;

/** Validates entries offered to the ledger. */
final class Inspection {
    private static final int MAX_REMEMBERED_INVITES = 256;

    private final NetworkId network;
    private final Crypto crypto;
    private final NodeId self;
    private final FeedSet feeds;
    private final Records records;
    private final Trust trust;
    /** Caches invites with verified signatures, since every node that joins with an invite presents the same one. */
    private final Set<Invite> signed = new HashSet<>();

    Inspection(NetworkId network, Crypto crypto, NodeId self, FeedSet feeds, Records records, Trust trust) {
        this.network = network;
        this.crypto = crypto;
        this.self = self;
        this.feeds = feeds;
        this.records = records;
        this.trust = trust;
    }

    /** Returns the verdict on the entry without changing anything. */
    Verdict of(Entry entry) {
        if (entry.wireLength() > LedgerLimits.MAX_ENTRY_BYTES) {
            return Verdict.TOO_LARGE;
        }
        if (feeds.heldCount(entry.author()) >= trust.limits().entriesPerAuthor() && !fitsAFullFeed(entry)) {
            return Verdict.TOO_MANY_ENTRIES;
        }
        EntryFit offer = feeds.check(entry);
        if (trust.recoveryKeys().isRival(entry)) {
            return Verdict.RIVAL_RECOVERY_KEY;
        }
        return switch (offer) {
            case DUPLICATE -> Verdict.DUPLICATE;
            case RELEASED -> Verdict.LET_GO;
            case TOO_FAR -> Verdict.TOO_MANY_ENTRIES;
            case GAP -> Verdict.GAP;
            case BEYOND_CUT -> Verdict.AUTHOR_REVOKED;
            case TOO_MANY_BRANCHES -> Verdict.TOO_MANY_FORKS;
            case DETACHED -> entry.hasValidSignature(crypto) ? Verdict.DETACHED : Verdict.BAD_SIGNATURE;
            case NEXT -> inspectContent(entry, Verdict.ACCEPTED);
            case AHEAD -> inspectContent(entry, Verdict.JUMPED);
            case FORK -> inspectContent(entry, Verdict.FORK);
        };
    }

    /**
     * The verdict on a first entry that a ledger has held. It has to lead back to the genesis, but may be void: that is
     * for {@link Trust} to say once all entries are loaded.
     */
    Verdict ofHeldFirst(Entry entry) {
        if (feeds.check(entry) != EntryFit.NEXT || !(EventCodec.decode(entry) instanceof Admission admission)) {
            return of(entry);
        }
        Invite invite = admission.invite();
        if (!isVouchedFor(entry)
                && invite.network().equals(network)
                && !trust.nodes().contains(invite.inviterId())) {
            return Verdict.UNKNOWN_INVITER;
        }
        return entry.hasValidSignature(crypto) ? inspectProof(entry, admission) : Verdict.BAD_SIGNATURE;
    }

    private boolean isVouchedFor(Entry admission) {
        return admission.author().equals(self) || trust.rights().wasOwner(admission.author());
    }

    /** A checkpoint allows its author's history to be pruned, and a member must always be able to leave. */
    private boolean fitsAFullFeed(Entry entry) {
        return entry.kind() == EventCodec.LEFT
                ? trust.isMember(entry.author())
                : Checkpoints.isOne(entry) && !trust.fate(entry.author()).isCut();
    }

    private Verdict inspectContent(Entry entry, Verdict good) {
        if (!entry.hasValidSignature(crypto)) {
            return Verdict.BAD_SIGNATURE;
        }
        Verdict verdict = entry.sequence() > 1
                ? inspectTime(entry, good)
                : EventCodec.decode(entry) instanceof RecoveryBegun begun
                        ? inspectRecovery(entry, begun)
                        : good == Verdict.FORK ? inspectSecondAdmission(entry) : inspectFirst(entry);
        return verdict == Verdict.ACCEPTED ? good : verdict;
    }

    private Verdict inspectTime(Entry entry, Verdict good) {
        if (good == Verdict.FORK || feeds.mayStandAlone(entry) || Checkpoints.isOne(entry)) {
            // Its predecessor may be missing here, so it must not affect the result.
            return Verdict.ACCEPTED;
        }
        long before = feeds.before(entry).map(Entry::time).orElse(0L);
        return entry.time() < before ? Verdict.TIME_WENT_BACK : Verdict.ACCEPTED;
    }

    private Verdict inspectRecovery(Entry entry, RecoveryBegun begun) {
        if (trust.recoveryKeys().founder() == null) {
            return Verdict.GAP;
        }
        return !trust.nodes().contains(entry.author()) && trust.recoveryKeys().mayBegin(entry, begun, crypto)
                ? Verdict.ACCEPTED
                : Verdict.NO_ADMISSION;
    }

    private Verdict inspectFirst(Entry entry) {
        if (records.size() >= trust.limits().members()) {
            return Verdict.TOO_MANY_MEMBERS;
        }
        Event event = EventCodec.decode(entry);
        if (event instanceof Genesis) {
            return NetworkId.of(entry.wire()).equals(network) ? Verdict.ACCEPTED : Verdict.FOREIGN_NETWORK;
        }
        return event instanceof Admission admission ? inspectAdmission(entry, admission) : Verdict.NO_ADMISSION;
    }

    /**
     * A second admission is proof against its author. All nodes must treat it alike, regardless of the inviter and the
     * inviter's state.
     */
    private Verdict inspectSecondAdmission(Entry entry) {
        boolean isFounder = feeds.first(entry.author())
                .filter(first -> !(EventCodec.decode(first) instanceof Admission))
                .isPresent();
        return !isFounder && EventCodec.decode(entry) instanceof Admission admission
                ? inspectProof(entry, admission)
                : Verdict.NO_ADMISSION;
    }

    private Verdict inspectAdmission(Entry entry, Admission admission) {
        Invite invite = admission.invite();
        NodeRecord inviter = records.of(invite.inviterId()).orElse(null);
        if (!isVouchedFor(entry) && invite.network().equals(network)) {
            if (inviter == null) {
                return trust.fate(invite.inviterId()).isVoid() ? Verdict.INVITER_REVOKED : Verdict.UNKNOWN_INVITER;
            }
            if (trust.fateOf(entry, invite).isVoid()) {
                // Check this first: an inviter that has signed two admissions may be an admin under only one of them.
                return whyVoid(entry, invite);
            }
            if (!trust.rights().permits(invite)) {
                return Verdict.INVITER_NOT_ADMIN;
            }
        }
        return inspectProof(entry, admission);
    }

    private Verdict whyVoid(Entry entry, Invite invite) {
        if (trust.tombstoneOfStranger(entry.author()).isPresent()) {
            return Verdict.FORGOTTEN;
        }
        if (trust.fate(invite.inviterId()).isCut()) {
            return Verdict.INVITER_REVOKED;
        }
        return trust.usedUpBefore(entry, invite).isPresent() ? Verdict.INVITE_USED_UP : Verdict.INVITE_WITHDRAWN;
    }

    /** The checks that need only the entry itself. */
    Verdict inspectProof(Entry entry, Admission admission) {
        Invite invite = admission.invite();
        if (!invite.network().equals(network)) {
            return Verdict.FOREIGN_NETWORK;
        }
        if (HybridTime.wallMillis(entry.time()) > invite.expiresAtMillis()) {
            return Verdict.INVITE_EXPIRED;
        }
        byte[] proven = invite.admissionBytes(entry.authorKey(), admission.controlKey(), admission.wireguardKey());
        return entry.isStored() || (isSigned(invite) && crypto.verify(invite.inviteKey(), proven, admission.proof()))
                ? Verdict.ACCEPTED
                : Verdict.BAD_PROOF;
    }

    private boolean isSigned(Invite invite) {
        if (signed.contains(invite)) {
            return true;
        }
        boolean good = invite.hasValidSignature(crypto);
        if (good && signed.size() < MAX_REMEMBERED_INVITES) {
            signed.add(invite);
        }
        return good;
    }
}
