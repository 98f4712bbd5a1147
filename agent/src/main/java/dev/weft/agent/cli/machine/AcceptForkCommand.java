package dev.weft.agent.cli.machine;

import dev.weft.agent.cli.command.DecidingCommand;
import dev.weft.agent.http.client.Api;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Ends the report of a fork that a restore has caused. */
@Command(
        name = "accept-fork",
        description = "Confirm that a member was restored, which ends the note about its fork.",
        footer = {
            "",
            "Only an owner can do that, and for itself only if there is no other. A further fork is reported again, and",
            "so are two machines that run with the same keys.",
            "",
            "Example:",
            "  weft accept-fork node1"
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
public final class AcceptForkCommand extends DecidingCommand {
    @Parameters(paramLabel = "NODE", description = "The member that you have restored.")
    private String node;

    @Override
    protected void run() {
        propose("Accept the fork of " + node + ".", Api.acceptFork(named(node, "member")))
                .then(status ->
                        out().println("Accepted the fork of " + node + ". A further one would be reported again."));
    }
}
