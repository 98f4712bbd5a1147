package dev.weft.agent.cli.rules;

import dev.weft.agent.cli.command.OutputOptions;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.Style;
import dev.weft.agent.cli.text.Table;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.rules.RulesCheckJson;
import dev.weft.agent.rules.RulesRequestJson;
import dev.weft.controlplane.ledger.event.Phrases;
import dev.weft.program.command.ExitCode;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows what rules would change. */
@Command(
        name = "check",
        description = "Show who could reach what under these rules, and what that changes; sign nothing.",
        footer = {
            "",
            "A table of more than 50 rows shows only what changes. The last lines list the connections with this",
            "machine that would end. The command fails if the rules would break an expect line.",
            "",
            "Examples:",
            "  weft rules check office.rules",
            "  weft rules check --json office.rules",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class RulesCheckCommand extends WeftCommand {
    private static final int MAX_NAMES = 4;

    @Mixin
    private RulesInput input;

    @Mixin
    private OwnOption own;

    @Mixin
    private OutputOptions output;

    @Override
    protected void run() {
        RulesRequestJson request = own.request(input.text(this), input.name(), null);
        RulesCheckJson check = ask(Api.checkRules(request));
        if (!check.broken().isEmpty()) {
            endWith(ExitCode.FAILED);
        }
        if (output.isJson()) {
            printJson(check);
            return;
        }
        if (!check.rows().isEmpty()) {
            Table table = new Table("FROM", "TO", "PORTS", "NOW").leavingOut("NOW");
            for (RulesCheckJson.RowJson row : check.rows()) {
                boolean changes = !row.ports().equals(row.before());
                table.add(
                        Table.Cell.of(row.others() ? "all others" : shortened(row.from())),
                        Table.Cell.of(shortened(row.to())),
                        new Table.Cell(row.ports(), changes ? Style.YELLOW : Style.PLAIN),
                        Table.Cell.of(changes ? row.before() : "the same"));
            }
            table.print(output.screen(this));
        }
        if (check.rowsLeftOut() > 0) {
            out().println("Left out: " + Phrases.count(check.rowsLeftOut(), "row") + " in which nothing changes.");
        } else if (check.rows().isEmpty()) {
            out().println("Every member would reach every port of every other.");
        }
        Notes.effects(check).forEach(out()::println);
        Notes.warnings(check).forEach(out()::println);
    }

    private static String shortened(List<String> names) {
        // A long list has groups among its names, and may end with a count, so its length says little.
        return names.size() <= MAX_NAMES + 1
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, MAX_NAMES)) + " and others";
    }
}
