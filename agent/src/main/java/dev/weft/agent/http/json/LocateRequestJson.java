package dev.weft.agent.http.json;

import org.jspecify.annotations.Nullable;

/**
 * The body of {@code POST /v1/locate}.
 *
 * @param node a member's name or id
 * @param endpoint HOST or HOST:PORT, as in the setting {@code publicEndpoint}
 */
public record LocateRequestJson(
        @Nullable String node, @Nullable String endpoint) {}
