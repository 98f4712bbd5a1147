package dev.weft.agent.decision.json;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The guests of the network.
 *
 * @param ranges from which guests get their addresses
 * @param notes what keeps guests from working
 * @param remarks those of the notes that call for no action
 */
public record GuestsJson(List<GuestJson> guests, List<String> ranges, List<String> notes, List<String> remarks) {

    /**
     * A guest to add or to renew. A renewal keeps what is left out.
     *
     * @param endpoint HOST or HOST:PORT at which the guest reaches the gateway; empty for what that announces
     * @param dns false if the device keeps its own DNS servers
     */
    public record Request(
            @Nullable String name,
            @Nullable String publicKey,
            @Nullable String gateway,
            @Nullable Long expiresSeconds,
            @Nullable List<String> tags,
            @Nullable Boolean exit,
            @Nullable String endpoint,
            @Nullable Boolean dns) {}

    /**
     * What to change about a guest; what is left out stays.
     *
     * @param expiresSeconds from now; 0 for never
     */
    public record Change(
            @Nullable Long expiresSeconds, @Nullable List<String> tags) {}

    /**
     * A guest that was added or renewed.
     *
     * @param configuration for WireGuard's apps, complete but for the private key
     * @param warnings why the guest will probably not work
     */
    public record Added(GuestJson guest, String configuration, List<String> notes, List<String> warnings) {}
}
