package dev.weft.controlplane.planes;

import java.time.Instant;

/**
 * The state of the leading control plane.
 *
 * @param choice the plane and its source
 * @param since when it took over
 * @param freshness how current its data is
 */
public record PlaneState(PlaneChoice choice, Instant since, Freshness freshness) {}
