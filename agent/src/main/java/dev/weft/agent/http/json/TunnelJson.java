package dev.weft.agent.http.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state of the link to a member, according to WireGuard and in-tunnel probes.
 *
 * @param state {@code up}, {@code down}, {@code relayed}, {@code idle}, {@code unknown} or {@code none}
 * @param relay the member that relays its traffic; null when it is not relayed
 * @param relayCanRead whether the relay can read and change the traffic; null when it is not relayed
 * @param roundTripMillis of the last probe inside the tunnel that was answered; null when none was
 * @param endpoint where WireGuard sends its packets, which is a port on the relay if the tunnel is nested; null if
 *     nowhere
 * @param packetBytes the largest packet that was seen to get through; null when none was measured
 * @param lastHandshake RFC 3339; null when there was none
 * @param receivedBytes since the WireGuard peer was added
 * @param sentBytes since the WireGuard peer was added
 * @param overTcp whether the path from this machine to the member, or to its relay, is a WebSocket
 * @param account sentences on what was tried for a direct path, what came of it, and what happens next; none for a
 *     direct tunnel that works
 */
public record TunnelJson(
        String state,
        @Nullable NamedNodeJson relay,
        @Nullable Boolean relayCanRead,
        @Nullable String endpoint,
        @Nullable Integer packetBytes,
        @Nullable String lastHandshake,
        @Nullable Long roundTripMillis,
        long receivedBytes,
        long sentBytes,
        boolean overTcp,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> account) {
    public static final String UP = "up";
    public static final String DOWN = "down";
    public static final String RELAYED = "relayed";
    public static final String IDLE = "idle";
    public static final String UNKNOWN = "unknown";
    /** For a member that has no peer here. */
    public static final TunnelJson NONE = new TunnelJson("none", null, null, null, 0, 0);

    /** All possible states. */
    public static final List<String> STATES = List.of(UP, RELAYED, DOWN, IDLE, UNKNOWN, NONE.state());

    /** An empty account is left out of the JSON. */
    public TunnelJson {
        account = Objects.requireNonNullElse(account, List.of());
    }

    /** Without an endpoint and a packet size; its relay, if it has one, cannot read it. */
    public TunnelJson(
            String state,
            @Nullable NamedNodeJson relay,
            @Nullable String lastHandshake,
            @Nullable Long roundTripMillis,
            long receivedBytes,
            long sentBytes) {
        this(
                state,
                relay,
                relay == null ? null : false,
                null,
                null,
                lastHandshake,
                roundTripMillis,
                receivedBytes,
                sentBytes,
                false,
                List.of());
    }

    /** Whether packets get through, directly or by a relay. */
    public boolean works() {
        return state.equals(UP) || state.equals(RELAYED);
    }
}
