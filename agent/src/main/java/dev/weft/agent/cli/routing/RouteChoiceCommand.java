package dev.weft.agent.cli.routing;

import dev.weft.agent.decision.json.RoutesJson;
import dev.weft.agent.http.client.Api;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** A command that decides, for this machine alone, between a route and the local network. */
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
abstract class RouteChoiceCommand extends RoutesCommand {

    final RoutesJson choose(String verb, @Nullable String subject) {
        return ask(Api.chooseRoute(verb, new RoutesJson.Choice(subject)));
    }

    @Command(
            name = "decline",
            description = "Stop using a route on this machine.",
            footer = {
                "",
                "Packets for that range then go where they would without the route. The choice outlasts a restart.",
                "",
                "Example:",
                "  weft route decline 192.168.1.0/24"
            })
    static final class Decline extends RouteChoiceCommand {
        @Parameters(
                paramLabel = "RANGE",
                description =
                        "A route's range, or one address from the mesh's IPv4 range that the local network needs.")
        private String range;

        @Override
        protected void run() {
            show(choose("decline", range), false);
        }
    }

    @Command(
            name = "prefer",
            description = "Reach a host through its router, even where the local network has the same range.",
            footer = {
                "",
                "The other hosts of the local network stay within reach. The choice outlasts a restart.",
                "",
                "Examples:",
                "  weft route prefer 192.168.1.20",
                "  weft route prefer nas printer"
            })
    static final class Prefer extends RouteChoiceCommand {
        @Parameters(arity = "1..*", paramLabel = "HOST", description = "An address, or a name that an owner has given.")
        private List<String> hosts;

        @Override
        protected void run() {
            hosts.forEach(host -> choose("prefer", host));
            show(ask(Api.routes()), false);
        }
    }

    @Command(
            name = "reset",
            description = "Undo what this machine has declined or preferred.",
            footer = {"", "Examples:", "  weft route reset", "  weft route reset 192.168.1.0/24"})
    static final class Reset extends RouteChoiceCommand {
        @Parameters(arity = "0..1", paramLabel = "RANGE", description = "Only for this range or host.")
        private @Nullable String range;

        @Override
        protected void run() {
            show(choose("reset", range), false);
        }
    }
}
