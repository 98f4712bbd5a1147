package dev.weft.controlplane.ledger.trust;

import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.LedgerLimits;

/**
 * The limits that bear on authority. All members must use the same, so only tests choose others than {@link #DEFAULT}.
 *
 * @param members in any state
 * @param owners present and former ones. Only signers keep to it, since what an ignored owner has closed would reopen
 * @param removals revocations and demotions of owners; beyond this, they take effect without being compared
 * @param upheld the decisions that one demotion can leave in force
 * @param decisionsOfMember those that last, of a member that has never been an admin
 * @see LedgerLimits
 */
public record Limits(
        int members,
        int owners,
        int removals,
        int upheld,
        int ownFacts,
        int ownersFacts,
        int decisionsOfMember,
        int entriesPerAuthor) {

    public static final Limits DEFAULT = new Limits(
            LedgerLimits.MAX_MEMBERS,
            256,
            256,
            Event.RoleSet.MAX_UPHELD,
            LedgerLimits.MAX_OWN_FACTS,
            LedgerLimits.MAX_OWNERS_FACTS,
            LedgerLimits.MAX_DECISIONS_OF_MEMBER,
            LedgerLimits.MAX_ENTRIES_PER_AUTHOR);
}
