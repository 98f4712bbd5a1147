package dev.weft.agent.cli;

import dev.weft.agent.cli.command.JsonCommand;
import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.json.CallerJson;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows what a reverse proxy on this machine would be told about a caller. */
@Command(
        name = "whois",
        description = "Show which member or guest calls from an address.",
        footer = {
            "",
            "A reverse proxy on this machine gets the same answer. If the agent cannot vouch for the address, the command",
            "says why, and the exit code is 1. Grant access by id or tag, because members choose their own names.",
            "",
            "Examples:",
            "  weft whois 10.86.71.12",
            "  weft whois 10.86.71.12:49152 --json",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class WhoisCommand extends JsonCommand {
    @Parameters(paramLabel = "ADDRESS", description = "An IPv4 or IPv6 address in the mesh. A port is ignored.")
    private String address;

    @Override
    protected void run() {

        CallerJson caller = ask(Api.whois(address));
        if (json) {
            printJson(caller);
            return;
        }
        NamedNodeJson gateway = caller.gateway();
        out().println("name  " + caller.name());
        out().println("id    " + caller.id());
        out().println("kind  " + caller.kind() + (gateway == null ? "" : ", through the gateway " + gateway.name()));
        out().println("tags  " + (caller.tags().isEmpty() ? "-" : String.join(", ", caller.tags())));
    }
}
