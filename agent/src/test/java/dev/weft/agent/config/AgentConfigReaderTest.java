package dev.weft.agent.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.agent.testing.StoredStates;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.coordinator.CoordinatorAddress;
import dev.weft.controlplane.planes.PlaneKind;
import dev.weft.controlplane.rules.OwnRules;
import dev.weft.program.log.LogFormat;
import dev.weft.program.log.LogLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class AgentConfigReaderTest {
    private static final String KEY = "sha256//" + "A".repeat(43) + "=";
    private static final Path SAMPLE = Path.of("src/main/dist/weft.toml");
    private static final AgentConfig DEFAULTS = new AgentConfig(
            "myhost",
            "wg0",
            51820,
            51821,
            51826,
            0,
            AgentConfig.KEEPALIVE_WHERE_NEEDED,
            null,
            List.of(),
            List.of(),
            true,
            Endpoint.parse("127.0.0.1:51822"),
            0,
            Path.of("/etc/hosts"),
            Set.of(),
            Set.of(),
            Set.of(),
            true,
            Path.of("/etc/ssh/ssh_host_ed25519_key.pub"),
            false,
            false,
            new NatSettings(true, true, true),
            null,
            PlaneSettings.usual(),
            new HookSettings(null, HookSettings.DEFAULT_USER),
            OwnRules.NONE,
            LogFormat.LOGFMT,
            LogLevel.INFO);

    private final Path file;

    AgentConfigReaderTest(@TempDir Path folder) {
        file = folder.resolve("weft.toml");
    }

    private AgentConfig read(String text) throws IOException {
        Files.writeString(file, text);
        return AgentConfigReader.read(file, "MyHost.example.org");
    }

    private void refuses(String text, String... inMessage) {
        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> read(text))
                .withMessageStartingWith(file.toString())
                .satisfies(e -> assertThat(e.getMessage()).contains(inMessage).doesNotContain("\n"));
    }

    @Test
    void aMissingFileMeansDefaults() {
        assertThat(AgentConfigReader.read(file, "MyHost.example.org")).isEqualTo(DEFAULTS);
    }

    @Test
    void anEmptyFileMeansDefaults() throws IOException {
        assertThat(read("# nothing\n")).isEqualTo(DEFAULTS);
    }

    @Test
    void everyKeyIsMapped() throws IOException {
        assertThat(read("""
                        name = "gate"
                        interface = "mesh7"
                        listenPort = 1
                        controlPort = 65535
                        mtu = 1280
                        keepaliveSeconds = 600
                        endpoints = ["192.0.2.1:51820", "[2001:db8::1]:7"]
                        controlEndpoints = ["192.0.2.1:51821"]
                        announceLocalAddresses = false
                        httpListen = "[::1]:7"
                        metricsPort = 9586
                        hostsFile = "/etc/hosts.mesh"
                        sshHostKey = "/etc/ssh/ssh_host_ed25519_key.pub"
                        relay = true
                        plane = "static"
                        coordinator = "hub.example.org"
                        coordinatorKey = "%s"
                        membersFile = "/media/stick/members"
                        onEvent = "/usr/local/bin/page-me"
                        onEventUser = "ann"
                        logFormat = "json"
                        logLevel = "debug"
                        """.formatted(KEY)))
                .isEqualTo(everySetting(
                        new PlaneSettings(
                                PlaneKind.STATIC,
                                CoordinatorAddress.parse("hub.example.org", KEY),
                                Path.of("/media/stick/members")),
                        new HookSettings(Path.of("/usr/local/bin/page-me"), "ann")));
    }

    @Test
    void onePublicEndpointCoversBothPorts() throws IOException {
        assertThat(read("publicEndpoint = \"[2001:db8::7]:4000\"").publicEndpoint())
                .isEqualTo(new PublicEndpoint("2001:db8::7", 4000));
        assertThat(read("publicEndpoint = \"2001:db8::7\"").publicEndpoint())
                .isEqualTo(new PublicEndpoint("2001:db8::7", 0));
    }

    @Test
    void portsAreMappedUnlessThatIsSwitchedOffOrTheEndpointsAreNamed() throws IOException {
        assertThat(read("").mapsPorts()).isTrue();
        assertThat(read("portMapping = false").mapsPorts()).isFalse();
        assertThat(read("publicEndpoint = \"192.0.2.1\"").mapsPorts()).isFalse();
    }

    @Test
    void shortNamesAreListed() throws IOException {
        assertThat(read("shortNames = [\"cloud\", \"nas\"]").shortNames()).containsOnly("cloud", "nas");
    }

    @Test
    void theFormerSettingForReadableRelaysChangesNothing() throws IOException {
        assertThat(read("readableRelays = true")).isEqualTo(read(""));
    }

    @Test
    void meteredMachineIsNoRelay() throws IOException {
        assertThat(read("metered = true").metered()).isTrue();
        assertThat(read("metered = true").nat().relayByDefault()).isFalse();
        assertThatThrownBy(() -> read("metered = true\nrelay = true")).hasMessageContaining("is no relay");
    }

    private static AgentConfig everySetting(PlaneSettings plane, HookSettings hook) {
        return new AgentConfig(
                "gate",
                "mesh7",
                1,
                65535,
                7,
                1280,
                600,
                null,
                List.of(Endpoint.parse("192.0.2.1:51820"), Endpoint.parse("[2001:db8::1]:7")),
                List.of(Endpoint.parse("192.0.2.1:51821")),
                false,
                Endpoint.parse("[::1]:7"),
                9586,
                Path.of("/etc/hosts.mesh"),
                Set.of(),
                Set.of(),
                Set.of(),
                true,
                AgentConfig.DEFAULT_SSH_HOST_KEY,
                true,
                false,
                new NatSettings(false, true, true),
                null,
                plane,
                hook,
                OwnRules.NONE,
                LogFormat.JSON,
                LogLevel.DEBUG);
    }

    @Test
    void accessRulesAreReadFromTheirOwnTable() throws IOException {
        assertThat(read("mtu = 0\n[rules]\nallow = [\"laptop port 22\", \"tag:admins\"]\ndeny = [\"printer\"]\n")
                        .rules())
                .isEqualTo(new OwnRules(List.of("laptop port 22", "tag:admins"), List.of("printer")));
        refuses("[rules]\nallow = [\"laptop prot 22\"]", "line 1", "rules", "not 'prot'");
        refuses("[rules]\nallow = [\"\"]", "rules");
        refuses("[rules]\nallow = [\"laptop\"]\nmtu = 0", "'mtu'", "above [rules]");
        refuses("rules = true", "rules", "allow and deny");
        refuses("mtu = abc\n[rules]\nallow = [\"laptop\"]\ndeny = [\"printer\"]", "line 1", "mtu");
    }

    @Test
    void version01FilesKeepTheirMeaning() {
        AgentConfig sample = AgentConfigReader.read(StoredStates.folder("0.1").resolve("weft.toml"), "myhost");
        assertThat(sample).usingRecursiveComparison().ignoringFields("nat").isEqualTo(DEFAULTS);
        assertThat(sample.nat())
                .as("its 'relay = false' stays a refusal")
                .isEqualTo(new NatSettings(false, true, true));
        assertThat(AgentConfigReader.read(StoredStates.folder("0.1").resolve("every-setting.toml"), "myhost"))
                .isEqualTo(everySetting(PlaneSettings.usual(), new HookSettings(null, HookSettings.DEFAULT_USER)));
    }

    @Test
    void theSampleFileShowsTheDefaults() {
        assertThat(AgentConfigReader.read(SAMPLE, "myhost")).isEqualTo(DEFAULTS);
    }

    @ParameterizedTest
    @EnumSource
    void theSampleFileShowsEveryKey(ConfigKey key) throws IOException {
        assertThat(Files.readString(SAMPLE)).containsPattern("(?m)^#?" + key.key() + " = ");
        assertThat(key.explanation()).isNotBlank();
    }

    @Test
    void anUnknownKeyIsNamedWithItsLineAndTheKnownOnes() {
        refuses("name = \"a\"\n\nlistenport = 7\n", "line 3", "unknown key 'listenport'", "listenPort", "logLevel");
    }

    @Test
    void readOnlyListenerMustBeOffOrOnLoopback() throws IOException {
        assertThat(read("httpListen = \"off\"").httpListen()).isNull();
        refuses("httpListen = \"0.0.0.0:51822\"", "line 1", "httpListen", "loopback", "off");
        refuses("httpListen = \"192.0.2.1:51822\"", "httpListen", "loopback");
        refuses("httpListen = \"127.0.0.1\"", "httpListen", "ADDRESS:PORT");
        refuses("httpListen = \"localhost:51822\"", "httpListen", "not an IP address");
        refuses("httpListen = true", "httpListen", "true");
        refuses("metricsPort = 65536", "metricsPort", "65536");
        refuses("metricsPort = -1", "metricsPort", "-1");
    }

    @Test
    void namesCanBeSwitchedOff() throws IOException {
        assertThat(read("hostsFile = \"off\"").hostsFile()).isNull();
        assertThat(read("sshHostKey = \"off\"").sshHostKey()).isNull();
    }

    @Test
    void anUnknownTableIsNamedToo() {
        refuses("name = \"a\"\n[peers]\nx = 1\n", "line 2", "unknown key 'peers'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"```", "then restart it", "EOF"})
    void strayLineIsNotBlamedOnTheSettingAboveIt(String stray) {
        refuses("mtu = 1300\nshortNames = [\n\"nas\"]\n\n" + stray + "\n", "line 5", "a setting is a line KEY = VALUE");
    }

    @Test
    void invalidTomlIsReportedWithItsLine() {
        refuses("name = \"a\"\nlistenPort = = 7\n", "line 2", "not valid TOML");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    name = "Bad_Name"              | name
                    name = 7                       | name
                    interface = "lo"               | interface
                    interface = "a/b"              | interface
                    interface = "sixteencharacter" | interface
                    listenPort = 0                 | listenPort
                    listenPort = 65536             | listenPort
                    listenPort = "65536"           | listenPort
                    listenPort = "051820"          | listenPort
                    listenPort = true              | listenPort
                    relay = "maybe"                | relay
                    relay = 2                      | relay
                    hostsFile = true               | hostsFile
                    membersFile = false            | membersFile
                    listenPort = 51820.5           | listenPort
                    listenPort = 99999999999999    | listenPort
                    controlPort = -1               | controlPort
                    mtu = 1279                     | mtu
                    mtu = 9001                     | mtu
                    keepaliveSeconds = 601         | keepaliveSeconds
                    endpoints = ["192.0.2.1"]      | endpoints
                    endpoints = ["host.name:1"]    | endpoints
                    endpoints = [7]                | endpoints
                    controlEndpoints = ["[::1]:0"] | controlEndpoints
                    hostsFile = "hosts"            | hostsFile
                    hostsFile = "/"                | hostsFile
                    hostsFile = "/e\\u0000/hosts"  | hostsFile
                    shortNames = true              | shortNames
                    shortNames = [7]               | shortNames
                    shortNames = ["*"]             | shortNames
                    shortNames = ["bank.example"]  | shortNames
                    shortNames = ["localhost"]     | shortNames
                    logFormat = "xml"              | logFormat
                    logLevel = "loud"              | logLevel
                    """)
    void aBadValueIsNamedWithItsKeyAndLine(String line, String key) {
        refuses("# first line\n" + line, "line 2", key);
    }

    @ParameterizedTest
    @EnumSource
    void arbitraryValuesAreAcceptedOrRefusedWithTheirLine(ConfigKey key) {
        int refused = 0;
        for (String value : List.of(
                "7",
                "-1",
                "0.5",
                "nan",
                "true",
                "\"\"",
                "\" \"",
                "\"\\u0000\"",
                "[]",
                "[[]]",
                "[{}]",
                "{}",
                "{a = 1}",
                "1979-05-27T07:32:00Z",
                "99999999999999999999",
                "\"" + "x".repeat(10_000) + "\"",
                "'''x'''",
                "[" + "1,".repeat(10_000) + "]",
                "[".repeat(300) + "]".repeat(300))) {
            try {
                read(key.key() + " = " + value);
            } catch (ConfigException e) {
                refused++;
                assertThat(e.getMessage()).contains(file + " line 1").hasSizeLessThan(1_000);
            } catch (IOException e) {
                throw new java.io.UncheckedIOException(e);
            }
        }
        assertThat(refused).isGreaterThan(10);
    }

    @Test
    void listenPortAndControlPortMustDiffer() {
        refuses("listenPort = 7\ncontrolPort = 7\n", "listenPort and controlPort", "7");
    }

    @Test
    void dnsNameAmongTheEndpointsSuggestsPublicEndpoint() {
        String remedy = "publicEndpoint = \"home.example.org:51820\"";
        refuses("endpoints = [\"home.example.org:51820\"]", remedy);
        refuses("controlEndpoints = [\"192.0.2.1:7\", \"home.example.org:51821\"]", remedy);
        assertThat(AgentConfigReader.accepts(remedy)).isTrue();
    }

    @Test
    void moreEndpointsThanCanBeAnnouncedAreRefused() {
        refuses("endpoints = [" + "\"192.0.2.1:1\",".repeat(9) + "]", "endpoints", "at most 8");
    }

    @Test
    void aHugeFileIsNotRead() {
        refuses("#".repeat(AgentConfigReader.MAX_FILE_BYTES + 1), "larger than");
    }

    @Test
    void aFileThatCannotBeReadIsNamed() throws IOException {
        Files.createDirectory(file);

        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(() -> AgentConfigReader.read(file, "h"))
                .withMessage(file + ": cannot read it: it is a folder");
    }

    @Test
    void duplicateKeyIsReportedWithBothLines() throws IOException {
        refuses("relay = true\nrelay = false\nmtu = 1280\n", " line 2: relay: set a second time, after line 1");
        refuses("relay = true\n# relay = 1\nmtu = 1300\n \"relay\"=false # no\n\n\n", " line 4: relay", "after line 1");
    }
}
