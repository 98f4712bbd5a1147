package dev.weft.agent.config;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.invite.TcpUrl;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * The WebSocket that this machine offers to members whose UDP is blocked.
 *
 * @param url where they connect
 * @param listen where the agent listens; null for the URL's port on all addresses
 */
public record TcpSettings(TcpUrl url, @Nullable Endpoint listen) {
    /** The address to bind. */
    public InetSocketAddress listenAddress() {
        return listen == null ? new InetSocketAddress(url.port()) : listen.toSocketAddress();
    }

    /** Returns null if the machine offers none. */
    static @Nullable TcpSettings read(TomlTable toml, boolean relay) {
        String url = toml.textOrOff(ConfigKey.TCP_URL, null);
        String listen = toml.text(ConfigKey.TCP_LISTEN, "auto");
        Endpoint address = null;
        try {
            address = TomlTable.word(listen).equals("auto") ? null : Endpoint.parse(listen);
        } catch (IllegalArgumentException e) {
            toml.wrong(ConfigKey.TCP_LISTEN, listen);
        }
        if (url == null) {
            if (address != null) {
                toml.wrong(ConfigKey.TCP_LISTEN, "it needs tcpUrl, which tells the others where to connect", listen);
            }
            return null;
        }
        try {
            TcpSettings settings = new TcpSettings(TcpUrl.parse(url), address);
            if (!relay) {
                toml.wrong(ConfigKey.TCP_URL, "it needs relay = true, by which its clients reach the others", url);
            }
            return settings;
        } catch (IllegalArgumentException e) {
            toml.wrong(ConfigKey.TCP_URL, String.valueOf(e.getMessage()), url);
            return null;
        }
    }
}
