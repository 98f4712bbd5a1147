package dev.weft.controlplane.ledger.plan;

import dev.weft.controlplane.InviteRequest;

/**
 * An invite whose terms go together.
 *
 * @param owner whether the machine that joins becomes an owner
 * @param replaces whether it takes the place of a member
 */
public record InvitePlan(InviteRequest request, boolean owner, boolean replaces) {
    public InvitePlan {
        if ((owner || replaces) && !request.terms().isNone()) {
            throw new RequestException(
                    null,
                    "an owner or a replacement cannot be invited with tags or as ephemeral;"
                            + " a replacement gets the tags of its predecessor");
        } else if ((owner || replaces) && request.uses() != 1) {
            throw new RequestException("uses", "an invite for an owner or a replacement is for one machine");
        }
    }
}
