package dev.weft.agent.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.testing.FakeClock;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.naming.DomainName;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The timing and the refusals. {@code ./run container} has the real systemd-resolved. */
class ResolvedKeeperTest {
    private static final ResolvedLink OWN =
            new ResolvedLink(12, Endpoint.parseAddress("10.86.0.217"), "office", false, List.of());
    private static final InetAddress EXIT = Endpoint.parseAddress("10.86.0.18");

    private final FakeClock clock = new FakeClock();
    private final List<String> commands = new ArrayList<>();
    private final Path file;
    private final ResolvedKeeper keeper;
    private String servers = "a(iayqs) 0";
    private boolean isRunning = true;

    /** As systemd 252 shows them; interface 2 is the uplink, and 3 another VPN. */
    private final Map<String, String> properties = new HashMap<>(Map.of(
            "resolve1 DNS", "a(iiay) 2 2 2 4 192 168 1 1 3 2 4 10 1 0 1",
            "resolve1 Domains", "a(isb) 1 2 \".\" true",
            "_32 DefaultRoute", "b true",
            "_33 DefaultRoute", "b false",
            "_312 Domains", "a(sb) 2 \"weft\" true \"office.weft\" true"));

    private final CommandRunner bus = new CommandRunner() {
        @Override
        public String run(List<String> command, String input) {
            commands.add(String.join(" ", command));
            String property = command.get(4).replaceAll(".*/", "") + " " + command.get(6);
            return (command.contains("DNSEx") ? servers : properties.getOrDefault(property, "s \"no\"")) + "\n";
        }

        @Override
        public boolean has(String program) {
            return true;
        }
    };

    ResolvedKeeperTest(@TempDir Path folder) {
        file = folder.resolve(ResolvedLink.FILE);
        keeper = new ResolvedKeeper(file, () -> isRunning, bus, clock);
    }

    /** How often the wish is left in so many rounds of ten seconds. */
    private int wishes(int rounds) throws IOException {
        int wishes = 0;
        for (int round = 0; round < rounds; round++) {
            clock.nowMillis += 10_000;
            keeper.update(OWN, null, false);
            wishes += Files.deleteIfExists(file) ? 1 : 0;
        }
        return wishes;
    }

    @Test
    void keeperRunsNoCommandWithoutResolved() throws IOException {
        isRunning = false;

        assertThat(wishes(3)).isZero();
        assertThat(commands).isEmpty();
    }

    @Test
    void requestIsRepeatedUntilAppliedAndAfterBeingUndone() throws IOException {
        assertThat(wishes(20)).isEqualTo(ResolvedKeeper.MAX_QUICK_TRIES + 1);
        assertThat(keeper.problem()).contains("nobody gave");
        servers = "a(iayqs) 1 2 4 10 86 0 217 61053 \"\"";
        assertThat(wishes(2)).isZero();
        assertThat(keeper.problem()).isEmpty();
        assertThat(wishes(38)).isZero();
        servers = "a(iayqs) 0";
        assertThat(wishes(30)).isPositive();
    }

    @Test
    void requestThatIsMetIsNotAppliedAgainWithEachName() {
        keeper.update(OWN, null, false);
        assertThat(file).exists();
        servers = "a(iayqs) 1 2 4 10 86 0 217 61053 \"\"";
        clock.nowMillis += ResolvedKeeper.RETRY_MILLIS;
        keeper.update(OWN, null, false);
        assertThat(file).doesNotExist();
    }

