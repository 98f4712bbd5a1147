package dev.weft.agent.diagnosis;

import org.jspecify.annotations.Nullable;

/**
 * What the diagnosis needs to know of the tunnel to a member.
 *
 * @param isUp whether it works, directly or through a relay
 * @param isDown whether it is known not to work; a tunnel that has not been used yet is neither up nor down
 * @param isIdle whether it is on demand and unused
 * @param hadHandshake whether it ever had a session
 * @param relay the name of the member that carries it, if any
 */
public record Tunnel(
        boolean isUp,
        boolean isDown,
        boolean isIdle,
        boolean hadHandshake,
        @Nullable String relay) {
    static final Tunnel NONE = new Tunnel(false, false, false, false, null);
}
