package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.NodeNamesText;
import dev.weft.agent.http.json.PreviewRequestJson;
import dev.weft.agent.http.json.WithdrawalJson;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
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
final class InviteWithdrawCommand extends WeftCommand {
    @Parameters(paramLabel = "NAME", description = "Its name as 'weft invite list' shows it, or the beginning of it.")
    private String name;

    @Mixin
    private Confirmation confirmation;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    protected void run() {
        String path = "/v1/invites/" + piece(name, "invite");
        if (!confirmation.ask(
                this,
                PreviewRequestJson.ofWithdrawal(name),
                "Withdraw the invite " + name + ". Those who have joined with it stay.",
                json ? preview -> preview : null)) {
            return;
        }
        WithdrawalJson done = ask(agent -> agent.delete(path, WithdrawalJson.class));
        if (json) {
            printJson(confirmation.addTo(done));
            return;
        }
        out().println("Withdrew the invite " + done.name() + ": nobody else can join with it.");
        if (!done.joined().isEmpty()) {
            out().println("Already joined with it and not affected: " + NodeNamesText.of(done.joined())
                    + ". 'weft revoke' removes a machine.");
        }
    }
}
