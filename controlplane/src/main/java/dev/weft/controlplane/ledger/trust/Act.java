package dev.weft.controlplane.ledger.trust;

import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Something that needs permission; {@link Rights} says who has it.
 *
 * @param subject the node to revoke, or the issuer of the invite to withdraw
 */
public record Act(Kind kind, @Nullable NodeId subject) {
    /** Sets roles, the network's rules and the owners' facts, and replaces and forgets members. */
    public static final Act GOVERN = new Act(Kind.GOVERN, null);

    public static final Act INVITE = new Act(Kind.INVITE, null);

    /** The kinds of acts. */
    public enum Kind {
        GOVERN,
        INVITE,
        REVOKE,
        WITHDRAW
    }

    /** Tags have rights under the network's rules, so giving them is governing. */
    public static Act invite(JoinTerms terms) {
        return terms.tags().isEmpty() ? INVITE : GOVERN;
    }

    public static Act revoke(NodeId target) {
        return new Act(Kind.REVOKE, target);
    }

    public static Act withdrawInviteOf(NodeId issuer) {
        return new Act(Kind.WITHDRAW, issuer);
    }
}
