package dev.weft.controlplane;

import java.util.OptionalLong;

/**
 * The results of probes sent inside the tunnel to a member.
 *
 * @param roundTripMillis the round-trip time of the last answered probe, at least 1; empty if none was answered
 * @param unansweredProbes the number of unanswered probes since then
 */
public record TunnelProbe(OptionalLong roundTripMillis, int unansweredProbes) {
    /** This many consecutive unanswered probes, sent within a few seconds, mean that no traffic gets through. */
    public static final int SILENT_PROBES = 5;

    /** Whether nothing gets through. */
    public boolean isSilent() {
        return unansweredProbes >= SILENT_PROBES;
    }
}
