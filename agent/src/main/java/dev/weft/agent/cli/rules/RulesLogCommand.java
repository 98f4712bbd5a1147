package dev.weft.agent.cli.rules;

import dev.weft.agent.cli.command.OutputOptions;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.NodeNamesText;
import dev.weft.agent.cli.text.Table;
import dev.weft.agent.cli.text.TimeText;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.rules.RulesLogJson;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the versions of the rules. */
@Command(
        name = "log",
        description = "Show the history of the rules: who changed what, and when.",
        footer = {
            "",
            "It lists the newest 100 versions. 'weft ledger --topic rules' has all of them.",
            "",
            "Examples:",
            "  weft rules log",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class RulesLogCommand extends WeftCommand {
    @Mixin
    private OwnOption own;

    @Mixin
    private OutputOptions output;

    @Override
    protected void run() {
        RulesLogJson log = ask(own.on(Api.rulesLog()));
        if (output.isJson()) {
            printJson(log);
        } else if (log.versions().isEmpty()) {
            out().println(
                            "No rules have been signed that this machine can edit. The history of the network's rules is shown on an owner.");
        } else {
            Table table = new Table("VERSION", "TIME", "BY", "WHAT").wrapping();
            log.versions()
                    .forEach(version -> table.add(
                            Table.Cell.of(version.version()),
                            Table.Cell.of(TimeText.local(version.since())),
                            Table.Cell.of(NodeNamesText.from(version.author(), version.device())),
                            Table.Cell.of((version.inForce() ? "(in force) " : "") + version.summary())));
            table.print(output.screen(this));
        }
    }
}
