package dev.weft.controlplane;

import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * The results of probes sent inside the tunnel to a member.
 *
 * @param roundTripMillis the round-trip time of the last answered probe, at least 1; empty if none was answered
 * @param unansweredProbes the number of unanswered probes since then
 * @param packetBytes the largest packet that was seen to get through; empty if none was measured
 * @param isSinceDeath whether all these probes were sent while a coordinator had the member for dead. They then tell
 *     whether its agent runs, and their silence says nothing about the tunnel
 */
public record TunnelProbe(
        OptionalLong roundTripMillis, int unansweredProbes, OptionalInt packetBytes, boolean isSinceDeath) {
    /** This many consecutive unanswered probes, sent within a few seconds, mean that no traffic gets through. */
    public static final int SILENT_PROBES = 5;

    /** A line that loses 30 % each way swallows five probes once in 29 times, and this many once in 3,200. */
    public static final int BLOCKED_PROBES = 12;

    /** Whether nothing gets through. */
    public boolean isSilent() {
        return unansweredProbes >= SILENT_PROBES;
    }

    /** Whether the member's agent answers through the tunnel. */
    public boolean isAnswered() {
        return roundTripMillis.isPresent() && !isSilent();
    }
}
