package dev.weft.agent.cli.rules;

import dev.weft.agent.cli.command.DecidingCommand;
import dev.weft.agent.cli.command.Proposal;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.rules.RulesJson;
import picocli.CommandLine.Command;

/** Makes the trial rules permanent. */
@Command(
        name = "keep",
        description = "Make this machine's trial rules permanent.",
        footer = {"", "Examples:", "  weft rules keep"})
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class RulesKeepCommand extends DecidingCommand {

    @Override
    protected void run() {
        Proposal<RulesJson> proposal =
                propose("Keep the rules that are on trial.", Api.keepRules()).confirmedAt(Api.enforcement());
        proposal.sign().ifPresent(kept -> {
            if (json) {
                proposal.printJson(proposal.report().rules(this));
            } else {
                out().println("Kept: these rules stay until this machine signs others. "
                        + proposal.report().text());
            }
        });
    }
}
