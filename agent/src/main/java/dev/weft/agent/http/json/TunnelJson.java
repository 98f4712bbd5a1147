package dev.weft.agent.http.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.link.Cause;
import dev.weft.agent.link.Link;
import dev.weft.agent.path.TunnelState;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.program.command.Remedy;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The verdict on the link to a member.
 *
 * @param state {@code up}, {@code down}, {@code relayed}, {@code idle}, {@code unknown} or {@code none}
 * @param relay the member that relays its traffic; null when it is not relayed
 * @param relayCanRead false, since no relay can; null when it is not relayed
 * @param roundTripMillis of the last probe inside the tunnel that was answered; null when none was
 * @param endpoint where WireGuard sends its packets, which is a port on the relay if the tunnel is nested; null if
 *     nowhere
 * @param packetBytes the largest packet that was seen to get through; null when none was measured
 * @param lastHandshake RFC 3339; null when there was none
 * @param receivedBytes since the WireGuard peer was added
 * @param sentBytes since the WireGuard peer was added
 * @param overTcp whether the path from this machine to the member, or to its relay, is a WebSocket
 * @param account sentences on what was tried for a direct path, what came of it, and what happens next; none for a
 *     direct tunnel that works, or if the cause is another member
 * @param needs see {@link Link#needs}
 * @param cause see {@link Cause}; this and the rest are left out for the past
 * @param level {@code fine}, {@code doubt} or {@code bad}
 * @param summary what screens call the member
 * @param detail the cause in words, which call the member {@code it}
 * @param commands what ends the cause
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
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> account,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<NamedNodeJson> needs,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String cause,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String level,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String summary,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String detail,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Remedy.Step> commands) {
    public static final String UP = "up";
    public static final String DOWN = "down";
    public static final String RELAYED = "relayed";
    public static final String UNKNOWN = "unknown";
    /** For a member of the past, whose tunnel is not recorded. */
    public static final TunnelJson NONE = new TunnelJson(
            "none", null, null, null, null, null, null, 0, 0, false, List.of(), List.of(), "", "", "", "", List.of());

    /** What is empty is left out of the JSON. */
    public TunnelJson {
        account = Objects.requireNonNullElse(account, List.of());
        needs = Objects.requireNonNullElse(needs, List.of());
        cause = Objects.requireNonNullElse(cause, "");
        level = Objects.requireNonNullElse(level, "");
        summary = Objects.requireNonNullElse(summary, "");
        detail = Objects.requireNonNullElse(detail, "");
        commands = Objects.requireNonNullElse(commands, List.of());
    }

    public static TunnelJson of(Link link) {
        TunnelState path = link.path();
        Member relay = link.relay();
        return new TunnelJson(
                link.state().word(),
                relay == null ? null : NamedNodeJson.of(relay),
                relay == null ? null : Boolean.FALSE,
                path.endpoint().map(Endpoint::toString).orElse(null),
                link.packetBytes().isPresent() ? link.packetBytes().getAsInt() : null,
                path.latestHandshake().map(Instant::toString).orElse(null),
                link.roundTripMillis().isPresent() ? link.roundTripMillis().getAsLong() : null,
                path.receivedBytes(),
                path.sentBytes(),
                link.isOverTcp(),
                link.needs().isEmpty() ? path.account() : List.of(),
                link.needs().stream().map(NamedNodeJson::of).toList(),
                link.cause().word(),
                link.cause().level().word(),
                link.cause().summary(),
                link.detail(),
                link.remedy().steps());
    }

    public boolean has(Cause kind) {
        return cause.equals(kind.word());
    }

    /** Whether packets get through, directly or by a relay. */
    public boolean works() {
        return state.equals(UP) || state.equals(RELAYED);
    }
}
