package dev.weft.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.program.command.ExitCode;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.UsageMessageSpec;

class HelpTest {
    private final Path folder;

    HelpTest(@TempDir Path folder) {
        this.folder = folder;
    }

    static Stream<String> commands() {
        return Weft.commandLine(InputStream.nullInputStream(), Map.of()).getSubcommands().keySet().stream();
    }

    @ParameterizedTest
    @MethodSource("commands")
    void everyCommandHasHelpWithAnExample(String command) {
        CommandRun run = CommandRun.in(folder, command, "--help");

        assertThat(run.exitCode()).isZero();
        assertThat(run.err()).isEmpty();
        assertThat(run.out()).contains("Usage: weft " + command).containsPattern("Examples?:\\s+weft " + command);
    }

    @Test
    void theHelpListsEveryCommandWhenAskedForAll() {
        CommandRun run = CommandRun.in(folder, "help", "--all");

        assertThat(run.exitCode()).isZero();
        Map<String, CommandLine> all =
                Weft.commandLine(InputStream.nullInputStream(), Map.of()).getSubcommands();
        all.forEach((name, command) -> assertThat(run.out().contains("\n  " + name + " "))
                .as(name)
                .isNotEqualTo(command.getCommandSpec().usageMessage().hidden()));
    }

    @Test
    void theHelpGroupsCommandsByTaskWithTheEverydayOnesFirst() {
        String help = CommandRun.in(folder, "help", "--all").out();

        assertThat(help)
                .containsSubsequence(
                        "\nEveryday:\n  status ",
                        "\nAdd and remove machines:\n  init ",
                        "\n  coordinator ",
                        "\nOptions:\n");
        assertThat(help.lines()).allMatch(line -> line.length() <= 110);
    }

    @Test
    void theHelpListsTheCommonCommandsAndSaysWhereTheOthersAre() {
        assertThat(CommandRun.in(folder, "--help").out())
                .contains("\n  status ", "\n  join ", "\n  revoke ", "'weft help --all'")
                .doesNotContain("coordinator", "accept-fork");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--config", "--instance", "--socket", "--state"})
    void optionsOfAllCommandsAreListedOnce(String option) {
        assertThat(CommandRun.in(folder, "--help").out()).contains(option);
        assertThat(CommandRun.in(folder, "ip", "--help").out()).doesNotContain(option);
        assertThat(CommandRun.in(folder, "guest", "add", "--help").out()).doesNotContain(option);
    }

    @Test
    void theVersionIsOneLine() {
        assertThat(CommandRun.in(folder, "--version").out()).matches("weft \\S+\\R");
    }

    @Test
    void missingCommandIsWrongUsage() {
        CommandRun run = CommandRun.in(folder);

        assertThat(run.exitCode()).isEqualTo(ExitCode.WRONG_USAGE);
        assertThat(run.err()).isEqualTo("weft: no command given\nSee 'weft --help'.\n");
    }

    @Test
    void anUnknownOptionNamesTheCommandsHelp() {
        CommandRun run = CommandRun.in(folder, "members", "--nonsense");

        assertThat(run.exitCode()).isEqualTo(ExitCode.WRONG_USAGE);
        assertThat(run.err())
                .contains("--nonsense")
                .contains("weft members --help")
                .hasLineCount(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            statsu          | weft: unknown command 'statsu'; did you mean 'status'?
            remove laptop   | weft: unknown command 'remove'; did you mean 'revoke'?
            stop            | weft: unknown command 'stop'; did you mean 'down'?
            rename attic    | weft: unknown command 'rename'; did you mean 'config set name'?
            lab partiton    | weft lab: unknown command 'partiton'; did you mean 'partition'?
            status --jsn    | weft status: unknown option '--jsn'; did you mean '--json'?
            explain a b     | weft explain: unexpected argument 'b'
            ledger --limit x | weft ledger: Invalid value for option '--limit': 'x' is not a whole number
            join --token-file none | weft: cannot read the token from none: there is no such file
            lab up --nodes 0 | weft lab: a lab has 1 to 250 nodes
            lab up --name a_b | weft lab: 'a_b' is not a valid name for a lab: use up to 24 lower-case letters, digits and dashes
            lab loss node1 101 | weft lab: a loss is 0 to 100 percent
            """)
    void usageMistakesAreExplainedInPlainWords(String arguments, String message) {
        CommandRun run = CommandRun.in(folder, arguments.split(" "));

        assertThat(run.err().lines().findFirst()).contains(message);
        assertThat(run.exitCode()).isEqualTo(message.contains("token") ? ExitCode.FAILED : ExitCode.WRONG_USAGE);
    }

    @Test
    void helpFootersFitThePageWidth() {
        check(Weft.commandLine(InputStream.nullInputStream(), Map.of()));
    }

    private static void check(CommandLine command) {
        UsageMessageSpec usage = command.getCommandSpec().usageMessage();
        assertThat(usage.footer())
                .as(command.getCommandSpec().qualifiedName())
                .allMatch(line -> String.format(line).length() < usage.width());
        command.getSubcommands().values().forEach(HelpTest::check);
    }
}
