package dev.weft.agent.plane;

import org.jspecify.annotations.Nullable;

/**
 * A request to check or use a control plane.
 *
 * @param plane {@code gossip}, {@code coordinator} or {@code static}
 * @param coordinator its host and port; null: as in the settings
 * @param coordinatorKey {@code sha256//…}; null: as in the settings
 * @param membersFile an absolute path; null: as in the settings
 * @param all whether all machines should use it; null means false
 */
public record PlaneRequestJson(
        @Nullable String plane,
        @Nullable String coordinator,
        @Nullable String coordinatorKey,
        @Nullable String membersFile,
        @Nullable Boolean all) {}
