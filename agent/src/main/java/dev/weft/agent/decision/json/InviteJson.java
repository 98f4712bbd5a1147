package dev.weft.agent.decision.json;

/**
 * An invite.
 *
 * @param token a secret: anyone who has it can join
 * @param name identifies the invite for listing and withdrawal; not secret
 * @param validitySeconds from now
 * @param uses how many machines may join with it
 * @param admin whether those machines may invite others
 */
public record InviteJson(String token, String name, long validitySeconds, int uses, boolean admin) {
    /** Returns a copy with another token for the same invite. */
    public InviteJson withToken(String other) {
        return new InviteJson(other, name, validitySeconds, uses, admin);
    }

    /** Omits the token, so that it cannot be logged by accident. */
    @Override
    public String toString() {
        return "InviteJson[token=hidden, name=" + name + ", validitySeconds=" + validitySeconds + ", uses=" + uses
                + ", admin=" + admin + "]";
    }
}
