package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.NextStep;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.ConfirmationPrompt;
import dev.weft.agent.http.client.RefusedException;
import dev.weft.agent.http.json.NamedNodeJson;
import dev.weft.agent.http.json.RolesJson;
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
        String self =
                ask(agent -> agent.get("/v1/status", StatusJson.class)).node().id();
        String rules = EndingRules.of(this, () -> List.of(self)) + lastOwner(self);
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

    private String lastOwner(String self) {
        try {
            RolesJson roles = ask(agent -> agent.get("/v1/roles", RolesJson.class));
            return roles.owners().stream().map(NamedNodeJson::id).toList().equals(List.of(self))
                    ? "This is the only owner: nobody can change the network's rules or roles afterwards"
                            + (roles.recoverable() ? " without the recovery phrase" : "")
                            + ". 'weft role set NODE owner' makes another.\n"
                    : "";
        } catch (RefusedException e) {
            // An agent that has not been restarted since the update knows no roles.
            return "";
        }
    }
}
