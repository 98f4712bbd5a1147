package dev.weft.agent.cli.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.cli.CommandRun;
import dev.weft.program.command.CliException;
import dev.weft.program.command.ExitCode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What people type is understood as they mean it, or refused with examples. */
class TypedTextTest {
    private static final TimeText TIMES =
            new TimeText(Instant.parse("2026-12-18T12:00:00Z"), ZoneId.of("Europe/Berlin"));

    @ParameterizedTest
    @CsvSource({
        "10:30, 2026-12-18T09:30:00Z",
        "23:59, 2026-12-17T22:59:00Z",
        "9:05:07, 2026-12-18T08:05:07Z",
        "today 8:00, 2026-12-18T07:00:00Z",
        "yesterday, 2026-12-16T23:00:00Z",
        "Yesterday 18:00, 2026-12-17T17:00:00Z",
        "yesterday at 18:00, 2026-12-17T17:00:00Z",
        "2026-07-01 10:30, 2026-07-01T08:30:00Z",
        "2026-12-18T10:30, 2026-12-18T09:30:00Z",
        "2026-12-18, 2026-12-17T23:00:00Z",
        "2h ago, 2026-12-18T10:00:00Z",
        "1 day ago, 2026-12-17T12:00:00Z",
        "now, 2026-12-18T12:00:00Z",
        "1d12h, 2026-12-17T00:00:00Z",
        "2026/7/1, 2026-06-30T22:00:00Z",
        "2026-01-02T03:04Z, 2026-01-02T03:04:00Z",
        "2026-01-02 04:04:05 +0100, 2026-01-02T03:04:05Z",
        "2026-01-02 04:04:05 +01:00, 2026-01-02T03:04:05Z",
        "2026-01-02 03:04:05 UTC, 2026-01-02T03:04:05Z",
        "2026-01-02T03:04:05Z, 2026-01-02T03:04:05Z",
        "2026-01-02 04:04:05+01:00, 2026-01-02T03:04:05Z",
    })
    void validTimesAreParsed(String typed, Instant meant) {
        assertThat(TIMES.parse(typed)).contains(meant);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", " ", "25:00", "10:60", "2026-13-01", "2026-02-30 10:00", "someday", "ago", "5 ago", "12/18"})
    void invalidTimesAreRejected(String typed) {
        assertThat(TIMES.parse(typed)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "90m, 2026-12-18T13:30:00Z",
        "in 2h, 2026-12-18T14:00:00Z",
        "14:00, 2026-12-18T13:00:00Z",
        "10:30, 2026-12-19T09:30:00Z",
        "tomorrow 8:00, 2026-12-19T07:00:00Z",
        "2027-01-31, 2027-01-30T23:00:00Z",
        "2027-07-31 14:00, 2027-07-31T12:00:00Z",
        "2027-01-31T14:00:00Z, 2027-01-31T14:00:00Z",
    })
    void futureTimesAreParsed(String typed, Instant meant) {
        assertThat(TIMES.parseFuture(typed)).contains(meant);
    }

    @Test
    void deadlineIsADurationOrADateThatHasNotPassed() {
        DeadlineConverter deadlines = new DeadlineConverter();

        assertThat(deadlines.convert("1d12h").left()).isEqualTo(Duration.ofHours(36));
        assertThat(deadlines.convert("1d12h").text()).isEqualTo("for 36h");
        assertThat(deadlines.convert("2999-01-31 14:00").text()).startsWith("until 2999-01-31 14:00:00 ");
        Assertions.assertThatThrownBy(() -> deadlines.convert("2020-01-31")).hasMessageContaining("has passed");
        Assertions.assertThatThrownBy(() -> deadlines.convert("01/02/2999")).hasMessageContaining("2027-01-31");
    }

    @Test
    void argumentWithAnAtSignIsNotExpandedAsAFile(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("more"), "--version");
        CommandRun run = CommandRun.in(folder, "@" + file);
        assertThat(run.exitCode()).isEqualTo(ExitCode.WRONG_USAGE);
        assertThat(run.err()).contains("@" + file);
    }

    @Test
    void aTimeIsShownInFull() {
        assertThat(TIMES.show(Instant.parse("2026-12-18T09:30:00Z"))).isEqualTo("2026-12-18 10:30:00 +01:00");
        assertThat(TimeText.local("from 2026-12-18T09:30:00.123Z to 2026-13-45T09:30:00Z", TIMES.zone()))
                .isEqualTo("from 2026-12-18 10:30:00 to 2026-13-45T09:30:00Z");
    }

    @ParameterizedTest
    @CsvSource({
        "90s, PT90S",
        "30m, PT30M",
        "1h, PT1H",
        "7d, P7D",
        "1D, P1D",
        "1w, P7D",
        "1 day, P1D",
        "PT30M, PT30M",
        "P1DT12H, PT36H",
        "2 weeks, P14D",
        "1h30m, PT90M",
        "1h 30 min, PT90M",
        "45 MINUTES, PT45M"
    })
    void validDurationsAreParsed(String typed, Duration meant) {
        assertThat(DurationText.parse(typed)).contains(meant);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1", "1M", "P1M", "P", "h", "1 month", "-1h", "1.5h", "1hx", "999999999h"})
    void invalidDurationsAreRejected(String typed) {
        assertThat(DurationText.parse(typed)).isEmpty();
    }

    @Test
    void helpIsACommandToo(@TempDir Path folder) {
        assertThat(CommandRun.in(folder, "help").out())
                .isEqualTo(CommandRun.in(folder, "--help").out());
        assertThat(CommandRun.in(folder, "help", "invite", "list").out()).startsWith("Usage: weft invite list");
        assertThat(CommandRun.in(folder, "help", "statsu").err()).contains("did you mean 'status'?");
    }

    @Test
    void emptyMemberNameGetsAClearError(@TempDir Path folder) {
        CommandRun run = CommandRun.in(folder, "explain", "");

        assertThat(run.exitCode()).isEqualTo(ExitCode.WRONG_USAGE);
        assertThat(run.err()).startsWith("weft explain: say which member: the name is empty");
    }

    @Test
    void confirmationRequiresAYes() {
        StringWriter shown = new StringWriter();
        PrintWriter terminal = new PrintWriter(shown);

        ConfirmationPrompt.ask(typed("Yes\n"), terminal, "Revoke node3?");

        assertThat(shown.toString()).isEqualTo("Revoke node3?\nContinue? [y/N] ");
        for (String answer : List.of("", "\n", "no\n", "yesterday\n")) {
            Assertions.assertThatExceptionOfType(CliException.class)
                    .isThrownBy(() -> ConfirmationPrompt.ask(typed(answer), terminal, "Revoke node3?"))
                    .withMessage("nothing was done");
        }
    }

    private static InputStream typed(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }
}
