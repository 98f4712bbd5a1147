package dev.weft.controlplane.ledger;

import java.util.Locale;

/** The outcome of offering an entry to the ledger. The ledger has changed only if {@link #isTaken} is true. */
public enum Verdict {
    ACCEPTED,
    /** Held already. */
    DUPLICATE,
    /** Accepted, but contradicts a held entry of the same author: the author has forked. */
    FORK,
    /** Accepted although its predecessor is missing, because the author has released that entry. */
    JUMPED,
    /** Its author has released it for pruning. */
    LET_GO,
    /** Arrived before an entry that it builds on; sync fetches both. */
    GAP,
    /** Contradicts a held entry of the same author, and its predecessor is missing; sync fetches that. */
    DETACHED,
    /** The author has forked so often that no further fork is accepted. */
    TOO_MANY_FORKS,
    /** The author was revoked, and this comes after its last entry that counts. */
    AUTHOR_REVOKED,
    /** Its time is earlier than its predecessor's. */
    TIME_WENT_BACK,
    TOO_LARGE,
    BAD_SIGNATURE,
    /** Founds, or is admitted to, another network. */
    FOREIGN_NETWORK,
    /** The first entry of a feed is neither the genesis nor an admission. */
    NO_ADMISSION,
    /** The inviter is not known yet; sync fetches its feed. */
    UNKNOWN_INVITER,
    /** The inviter may not invite. */
    INVITER_NOT_ADMIN,
    /** The inviter was revoked, and either issued this invite afterwards or never published it. */
    INVITER_REVOKED,
    /** The invite was withdrawn before anybody here knew of this node. */
    INVITE_WITHDRAWN,
    /** Earlier admissions have used up the invite. */
    INVITE_USED_UP,
    /** An owner has removed the node for good. */
    FORGOTTEN,

    /** The admission was written after the invite had expired. */
    INVITE_EXPIRED,
    /** The admission is not signed with the invite's key. */
    BAD_PROOF,
    /** It names another recovery key than the one that is known, which only a thief would do. */
    RIVAL_RECOVERY_KEY,
    TOO_MANY_MEMBERS,
    /** The author exceeds the limit on entries since its last checkpoint, or on held entries. */
    TOO_MANY_ENTRIES;

    /** For counters and logs: {@code bad-signature}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether the entry was added. */
    public boolean isTaken() {
        return this == ACCEPTED || this == FORK || this == JUMPED;
    }

    /** Nothing is wrong with the entry: it is held, or will be when what it builds on has arrived. */
    public boolean isHarmless() {
        return isTaken() || this == DUPLICATE || this == LET_GO || isEarly();
    }

    /** Whether an entry that it builds on has not arrived yet. */
    public boolean isEarly() {
        return this == GAP || this == DETACHED || this == UNKNOWN_INVITER;
    }

    /**
     * Whether the entry is rejected on its own, but would be accepted as proof of a fork along with another that claims
     * its position.
     */
    public boolean isWithoutPlace() {
        return this == GAP || this == DETACHED || this == LET_GO || this == TIME_WENT_BACK;
    }

    /** Whether a revocation or similar voids the entry; it may count again if that is itself overruled. */
    public boolean isOverruled() {
        return this == AUTHOR_REVOKED
                || this == INVITER_REVOKED
                || this == INVITE_WITHDRAWN
                || this == INVITE_USED_UP
                || this == FORGOTTEN
                || this == TOO_MANY_FORKS;
    }
}
