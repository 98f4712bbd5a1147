package dev.weft.agent.decision.json;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.View;
import dev.weft.controlplane.routing.Share;
import dev.weft.controlplane.rules.MemberNames;
import org.jspecify.annotations.Nullable;

/**
 * One port that is shared with a guest.
 *
 * @param target such as {@code home:8096}
 * @param address what the guest opens; null once the member is gone
 * @param until RFC 3339
 */
public record ShareJson(String target, @Nullable String address, String until, boolean ended) {
    public static ShareJson of(Share share, View view, long epochSeconds) {
        return new ShareJson(
                share.target(new MemberNames(view)::of),
                share.address(view)
                        .map(host -> new Endpoint(host.address(), share.port()).toString())
                        .orElse(null),
                share.until().toString(),
                share.hasEnded(epochSeconds));
    }

    /**
     * A port to share.
     *
     * @param with the name of a new guest, or of one that has shares
     * @param publicKey is used if the guest needs a new configuration
     */
    public record Request(
            @Nullable String target,
            @Nullable String with,
            @Nullable Long expiresSeconds,
            @Nullable String publicKey,
            @Nullable String gateway,
            @Nullable String endpoint) {}
}
