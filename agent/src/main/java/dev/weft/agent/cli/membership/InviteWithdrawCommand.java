package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.DecidingCommand;
import dev.weft.agent.cli.text.NodeNamesText;
import dev.weft.agent.decision.json.WithdrawalJson;
import dev.weft.agent.http.client.Api;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Withdraws an invite. */
@Command(
        name = "withdraw",
        description = "Withdraw an invite: nobody else can join with it; existing members stay.",
        footer = {
            "",
            "An owner may do that, and so may its issuer and whoever invited the issuer, directly or indirectly.",
            "The command first shows what would change, and on a terminal it asks.",
            "",
            "Examples:",
            "  weft invite withdraw 0badcafe",
            "  weft invite withdraw 0bad --dry-run",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class InviteWithdrawCommand extends DecidingCommand {
    @Parameters(paramLabel = "NAME", description = "Its name as 'weft invite list' shows it, or the beginning of it.")
    private String name;

    @Override
    protected void run() {
        propose(
                        "Withdraw the invite " + name + ". Those who have joined with it stay.",
                        Api.withdraw(named(name, "invite")))
                .asking()
                .then(this::print);
    }

    private void print(WithdrawalJson done) {
        out().println("Withdrew the invite " + done.name() + ": nobody else can join with it.");
        if (!done.joined().isEmpty()) {
            out().println("Already joined with it and not affected: " + NodeNamesText.of(done.joined()) + ". '"
                    + command() + " revoke' removes a machine.");
        }
    }
}
