package dev.weft.agent.cli.rules;

import dev.weft.agent.cli.command.DryRunOptions;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.DeadlineConverter;
import dev.weft.agent.cli.text.DeadlineConverter.Deadline;
import dev.weft.agent.rules.RulesCheckJson;
import dev.weft.agent.rules.RulesJson;
import dev.weft.agent.rules.RulesRequestJson;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Signs access rules. */
@Command(
        name = "apply",
        description = "Sign rules: they replace this machine's or, on an owner, the network's.",
        footer = {
            "",
            "Waits up to 5 s for the members to confirm, and names those that have not. On trial, the rules lapse by",
            "themselves on each machine, even one that is cut off or whose agent is stopped. An empty file lifts the rules",
            "of this machine.",
            "",
            "Examples:",
            "  weft rules apply --trial 5m office.rules",
            "  weft rules apply /dev/null",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class RulesApplyCommand extends WeftCommand {
    @Mixin
    private RulesInput input;

    @Option(
            names = "--trial",
            paramLabel = "TIME",
            converter = DeadlineConverter.class,
            description = "They lapse then, such as in 5m or at 18:00, unless you run 'weft rules keep'.")
    private @Nullable Deadline trial;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Mixin
    private DryRunOptions dryRun;

    @Override
    protected void run() {
        String period = trial == null ? "" : " " + trial.text();
        RulesRequestJson request = input.request(this, trial == null ? null : trial.left());
        if (dryRun.isGiven()) {
            dryRun.show(this, "Sign these rules" + period + "?", json, "/v1/rules", request);
            return;
        }
        RulesCheckJson check = ask(agent -> agent.post("/v1/rules/check", request, RulesCheckJson.class));
        RulesJson rules = ask(agent -> agent.post("/v1/rules", request, RulesJson.class));
        EnforcementReport report = EnforcementReport.await(this);
        if (json) {
            printJson(report.addTo(rules));
            return;
        }
        out().println("Signed" + period + ". " + report.text());
        Notes.print(check, out());
        if (trial != null) {
            out().println("They lapse automatically unless you run: " + command() + " rules keep");
        }
    }
}
