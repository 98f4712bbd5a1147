package dev.weft.agent.decision.json;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One guest.
 *
 * @param exitWithdrawn whether it sends all its traffic to a gateway that is no approved exit any more
 * @param endpoint what an owner has given; null for what the gateway announces
 * @param dns false if the device keeps its own DNS servers
 * @param expires RFC 3339; null if it never does
 * @param state "valid", "expired", "outdated" if its gateway has another address, "orphaned" if its gateway is no
 *     longer a member, or "stranded" if that has lost its key
 * @param latestHandshake RFC 3339, or {@code never}; null if the gateway has not said, which it does only to owners
 * @param connected null in the same case
 * @param shares if there are any, it reaches these and nothing else
 */
public record GuestJson(
        String name,
        String publicKey,
        List<String> addresses,
        NamedNodeJson gateway,
        List<String> tags,
        boolean exit,
        boolean exitWithdrawn,
        @Nullable String endpoint,
        boolean dns,
        @Nullable String expires,
        String state,
        @Nullable String latestHandshake,
        @Nullable Boolean connected,
        List<ShareJson> shares) {
    public GuestJson {
        // An agent of version 0.8 names none.
        shares = Objects.requireNonNullElse(shares, List.of());
    }
}
