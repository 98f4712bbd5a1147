package dev.weft.agent.cli;

import dev.weft.agent.cli.command.JsonCommand;
import dev.weft.agent.cli.membership.EndpointConverter;
import dev.weft.agent.config.PublicEndpoint;
import dev.weft.agent.endpoint.ManualSource;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.json.LocateRequestJson;
import dev.weft.agent.http.json.LocationJson;
import dev.weft.program.command.CliException;
import dev.weft.program.command.ExitCode;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Tells the agent where a member is now. */
@Command(
        name = "locate",
        description = "Tell this machine where a member is now.",
        footer = {
            "",
            "Run it on the machine that cannot be reached, and name the one that can. That may have moved, wait to join,",
            "or have joined while this machine was away. The agent calls it for up to 10 s. This needs no owner, and lets",
            "in nobody without an invite. Once they have met, they tell each other where the other members are.",
            "The exit code is 1 if the member did not answer there.",
            "",
            "Examples:",
            "  weft locate nas 192.168.1.23",
            "  weft locate nas home.example.org:41820 --json",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class LocateCommand extends JsonCommand {
    @Parameters(
            index = "0",
            paramLabel = "NODE",
            description = "A member's name, its id, or the id's first 8 characters.")
    private String node;

    @Parameters(
            index = "1",
            paramLabel = "HOST[:PORT]",
            converter = EndpointConverter.class,
            description =
                    "Its address or DNS name outside the mesh. PORT leads to its WireGuard, and the next one to its"
                            + " agent (default: the ports that it listens on).")
    private PublicEndpoint where;

    @Override
    protected void run() {
        LocationJson result = ask(Api.locate(new LocateRequestJson(node, where.toString())));
        String name = result.member().name();
        if (json) {
            printJson(result);
            endWith(result.answered() ? ExitCode.DONE : ExitCode.FAILED);
        } else if (result.answered()) {
            List<String> confirmed =
                    result.tried().stream().filter(result.heardFrom()::contains).toList();
            out().println("The agent of " + name + " answered at " + String.join(", ", confirmed) + ".");
            out().println("To test the tunnel: " + command() + " ping " + node);
        } else {
            throw new CliException(name + " did not answer at UDP " + String.join(", ", result.tried()) + " within "
                    + ManualSource.CALL_SECONDS + " s" + explanation(result));
        }
    }

    private String explanation(LocationJson result) {
        if (!result.heardFrom().isEmpty()) {
            return ", but its agent is heard from " + String.join(", ", result.heardFrom()) + ".";
        }
        return ". Check the address, and that its agent runs."
                + (where.port() == 0 ? "" : " PORT is WireGuard's, so the agent was called at the next one.")
                + " If it is behind a firewall or a NAT, run 'weft locate' there with this machine's address."
                + " If it has joined since this machine was last connected, their clocks must agree within 10 min."
                + " If neither knows the other, give 'weft join' here a token of 'weft invite' there; this machine keeps its identity.";
    }
}
