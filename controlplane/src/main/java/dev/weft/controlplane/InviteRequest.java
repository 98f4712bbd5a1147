package dev.weft.controlplane;

import dev.weft.controlplane.identity.JoinTerms;
import java.time.Duration;

/**
 * The terms of a requested invite.
 *
 * @param validity from now; 1 minute to 365 days
 * @param uses how many nodes may join with it; 1 to 10,000
 * @param admin whether nodes that join with it may invite others
 * @param terms what else holds for the machines that join with it
 */
public record InviteRequest(Duration validity, int uses, boolean admin, JoinTerms terms) {
    public static final int MAX_USES = 10_000;
    public static final Duration MIN_VALIDITY = Duration.ofMinutes(1);
    public static final Duration MAX_VALIDITY = Duration.ofDays(365);

    public InviteRequest {
        if (validity.compareTo(MIN_VALIDITY) < 0 || validity.compareTo(MAX_VALIDITY) > 0) {
            throw new IllegalArgumentException("an invite is valid for 1 minute to 365 days");
        }
        if (uses < 1 || uses > MAX_USES) {
            throw new IllegalArgumentException("an invite has 1 to " + MAX_USES + " uses");
        }
        if (admin && terms.isEphemeral()) {
            throw new IllegalArgumentException("an ephemeral member cannot be an admin");
        }
    }

    /** A request for an invite without terms. */
    public InviteRequest(Duration validity, int uses, boolean admin) {
        this(validity, uses, admin, JoinTerms.NONE);
    }
}
