package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.DecidingCommand;
import dev.weft.agent.cli.command.EnforcementReport;
import dev.weft.agent.cli.command.NextStep;
import dev.weft.agent.cli.command.Proposal;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.json.LeaveJson;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.agent.instance.Service;
import picocli.CommandLine.Command;

/** Leaves the network. */
@Command(
        name = "leave",
        description = "Leave the network permanently.",
        footer = {
            "",
            "A new invite is needed to come back; the old keys are put aside then. The service does not start any more.",
            "The command first shows all that would change, and on a terminal it asks. Without one, it needs --yes if the",
            "network would lose more than a plain member: a role, an invite, rules, a route or a guest's gateway.",
            "",
            "Examples:",
            "  weft leave --dry-run",
            "  weft leave --yes",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
public final class LeaveCommand extends DecidingCommand {

    @Override
    protected void run() {
        Proposal<LeaveJson> proposal = propose(
                        "Leave the network permanently. This machine needs a new invite to come back.", Api.leave())
                .asking()
                .needingYes(preview -> preview.changes().size() > 1, "the network may lose more than a plain member");
        proposal.sign().ifPresent(left -> {
            NextStep.ownService(paths()).ifPresent(Service::disable);
            if (json) {
                proposal.printJson(left);
                return;
            }
            StatusJson.NetworkJson network = left.status().network();
            out().println("Left network " + network.name() + " (" + network.id()
                    + "). To join again, ask for a new invite: " + command() + " join");
            if (left.known().machines() > 0) {
                out().println(EnforcementReport.text("Known on", left.known()));
            }
        });
    }
}
