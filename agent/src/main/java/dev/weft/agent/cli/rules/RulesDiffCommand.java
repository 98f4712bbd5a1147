package dev.weft.agent.cli.rules;

import dev.weft.agent.cli.command.OutputOptions;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.Style;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.rules.RulesDiffJson;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Compares two versions of the rules. */
@Command(
        name = "diff",
        description = "Show the lines that differ between two versions, and who gains and loses by that.",
        footer = {
            "",
            "Examples:",
            "  weft rules diff                      the latest change",
            "  weft rules diff 3fa2b1c0             all changes since that version",
            "  weft rules diff 3fa2b1c0 77d01e9a",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class RulesDiffCommand extends WeftCommand {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FROM",
            description = "A version from 'weft rules log'; by default the previous one.")
    private @Nullable String from;

    @Parameters(index = "1", arity = "0..1", paramLabel = "TO", description = "By default the present version.")
    private @Nullable String to;

    @Mixin
    private OwnOption own;

    @Mixin
    private OutputOptions output;

    @Override
    protected void run() {
        RulesDiffJson diff = ask(own.on(Api.rulesDiff()).with("from", from).with("to", to));
        if (output.isJson()) {
            printJson(diff);
            return;
        }
        boolean colour = output.screen(this).colour();
        out().println("--- " + diff.from() + "\n+++ " + diff.to());
        diff.lines().stream()
                .filter(line -> !line.startsWith(" "))
                .forEach(line -> out().println((line.startsWith("+") ? Style.GREEN : Style.RED).paint(line, colour)));
        out().println(diff.changes().isEmpty() ? "\nNobody's access changes." : "");
        diff.changes().forEach(change -> out().println(change.text()));
    }
}
