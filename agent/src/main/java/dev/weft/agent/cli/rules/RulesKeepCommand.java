package dev.weft.agent.cli.rules;

import dev.weft.agent.cli.command.DryRunOptions;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.rules.RulesJson;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Makes the trial rules permanent. */
@Command(
        name = "keep",
        description = "Make this machine's trial rules permanent.",
        footer = {"", "Examples:", "  weft rules keep"})
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class RulesKeepCommand extends WeftCommand {
    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Mixin
    private DryRunOptions dryRun;

    @Override
    protected void run() {
        if (dryRun.isGiven()) {
            dryRun.show(this, "Keep the rules that are on trial?", json, "/v1/rules/keep", Map.of());
            return;
        }
        ask(agent -> agent.post("/v1/rules/keep", Map.of(), RulesJson.class));
        EnforcementReport report = EnforcementReport.await(this);
        if (json) {
            printJson(report.addTo(report.rules(this)));
        } else {
            out().println("Kept: these rules stay until this machine signs others. " + report.text());
        }
    }
}
