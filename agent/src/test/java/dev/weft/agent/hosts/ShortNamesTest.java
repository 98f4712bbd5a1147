package dev.weft.agent.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Short names as the privileged unit writes them. */
class ShortNamesTest {
    private static final String BEFORE = "127.0.0.1 localhost # not cloud\n192.168.1.9 cloud.lan\n";
    private static final String CLOUD = "10.86.0.18 cloud.weft cloud.office.weft";
    private static final String MAIL = "10.86.0.19 mail.weft mail.office.weft";
    private static final ShortNames LISTED = new ShortNames(Set.of("cloud", "office"));

    private final Path hosts;
    private final Path wanted;

    ShortNamesTest(@TempDir Path folder) throws IOException {
        hosts = Files.writeString(folder.resolve("hosts"), BEFORE);
        wanted = folder.resolve("wanted");
    }

    private List<String> apply(ShortNames names, String... lines) throws IOException {
        WantedNames.write(wanted, Samples.NETWORK, List.of(lines));
        WantedNames.apply(wanted, hosts, names, DomainConsent.NONE);
        return WantedNames.inFile(hosts, Samples.NETWORK);
    }

    @Test
    void onlyListedNamesBecomeShort() throws IOException {
        assertThat(apply(LISTED, CLOUD, MAIL)).containsExactly(CLOUD + " cloud", MAIL);
        assertThat(WantedNames.apply(wanted, hosts, LISTED, DomainConsent.NONE)).contains("already");
    }

    @Test
    void shortNameIsRemovedWithItsSettingOrItsBlock() throws IOException {
        apply(LISTED, CLOUD, MAIL);
        assertThat(apply(ShortNames.NONE, CLOUD, MAIL)).containsExactly(CLOUD, MAIL);

        apply(LISTED, CLOUD, MAIL);
        assertThat(apply(ShortNames.NONE)).isEmpty();
        assertThat(hosts).hasContent(BEFORE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"192.168.1.5\tbox CLOUD#mine\r\n", "10.87.0.2 cloud.weft cloud.shop.weft cloud\n"})
    void anotherLineOfTheFileKeepsItsName(String line) throws IOException {
        apply(LISTED, CLOUD);
        Files.writeString(hosts, Files.readString(hosts) + line);

        assertThat(apply(LISTED, CLOUD)).containsExactly(CLOUD);
        assertThat(hosts).content().endsWith(line);
    }

    @ParameterizedTest
    @ValueSource(strings = {MAIL + " mail", MAIL + " cloud", CLOUD + " cloud", "10.86.0.19 mail.weft mail"})
    void theAgentCannotAskForAShortName(String line) {
        assertThatThrownBy(() -> apply(LISTED, line)).hasMessageContaining("is not a line with names in .weft");
        assertThat(hosts).hasContent(BEFORE);
    }

    @Test
    void oneThatARenameHasEndedIsReported() {
        HostsKeeper keeper = new HostsKeeper(
                hosts,
                new ShortNames(Set.of("home")),
                DomainConsent.NONE,
                hosts.resolveSibling("wanted"),
                Clock.system(),
                0);
        keeper.update(Samples.snapshot(Samples.member(1, "home", MemberStatus.ALIVE)));
        assertThat(keeper.unknownShortNames()).isEmpty();

        keeper.update(Samples.snapshot(Samples.member(1, "attic", MemberStatus.ALIVE)));
        assertThat(keeper.unknownShortNames()).singleElement().asString().contains("there is no home.weft");
    }
}
