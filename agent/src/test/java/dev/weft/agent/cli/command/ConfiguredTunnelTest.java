package dev.weft.agent.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfiguredTunnelTest {
    @TempDir
    private Path etc;

    @Test
    void readsNamesAndPortsOfWireGuardTunnelsOnly() throws IOException {
        assertThat(ConfiguredTunnel.below(etc)).isEmpty();
        write("wireguard/wg0.conf", "[Interface]\r\n#ListenPort = 1\r\n listenport=51820 # caf\u00e9\r\n");
        write("wireguard/wg1.conf", "[Peer]\nEndpoint = 203.0.113.1:51830\n");
        write("wireguard/wg2.conf.old", "[Interface]\nListenPort = 2\n");
        write(
                "NetworkManager/system-connections/a.nmconnection",
                "[connection]\ntype=wireguard\ninterface-name=home\n[wireguard]\nlisten-port=51840\n");
        write("systemd/network/a.netdev", "[NetDev]\nName=site\nKind=wireguard\n[WireGuard]\nListenPort=auto\n");
        write("systemd/network/b.netdev", "[NetDev]\nName=br0\nKind=bridge\n");

        assertThat(ConfiguredTunnel.below(etc))
                .extracting(tunnel -> tunnel.name() + ":" + tunnel.port())
                .containsExactly("wg0:51820", "wg1:0", "home:51840", "site:0");
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(etc.resolve(name).getParent());
        Files.writeString(etc.resolve(name), text, StandardCharsets.ISO_8859_1);
    }
}
