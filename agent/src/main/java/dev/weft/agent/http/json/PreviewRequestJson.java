package dev.weft.agent.http.json;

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
public record PreviewRequestJson(
        @Nullable List<@Nullable RevocationRequestJson> revocations,
        @Nullable RoleRequestJson role,
        @Nullable InviteRequestJson replacement,
        @Nullable RecoveryRequestJson recovery,
        @Nullable Boolean leave,
        @Nullable TagsRequestJson tags,
        @Nullable String withdrawal) {}
