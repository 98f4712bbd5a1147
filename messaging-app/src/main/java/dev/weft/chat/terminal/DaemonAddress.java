package dev.weft.chat.terminal;

import java.net.URI;

/**
 * The URL and access token of this user's daemon.
 *
 * @param url without a path, such as {@code http://127.0.0.1:51823}
 */
public record DaemonAddress(URI url, String token) {
    @Override
    public String toString() {
        return url.toString(); // keep the token out of logs
    }
}
