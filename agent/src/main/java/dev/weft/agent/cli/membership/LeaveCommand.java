package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.NextStep;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.ConfirmationPrompt;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.agent.instance.Service;
import dev.weft.program.command.Terminal;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Leaves the network. */
@Command(
        name = "leave",
        description = "Leave the network permanently.",
        footer = {
            "",
            "A new invite is needed to come back; the old keys are put aside then. The service does not start any more.",
            "",
            "Example:",
            "  weft leave --yes",
        })
public final class LeaveCommand extends WeftCommand {
    @Option(names = "--yes", description = "Do not ask for confirmation.")
    private boolean yes;

    @Override
    protected void run() {
        String rules = EndingRules.of(
                this,
                () -> List.of(ask(agent -> agent.get("/v1/status", StatusJson.class))
                        .node()
                        .id()));
        if (!yes && Terminal.is(Terminal.INPUT)) {
            ConfirmationPrompt.ask(
                    weft().input(),
                    err(),
                    "Leave the network permanently? This machine needs a new invite to come back.\n" + rules);
        } else {
            err().print(rules);
            err().flush();
        }
        StatusJson status = ask(agent -> agent.post("/v1/leave", Map.of(), StatusJson.class));
        NextStep.ownService(paths()).ifPresent(Service::disable);
        out().println("Left network " + status.network().name() + " ("
                + status.network().id() + "). To join again, ask for a new invite: " + command() + " join");
    }
}
