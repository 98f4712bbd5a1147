package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.DecidingCommand;
import dev.weft.agent.cli.command.Proposal;
import dev.weft.agent.decision.json.RoleRequestJson;
import dev.weft.agent.decision.json.RolesJson;
import dev.weft.agent.http.client.Api;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Promotes or demotes a member. */
@Command(
        name = "set",
        description = "Make a member an owner, an admin or a plain member.",
        footer = {
            "",
            "Only an owner can do that. The command first shows all that would change, and on a terminal it asks.",
            "The decisions and open invites of a demoted member stay in force, as far as this machine has heard of them,",
            "but its invites for owners are withdrawn.",
            "Demote a machine that you still trust; revoke one that you do not.",
            "",
            "Examples:",
            "  weft role set node2 owner",
            "  weft role set node3 member --dry-run",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class RoleSetCommand extends DecidingCommand {
    @Parameters(index = "0", paramLabel = "NODE", description = "Its name, its id or the first 8 characters of it.")
    private String node;

    @Parameters(index = "1", paramLabel = "ROLE", description = "owner, admin or member.")
    private String role;

    // Scripts for version 0.8 may give it.
    @Option(names = "--force", hidden = true)
    private boolean force;

    @Override
    protected void run() {
        Proposal<RolesJson> proposal = propose(
                        "Give " + node + " the role " + role + ".", Api.setRole(new RoleRequestJson(node, role, force)))
                .asking()
                .confirmedAt(Api.enforcementOfAll());
        proposal.then(roles -> {
            RoleCommand.print(roles, out());
            out().println(proposal.report().text());
        });
    }
}
