package dev.weft.agent.http.console;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The bodies of the routes below {@code /v1/console}. */
public final class ConsoleJson {
    private ConsoleJson() {}

    /** @param sessionSeconds how long the session lasts once the link is opened; an hour when left out */
    public record LinkRequest(@Nullable Long sessionSeconds) {}

    /**
     * A link that opens one session.
     *
     * @param url a secret until it is used
     * @param linkSeconds for how long it can be opened
     */
    public record NewLink(String url, long linkSeconds, long sessionSeconds) {}

    /**
     * An open session.
     *
     * @param token a secret, to be sent with each change
     * @param role this machine's: {@code admin} or {@code owner}
     */
    record Session(String token, long secondsLeft, String role) {}

    /** @param sessions how many were open */
    public record Ended(int sessions) {}

    record CodeRequest(@Nullable String text) {}

    /** @param rows of a QR code with its border, where {@code 1} is a dark module and {@code 0} a light one */
    record Picture(List<String> rows) {}
}
