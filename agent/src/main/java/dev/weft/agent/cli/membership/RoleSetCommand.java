package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.rules.EnforcementReport;
import dev.weft.agent.http.json.PreviewRequestJson;
import dev.weft.agent.http.json.RoleRequestJson;
import dev.weft.agent.http.json.RolesJson;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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
final class RoleSetCommand extends WeftCommand {
    @Parameters(index = "0", paramLabel = "NODE", description = "Its name, its id or the first 8 characters of it.")
    private String node;

    @Parameters(index = "1", paramLabel = "ROLE", description = "owner, admin or member.")
    private String role;

    @Option(names = "--force", description = "Go ahead although some members are too old to follow roles.")
    private boolean force;

    @Mixin
    private Confirmation confirmation;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    protected void run() {
        RoleRequestJson request = new RoleRequestJson(node, role, force);
        if (!confirmation.ask(
                this,
                PreviewRequestJson.of(request),
                "Give " + node + " the role " + role + ".",
                json ? preview -> preview : null)) {
            return;
        }
        RolesJson roles = ask(agent -> agent.post("/v1/roles", request, RolesJson.class));
        EnforcementReport report = EnforcementReport.awaitAll(this);
        if (json) {
            printJson(confirmation.addTo(report.addTo(roles)));
        } else {
            RoleCommand.print(roles, out());
            out().println(report.text());
        }
    }
}
