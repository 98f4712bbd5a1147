package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.NodeNamesText;
import dev.weft.agent.http.json.WithdrawalJson;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Withdraws an invite. */
@Command(
        name = "withdraw",
        description = "Withdraw an invite: nobody else can join with it; existing members stay.",
        footer = {
            "",
            "Only its issuer may do that, or whoever invited the issuer, and so on up to the founder.",
            "",
            "Example:",
            "  weft invite withdraw 0badcafe",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class InviteWithdrawCommand extends WeftCommand {
    @Parameters(paramLabel = "NAME", description = "Its name as 'weft invite list' shows it, or the beginning of it.")
    private String name;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    protected void run() {
        WithdrawalJson done = ask(agent -> agent.delete("/v1/invites/" + piece(name, "invite"), WithdrawalJson.class));
        if (json) {
            printJson(done);
            return;
        }
        out().println("Withdrew the invite " + done.name() + ": nobody else can join with it.");
        if (!done.joined().isEmpty()) {
            out().println("Already joined with it and not affected: " + NodeNamesText.of(done.joined())
                    + ". 'weft revoke' removes a machine.");
        }
    }
}
