package dev.weft.agent.http.console;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The bodies of the routes below {@code /v1/console}. */
public final class ConsoleJson {
    private ConsoleJson() {}

    /**
     * What a link is for.
     *
     * @param sessionSeconds how long the session lasts once the link is opened; when left out an hour, and for a device
     *     or for reading seven days
     * @param device the member or guest that opens it through the mesh; left out for a browser on this machine
     * @param trust the gateway that may be able to take the session over
     */
    public record LinkRequest(
            @Nullable Long sessionSeconds,
            @Nullable String device,
            @Nullable Boolean readOnly,
            @Nullable List<String> trust) {}

    /**
     * A link that opens one session.
     *
     * @param url a secret until it is used
     * @param linkSeconds for how long it can be opened
     * @param device null for a browser on this machine
     */
    public record NewLink(
            String url,
            long linkSeconds,
            long sessionSeconds,
            @Nullable Way device) {}

    /**
     * How a device reaches the console.
     *
     * @param ownGuest whether it arrives on the guests' interface
     * @param notes what may be in its way
     */
    public record Way(String name, String address, boolean ownGuest, List<String> notes) {}

    /**
     * An open session.
     *
     * @param token a secret, to be sent with each request
     * @param role this machine's, {@code admin} or {@code owner}, or else {@code reader}
     */
    record Session(
            String token,
            long secondsLeft,
            String role,
            String id,
            @Nullable String device) {}

    /** @param sessions the unused links too, oldest first */
    public record Listing(List<Item> sessions) {}

    /**
     * A link or a session, without its secret.
     *
     * @param device null for a browser on this machine
     * @param opened false for an unused link
     * @param endsAt RFC 3339
     * @param trusted the machines that are no owners, and could take it over
     */
    public record Item(
            String id, @Nullable String device, boolean admin, boolean opened, String endsAt, List<String> trusted) {}

    /** A new key for a guest, in WireGuard's base64. The agent keeps neither half. */
    record Keys(String privateKey, String publicKey) {}

    /** @param sessions how many were open */
    public record Ended(int sessions) {}

    record CodeRequest(@Nullable String text) {}

    /** @param rows of a QR code with its border, where {@code 1} is a dark module and {@code 0} a light one */
    record Picture(List<String> rows) {}
}