    @Test
    void withdrawnRequestIsNotLeftForTheUnit() {
        servers = "a(iayqs) 1 2 4 10 86 0 217 61053 \"\"";
        keeper.update(OWN, EXIT, false);
        assertThat(file.resolveSibling(WantedNames.SIGNAL)).exists();
        assertThat(ResolvedLink.apply(file, DomainConsent.NONE, bus)).endsWith("10.86.0.18:61053 about every domain");
        assertThat(commands).anyMatch(command -> command.endsWith("12 3 weft true office.weft true . true"));

        keeper.update(OWN, null, false);
        assertThat(ResolvedLink.apply(file, DomainConsent.NONE, bus)).isEmpty();

        servers = "a(iayqs) 1 2 4 10 86 0 18 61053 \"\"";
        clock.nowMillis += ResolvedKeeper.RETRY_MILLIS;
        keeper.update(OWN, null, false);
        assertThat(file).as("the unit had read it already").exists();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            . a.internal | false | false | 12 10.86.0.217 office false a.internal
            . a.internal | true  | false | 12 10.86.0.18 office true
            a.internal   | true  | false | 12 10.86.0.18 office true
            a.internal   | false | false |
            . a.internal | false | true  |
            . a.internal | true  | true  |
            """)
    void dnsOutlivesTheAgentUnlessStrict(String domains, boolean usesExit, boolean isStrict, @Nullable String stopped) {
        ResolvedLink link = new ResolvedLink(
                12,
                OWN.server(),
                "office",
                false,
                Stream.of(domains.split(" ", -1)).map(DomainName::new).toList());
        String running = "12 10.86.0.217 office " + usesExit + " " + domains;
        Path afterCrash = file.resolveSibling(ResolvedLink.STOPPED_FILE);
        keeper.update(link, usesExit ? EXIT : null, isStrict);
        assertThat(file).hasContent(running);
        if (stopped == null) {
            assertThat(afterCrash).doesNotExist();
        } else {
            assertThat(afterCrash).hasContent(stopped);
        }

        keeper.stop();
        keeper.update(OWN, null, isStrict);
        assertThat(file).hasContent(stopped == null ? running : stopped);
    }

    @Test
    void unitLeavesOtherServersAloneAndValidatesTheRequest() throws IOException {
        servers = "a(iayqs) 1 2 4 192 168 1 1 0 \"\"";
        keeper.update(OWN, null, false);
        assertThatThrownBy(() -> ResolvedLink.apply(file, DomainConsent.NONE, bus))
                .hasMessageContaining("another program");

        servers = "a(iayqs) 0";
        for (String text :
                List.of("", "-1 10.86.0.1 a false", "2 dns.example a false", "2 10.86.0.1 a.example false")) {
            Files.writeString(file, text);
            assertThatThrownBy(() -> ResolvedLink.apply(file, DomainConsent.NONE, bus))
                    .isInstanceOf(HostsException.class);
        }
        assertThat(commands).noneMatch(command -> command.contains(" call "));
    }

    @ParameterizedTest
    @CsvSource({
        "resolve1, yes, yes",
        "resolve1, allow-downgrade, allow-downgrade",
        "_32, yes, yes",
        "_33, yes, no",
        "_312, yes, no"
    })
    void anExitsAnswersAreValidatedLikeThoseThatTheyReplace(String object, String mode, String expected) {
        properties.put(object + " DNSSEC", "s \"" + mode + "\"");
        keeper.update(OWN, EXIT, false);
        ResolvedLink.apply(file, DomainConsent.NONE, bus);

        assertThat(commands)
                .anyMatch(command -> command.endsWith("SetLinkDNSSEC is 12 " + expected))
                .anyMatch(command -> command.endsWith("SetLinkDNSSECNegativeTrustAnchors ias 12 1 weft"));
    }

    @Test
    void dnssecThatIsSwitchedOnLaterReachesTheExitsLink() {
        servers = "a(iayqs) 1 2 4 10 86 0 18 61053 \"\"";
        properties.put("_312 Domains", "a(sb) 3 \"weft\" true \"office.weft\" true \".\" true");
        keeper.update(OWN, EXIT, false);
        assertThat(file).doesNotExist();

        properties.put("resolve1 DNSSEC", "s \"yes\"");
        clock.nowMillis += ResolvedKeeper.RECHECK_MILLIS;
        keeper.update(OWN, EXIT, false);
        assertThat(file).exists();
    }

    @ParameterizedTest
    @ValueSource(strings = {"resolve1", "_32"})
    void tlsThatAnExitReplacesIsReported(String object) {
        keeper.update(OWN, EXIT, false);
        assertThat(keeper.lostTls()).isEmpty();

        properties.put(object + " DNSOverTLS", "s \"yes\"");
        clock.nowMillis += ResolvedKeeper.RECHECK_MILLIS;
        keeper.update(OWN, EXIT, false);
        assertThat(keeper.lostTls()).contains("DNS over TLS");

        keeper.update(OWN, null, false);
        assertThat(keeper.lostTls()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 0 2 4 203 0 113 53                                    | .   | true
            2 0 10 16 32 1 13 184 0 0 0 0 0 0 0 0 0 0 0 83 2 2 4 10 0 0 1 | .   | true
            1 0 2 4 203 0 113 53                                    | lan | false
            2 0 2 4 203 0 113 53 0 2 4 192 168 1 1                  | .   | false
            1 1 2 4 127 0 0 1                                       | .   | false
            0                                                       | .   | false
            """)
    void tlsStaysIfServersOnTheInternetGetEveryQuestion(String addresses, String domain, boolean stays) {
        properties.put("resolve1 DNSOverTLS", "s \"yes\"");
        properties.put("resolve1 DNS", "a(iiay) " + addresses);
        properties.put("resolve1 Domains", "a(isb) 1 0 \"" + domain + "\" true");
        keeper.update(OWN, EXIT, false);

        assertThat(ResolvedLink.apply(file, DomainConsent.NONE, bus))
                .endsWith(stays ? "10.86.0.217:61053 about .weft" : "10.86.0.18:61053 about every domain");
        assertThat(keeper.lostTls().isEmpty()).isEqualTo(stays);
    }
}
