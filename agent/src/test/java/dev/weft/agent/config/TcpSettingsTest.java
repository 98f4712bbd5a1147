package dev.weft.agent.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.controlplane.Endpoint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TcpSettingsTest {
    private final Path file;

    TcpSettingsTest(@TempDir Path folder) {
        file = folder.resolve("weft.toml");
    }

    private AgentConfig read(String lines) throws IOException {
        return AgentConfigReader.read(Files.writeString(file, lines.replace(';', '\n')), "host");
    }

    private InetSocketAddress listen(String lines) throws IOException {
        return Objects.requireNonNull(read("relay = true;" + lines).tcp()).listenAddress();
    }

    @Test
    void listenerRequiresAUrl() throws IOException {
        assertThat(read("relay = true").tcp()).isNull();
        assertThat(listen("tcpUrl = 'mesh.test:8443'")).isEqualTo(new InetSocketAddress(8443));
        assertThat(listen("tcpUrl = 'mesh.test';tcpListen = '127.0.0.1:7'"))
                .isEqualTo(Endpoint.parse("127.0.0.1:7").toSocketAddress());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tcpUrl = "mesh.test"                                   | needs relay = true
            tcpListen = "127.0.0.1:7"                              | needs tcpUrl
            relay = true;tcpUrl = "http://mesh.test"               | wss://HOST
            relay = true;tcpUrl = "mesh.test";tcpListen = "8443"   | ADDRESS:PORT
            """)
    void mistakesAreNamed(String lines, String cause) {
        assertThatThrownBy(() -> read(lines))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(cause);
    }
}
