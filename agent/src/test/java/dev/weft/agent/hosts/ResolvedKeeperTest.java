package dev.weft.agent.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.testing.FakeClock;
import dev.weft.controlplane.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The timing and the refusals. {@code ./run container} has the real systemd-resolved. */
class ResolvedKeeperTest {
    private static final ResolvedLink OWN = new ResolvedLink(12, Endpoint.parseAddress("10.86.0.217"), "office", false);
    private static final ResolvedLink EXIT = new ResolvedLink(12, Endpoint.parseAddress("10.86.0.18"), "office", true);

    private final FakeClock clock = new FakeClock();
    private final List<String> commands = new ArrayList<>();
    private final Path file;
    private final ResolvedKeeper keeper;
    private String servers = "a(iayqs) 0";
    private boolean isRunning = true;

    private final CommandRunner bus = new CommandRunner() {
        @Override
        public String run(List<String> command, String input) {
            commands.add(String.join(" ", command));
            return command.contains("DNSEx") ? servers + "\n" : "a(sb) 2 \"weft\" true \"office.weft\" true\n";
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
            keeper.update(OWN);
            wishes += Files.deleteIfExists(file) ? 1 : 0;
        }
        return wishes;
    }

    @Test
    void withoutResolvedNothingRuns() throws IOException {
        isRunning = false;

        assertThat(wishes(3)).isZero();
        assertThat(commands).isEmpty();
    }

    @Test
    void theWishIsRepeatedUntilItShowsAndAfterItWasUndone() throws IOException {
        assertThat(wishes(20)).isEqualTo(ResolvedKeeper.MAX_QUICK_TRIES + 1);
        assertThat(keeper.trouble()).contains("nobody gave");
        servers = "a(iayqs) 1 2 4 10 86 0 217 61053 \"\"";
        assertThat(wishes(40)).isZero();
        assertThat(keeper.trouble()).isEmpty();
        servers = "a(iayqs) 0";
        assertThat(wishes(30)).isPositive();
    }

    @Test
    void aWishThatWasTakenBackDoesNotStayForTheUnit() {
        servers = "a(iayqs) 1 2 4 10 86 0 217 61053 \"\"";
        keeper.update(EXIT);
        assertThat(file.resolveSibling(WantedNames.SIGNAL)).exists();
        assertThat(ResolvedLink.apply(file, bus)).endsWith("10.86.0.18:61053 about every domain");
        assertThat(commands).anyMatch(command -> command.endsWith("12 3 weft true office.weft true . true"));

        keeper.update(OWN);
        assertThat(ResolvedLink.apply(file, bus)).isEmpty();
    }

    @Test
    void theUnitLeavesOtherServersAloneAndChecksTheWish() throws IOException {
        servers = "a(iayqs) 1 2 4 192 168 1 1 0 \"\"";
        keeper.update(OWN);
        assertThatThrownBy(() -> ResolvedLink.apply(file, bus)).hasMessageContaining("another program");

        servers = "a(iayqs) 0";
        for (String text :
                List.of("", "-1 10.86.0.1 a false", "2 dns.example a false", "2 10.86.0.1 a.example false")) {
            Files.writeString(file, text);
            assertThatThrownBy(() -> ResolvedLink.apply(file, bus)).isInstanceOf(HostsException.class);
        }
        assertThat(commands).noneMatch(command -> command.contains(" call "));
    }
}
