package dev.weft.agent.http.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The body of {@code POST /v1/previews}: exactly one change, in the form that its own route takes.
 *
 * @param revocations the bodies for {@code /v1/revocations}, one for each member
 * @param role the body for {@code /v1/roles}
 * @param replacement the body for {@code /v1/invites}, with {@code replace}
 * @param recovery the body for {@code /v1/recovery}
 * @param leave true for this machine's leave
 * @param tags the body for {@code /v1/members/{idOrName}/tags}, with {@code member}
 * @param withdrawal the name of an invite to withdraw
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PreviewRequestJson(
        @Nullable List<@Nullable RevocationRequestJson> revocations,
        @Nullable RoleRequestJson role,
        @Nullable InviteRequestJson replacement,
        @Nullable RecoveryRequestJson recovery,
        @Nullable Boolean leave,
        @Nullable TagsRequestJson tags,
        @Nullable String withdrawal) {
    public static final PreviewRequestJson LEAVE = new PreviewRequestJson(null, null, null, null, true, null, null);

    public static PreviewRequestJson of(List<RevocationRequestJson> revocations) {
        return new PreviewRequestJson(new ArrayList<>(revocations), null, null, null, null, null, null);
    }

    public static PreviewRequestJson of(TagsRequestJson tags) {
        return new PreviewRequestJson(null, null, null, null, null, tags, null);
    }

    public static PreviewRequestJson ofWithdrawal(String invite) {
        return new PreviewRequestJson(null, null, null, null, null, null, invite);
    }

    public static PreviewRequestJson of(RoleRequestJson role) {
        return new PreviewRequestJson(null, role, null, null, null, null, null);
    }

    public static PreviewRequestJson of(InviteRequestJson replacement) {
        return new PreviewRequestJson(null, null, replacement, null, null, null, null);
    }

    public static PreviewRequestJson of(RecoveryRequestJson recovery) {
        return new PreviewRequestJson(null, null, null, recovery, null, null, null);
    }
}
