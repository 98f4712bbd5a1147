package dev.weft.chat.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Help and usage errors, which need no daemon. */
class UsageTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "send",
                "send --bogus x",
                "dm",
                "dm beta",
                "search",
                "explain",
                "frobnicate",
                "log --limit 0",
                "log --limit 501",
                "log --limit many",
                "search --limit 0 a",
                "run --port 0",
                "run --port 65536",
                "run --http-port 70000",
                "run --keep-days 0",
                "run --keep-messages 0",
                "run --log-level loud",
            })
    void wrongUsageExitsWithTwoAndPointsToTheHelp(String line) {
        Outcome outcome = Outcome.of(folder, "", line.split(" "));
        assertThat(outcome.exitCode()).isEqualTo(2);
        assertThat(outcome.output()).isEmpty();
        assertThat(outcome.errors()).containsPattern("See 'weft-chat( [a-z]+)? --help'");
    }

    @Test
    void everyCommandHasHelp() {
        assertThat(help()).contains("Exit codes: 0 done, 1 failed, 2 wrong usage.");
        assertThat(Outcome.of(folder, "", "--version").output()).startsWith("weft-chat ");
        for (String command : List.of("run", "send", "dm", "log", "search", "follow", "status", "members", "explain")) {
            assertThat(help(command)).contains("Usage: weft-chat " + command, "Examples:");
        }
    }

    private String help(String... command) {
        Outcome outcome = Outcome.of(
                folder,
                "",
                Stream.concat(Stream.of(command), Stream.of("--help")).toArray(String[]::new));
        assertThat(outcome.exitCode()).as(outcome.toString()).isZero();
        assertThat(outcome.errors()).isEmpty();
        return outcome.output();
    }
}
