package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.TableCommand;
import dev.weft.agent.cli.text.DurationConverter;
import dev.weft.agent.cli.text.NodeNamesText;
import dev.weft.agent.cli.text.Style;
import dev.weft.agent.cli.text.Table;
import dev.weft.agent.cli.text.TimeText;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.json.InvitesJson;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;

/** Lists invites. */
@Command(
        name = "list",
        description = "List all invites and whether they can still be used.",
        footer = {
            "",
            "STATE is open, used-up, expired, withdrawn, or void when no admin issued it. Tokens cannot be shown again.",
            "",
            "Examples:",
            "  weft invite list",
            "  weft invite list --json",
        })
final class InviteListCommand extends TableCommand {
    @Override
    protected void run() {
        InvitesJson invites = ask(Api.invites());
        if (output.isJson()) {
            printJson(invites);
            return;
        }
        if (invites.invites().isEmpty()) {
            out().println("nobody has issued an invite");
            return;
        }
        Table table = new Table("NAME", "STATE", "USED", "TERMS", "EXPIRES", "ISSUED BY", "JOINED")
                .leavingOut("ISSUED BY", "EXPIRES");
        invites.invites()
                .forEach(invite -> table.add(
                        Table.Cell.of(invite.name()),
                        new Table.Cell(invite.state(), invite.state().equals("open") ? Style.GREEN : Style.DIM),
                        Table.Cell.of(invite.used() + " of " + invite.uses()),
                        Table.Cell.of(terms(invite)),
                        Table.Cell.of(TimeText.local(invite.expiresAt())),
                        Table.Cell.of(NodeNamesText.from(invite.issuerName(), invite.device())),
                        Table.Cell.of(NodeNamesText.of(invite.joined()))));
        table.print(output.screen(this));
    }

    private static String terms(InvitesJson.ItemJson invite) {
        List<String> terms = new ArrayList<>(List.of(invite.role()));
        invite.tags().forEach(tag -> terms.add("tag:" + tag));
        if (invite.ephemeralSeconds() != null) {
            terms.add("ephemeral " + DurationConverter.text(Duration.ofSeconds(invite.ephemeralSeconds())));
        }
        if (invite.replaces() != null) {
            terms.add("replaces " + invite.replaces().name());
        }
        return String.join(", ", terms);
    }
}
