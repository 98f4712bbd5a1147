package dev.weft.agent.decision.json;

import org.jspecify.annotations.Nullable;

/**
 * The body of {@code POST /v1/roles}.
 *
 * @param node a name or an id
 * @param role {@code owner}, {@code admin} or {@code member}
 * @param force ignored; programs of version 0.8 may send it
 */
public record RoleRequestJson(
        @Nullable String node,
        @Nullable String role,
        @Nullable Boolean force) {}
