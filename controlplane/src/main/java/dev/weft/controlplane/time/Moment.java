package dev.weft.controlplane.time;

/**
 * The current time, as a runtime passes it to a core.
 *
 * @param millis monotonic; used for all intervals
 * @param wallMillis since 1970, for display and expiry; may jump
 */
public record Moment(long millis, long wallMillis) {}
