package dev.weft.agent.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.testing.PrintingRunner;
import dev.weft.controlplane.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LooksTest {
    private static final Instant NOW = Instant.parse("2026-12-18T10:30:00Z");
    private static final InetAddress MESH = Endpoint.parseAddress("10.86.0.18");
    private static final InetAddress OUTSIDE = Endpoint.parseAddress("192.0.2.18");

    private static KnownMember member(String name, Instant since) {
        return new KnownMember(name, true, since, MESH, List.of(OUTSIDE));
    }

    @Test
    void timestampFromTheFutureIndicatesAWrongClock() {
        ClockCheck clock = new ClockCheck(new PrintingRunner(Map.of()), NOW);

        assertThat(clock.check(List.of(member("a", NOW.plusSeconds(30)))).state())
                .isEqualTo(Check.State.FINE);
        assertThat(clock.check(List.of(member("a", NOW), member("b", NOW.plusSeconds(600)))))
                .matches(check -> check.state() == Check.State.TROUBLE)
                .matches(check -> check.text().contains("wrote at 2026-12-18T10:40:00Z"));
    }

    /** By org.freedesktop.timedate1(5), CanNTP says that a service is installed, and NTP that it is on. */
    @ParameterizedTest
    @CsvSource({"no,no,no,Install a time service", "yes,yes,no,reached no server", "yes,yes,yes,on the others"})
    void noCommandIsOfferedThatCannotSetTheClock(String installed, String on, String synchronised, String advice) {
        PrintingRunner timedatectl = new PrintingRunner(Map.of(
                "timedatectl show -p CanNTP --value",
                installed,
                "timedatectl show -p NTP --value",
                on,
                "timedatectl show -p NTPSynchronized --value",
                synchronised));

        Check check = new ClockCheck(timedatectl, NOW).check(List.of(member("a", NOW.plusSeconds(600))));

        assertThat(check.commands()).isEmpty();
        assertThat(check.text()).contains(advice);
    }

    @Test
    void membersArePingedInsideAndOutsideTheMesh() {
        List<KnownMember> others = List.of(member("gate", NOW), member("desk", NOW));

        assertThat(new Reachability(MESH::equals).check(others).text()).isEqualTo("gate, desk answer through the mesh");
        assertThat(new Reachability(OUTSIDE::equals).check(others).text())
                .isEqualTo("gate, desk answer outside of the mesh");
        assertThat(new Reachability(address -> false).check(others).state()).isEqualTo(Check.State.TROUBLE);
    }

    @Test
    void wireGuardInUserSpaceNeedsItsDevice(@TempDir Path folder) throws IOException {
        Path device = folder.resolve("tun");

        assertThat(Programs.inUserSpace(device).state()).isEqualTo(Check.State.TROUBLE);
        assertThat(Programs.inUserSpace(device).text()).contains(device + ", which is missing");
        assertThat(Programs.inUserSpace(folder).text()).contains("cannot be opened");
        assertThat(Programs.inUserSpace(Files.createFile(device)).state()).isEqualTo(Check.State.FINE);
    }

    @Test
    void aModuleThatIsNotLoadedCounts(@TempDir Path modules) throws IOException {
        Path release = Files.createDirectory(modules.resolve("6.1"));
        Files.writeString(release.resolve("modules.dep"), "kernel/drivers/net/wireguard/wireguard.ko.xz: x.ko\n");

        assertThat(Programs.hasModule(modules, "6.1")).isTrue();
        assertThat(Programs.hasModule(modules, "6.2")).isFalse();
    }
}
