package dev.weft.agent.plane;

import org.jspecify.annotations.Nullable;

/**
 * Which control plane leads this machine.
 *
 * @param plane {@code gossip}, {@code coordinator} or {@code static}
 * @param source the coordinator's address, or the members file; null for {@code gossip}
 * @param since when it took over (RFC 3339)
 * @param asOf when its source was last heard from (RFC 3339); null for {@code gossip}, and before the first contact
 * @param trouble why its data may be stale, or why a switch failed; empty when all is well
 */
public record PlaneJson(
        String plane,
        @Nullable String source,
        String since,
        @Nullable String asOf,
        String trouble) {}
