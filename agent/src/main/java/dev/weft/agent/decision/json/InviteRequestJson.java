package dev.weft.agent.decision.json;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The body of {@code POST /v1/invites}.
 *
 * @param validitySeconds 60 to 31,536,000; an hour when left out
 * @param uses 1 to 10,000; one when left out
 * @param admin whether those who join with it may invite others
 * @param coordinator whether the token names the coordinator that leads this machine, if one does; true when left out
 * @param owner whether the one machine that joins with it becomes an owner
 * @param replace the name or id of a member to revoke, whose place that machine takes
 * @param force ignored; programs of version 0.8 may send it
 * @param tags the tags of those who join with it
 * @param ephemeralSeconds after how long an absence they are removed; they are permanent when left out
 * @param cut like {@code since} and {@code restore}: for the member to be replaced, as in {@link RevocationRequestJson}
 * @param keepRole whether the successor gets that member's last role, instead of {@code admin} and {@code owner}
 * @param phrase the recovery phrase, a secret, which then revokes that member and makes this machine an owner
 */
public record InviteRequestJson(
        Long validitySeconds,
        Integer uses,
        Boolean admin,
        @Nullable Boolean coordinator,
        @Nullable Boolean owner,
        @Nullable String replace,
        @Nullable Boolean force,
        @Nullable List<String> tags,
        @Nullable Long ephemeralSeconds,
        @Nullable Long cut,
        @Nullable String since,
        @Nullable List<String> restore,
        @Nullable Boolean keepRole,
        @Nullable String phrase) {
    public static final long DEFAULT_VALIDITY_SECONDS = 3600;

    /** An invite without further terms. */
    public InviteRequestJson(long validitySeconds, int uses, boolean admin) {
        this(validitySeconds, uses, admin, null, null, null, null, null, null, null, null, null, null, null);
    }

    @Override
    public String toString() {
        return "InviteRequestJson[replace=" + replace + "]";
    }
}
