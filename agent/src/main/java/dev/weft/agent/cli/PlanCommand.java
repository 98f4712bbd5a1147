package dev.weft.agent.cli;

import dev.weft.agent.cli.command.JsonCommand;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.json.PlanJson;
import picocli.CommandLine.Command;

/** Shows the plan. */
@Command(
        name = "plan",
        description = "Show the agent's pending changes to this machine's interface and routing.",
        footer = {"", "Examples:", "  weft plan", "  weft plan --json"})
final class PlanCommand extends JsonCommand {
    @Override
    protected void run() {
        PlanJson plan = ask(Api.plan());
        if (json) {
            printJson(plan);
            return;
        }
        plan.skipped().forEach(member -> out().println("left out: " + member));
        if (plan.steps().isEmpty()) {
            out().println("nothing to do");
        } else {
            plan.steps().forEach(step -> out().println(step.description()));
        }
    }
}
