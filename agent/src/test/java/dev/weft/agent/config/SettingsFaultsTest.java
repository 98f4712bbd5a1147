package dev.weft.agent.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Settings as people type them and editors save them: read as they are meant, or refused with the place and the cause.
 */
class SettingsFaultsTest {
    private final Path file;

    SettingsFaultsTest(@TempDir Path folder) {
        file = folder.resolve("weft.toml");
    }

    private ConfigException refused(String text) throws IOException {
        Files.writeString(file, text);
        return catchThrowableOfType(ConfigException.class, () -> AgentConfigReader.read(file, "h"));
    }

    @Test
    void allFaultsAreReportedAtOnceInFileOrder() throws IOException {
        ConfigException e = refused("""
                relay = yes
                listenPort = "port"

                # a comment
                mtu = 99
                color = "red"
                name = "gate"
                name = "door"
                """);

        assertThat(e.faults()).extracting(SettingsFault::line).containsExactly(1, 2, 5, 6, 8);
        assertThat(e).hasMessageStartingWith(file + " has 5 faults:\n  line 1: relay cannot be yes: ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\0', textBlock = """
                    listenPort: 51900                 | listenPort = 51900
                    listen_port = 51900               | listenPort = 51900
                    listenPort = 051900               | listenPort = 51900
                    name = web1                       | name = "web1"
                    name = “web1”                     | name = "web1"
                    name = "Web1"                     | name = "web1"
                    relay = Yes                       | relay = true
                    hostsFile = /etc/hosts # as usual | hostsFile = "/etc/hosts"
                    endpoints = [192.0.2.1:7, [::1]:8] | endpoints = ["192.0.2.1:7"]
                    logLevel = DEBUG                  | logLevel = "DEBUG"
                    """)
    void typoIsShownWithItsCorrection(String written, String right) throws IOException {
        ConfigException e = refused(written);

        assertThat(e.faults()).hasSize(1);
        assertThat(e.faults().get(0).line()).isEqualTo(1);
        if (!written.contains("::1")) {
            assertThat(e.faults().get(0).example()).isEqualTo(right);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\0', textBlock = """
                    logLevel = "DEBUG"         | logLevel = "debug"
                    logFormat = " Json"        | logFormat = "json"
                    plane = "Static"           | plane = "static"
                    guestPort = "51830"        | guestPort = 51830
                    keepaliveSeconds = "0"     | keepaliveSeconds = 0
                    relay = "True"             | relay = true
                    relay = "yes"              | relay = true
                    portMapping = "off"        | portMapping = false
                    portMapping = 0            | portMapping = false
                    httpListen = "OFF"         | httpListen = "off"
                    hostsFile = false          | hostsFile = "off"
                    publicEndpoint = "Off"     | publicEndpoint = "off"
                    tcpUrl = false             | tcpUrl = "off"
                    tcpListen = "Auto"         | tcpListen = "auto"
                    endpoints = "192.0.2.1:7"  | endpoints = ["192.0.2.1:7"]
                    shortNames = "nas"         | shortNames = ["nas"]
                    """)
    void valueWithOneMeaningIsAccepted(String written, String meant) throws IOException {
        assertThat(AgentConfigReader.read(Files.writeString(file, written), "h"))
                .isEqualTo(AgentConfigReader.read(Files.writeString(file, meant), "h"));
    }

    @Test
    void aByteOrderMarkAndForeignLineEndsDoNoHarm() throws IOException {
        for (String text : new String[] {"\ufefflistenPort = 7\r\nmtu = 1300\r\n", "listenPort = 7\rmtu = 1300"}) {
            Files.writeString(file, text);

            AgentConfig config = AgentConfigReader.read(file, "h");

            assertThat(config.listenPort()).isEqualTo(7);
            assertThat(config.mtu()).isEqualTo(1300);
        }
    }

    @Test
    void latin1IsNamedWithItsLine() throws IOException {
        Files.write(file, "mtu = 0\n# Büro\n".getBytes(StandardCharsets.ISO_8859_1));

        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> AgentConfigReader.read(file, "h"))
                .withMessage(file + ": line 2 is not text in UTF-8: save it as UTF-8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
    void utf16IsReadAndAChangeSavesItAsUtf8(String charset) throws IOException {
        Files.writeString(file, "\ufeff# Büro\r\nmtu = 1300\r\n", Charset.forName(charset));
        assertThat(AgentConfigReader.read(file, "h").mtu()).isEqualTo(1300);

        SettingsFile.read(file).with("mtu", 1400).save();

        assertThat(Files.readString(file)).isEqualTo("# Büro\r\nmtu = 1400\r\n");
    }

    @Test
    void explicitlyNamedFileMustExist() {
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> AgentConfigReader.readRequired(file, "h"))
                .withMessage(file + ": there is no such file");
    }
}
